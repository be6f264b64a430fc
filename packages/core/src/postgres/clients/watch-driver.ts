import { type Watched, watchedHandle, watchedOf } from '../connection/handle.ts'

const listener = Symbol.for('inorder.statement-listener')

interface Driver {
  query(...given: unknown[]): unknown
  [listener]?: Watched['onStatement']
}

/**
 * Lets a transaction without a proxy report its statements, from its first savepoint on. They are seen on its client of pg, or
 * by the guard that has `watched`.
 */
export function watchDriver(tx: object, watched: Watched, driver: () => unknown): void {
  if (watchedOf(tx) !== undefined) return
  const value: Watched = {
    get cursors() {
      return watched.cursors
    },
    get onStatement() {
      return watched.onStatement
    },
    set onStatement(call) {
      watched.onStatement = call
      // Without a connection the next statement fails, with the cause.
      listen(driver, call).catch(() => undefined)
    },
  }
  Object.defineProperty(tx, watchedHandle, { value, configurable: true })
}

/** The wrapper stays on the client, and calls the listener of the latest transaction that had a savepoint. */
async function listen(driver: () => unknown, call: Watched['onStatement']): Promise<void> {
  const client = (await driver()) as Driver | undefined
  if (client === undefined) return
  if (client[listener] === undefined) {
    const query = client.query.bind(client)
    client.query = (...given) => {
      client[listener]?.()
      return query(...given)
    }
  }
  client[listener] = call
}
