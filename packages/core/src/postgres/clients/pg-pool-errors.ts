import type { EventEmitter } from 'node:events'
import type { Logger } from '../../contract/logger.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { errorText } from '../../kit/error-text.ts'
import { logText } from '../../kit/log-text.ts'
import { printable } from '../../kit/wording.ts'

/** This state lives on the listener, so that all outboxes of a pool share one listener, even if a process has loaded this package twice. */
const listening: unique symbol = Symbol.for('inorder.pool-errors')

interface Listening {
  logger?: Logger
}

type Emitter = Pick<EventEmitter, 'on' | 'listeners' | 'listenerCount'>

function stateOf(pool: Partial<Emitter> | undefined): Listening | undefined {
  const listeners = (pool?.listeners?.('error') ?? []) as { readonly [listening]?: Listening }[]
  return listeners.find((each) => listening in each)?.[listening]
}

/** A restart breaks all connections with the same error, so a text is not repeated for this many ms. */
const quietMs = 60_000

/**
 * From now on, a connection of this pool that breaks does not end the process.
 *
 * pg reports a broken connection as an event, and Node.js throws an `error` event that has no listener. An idle client reports it on
 * the pool. A client that is lent reports it on itself, and Kysely, Drizzle and most applications do not listen there. pg also fails
 * the running query and every later query of that client, so the listener hides nothing from them.
 *
 * The application may add or remove its own listener at any time. So ours is always there, and logs only while it is the only one.
 */
export function listenForErrors(given: object): void {
  const pool = given as Partial<Emitter>
  if (pool.on === undefined || pool.listeners === undefined || stateOf(pool) !== undefined) return
  const state: Listening = {}
  const loggedAt = new Map<string, number>()

  function onError(this: Emitter, error: unknown): void {
    if (this.listenerCount('error') > 1) return
    const [text, now] = [printable(errorText(error)), performance.now()]
    for (const [earlier, at] of loggedAt) if (now - at >= quietMs) loggedAt.delete(earlier)
    if (loggedAt.has(text)) return
    loggedAt.set(text, now)
    logText(state.logger, 'warn', `The pool of pg has lost a connection, and opens another when it needs one: ${text}`)
  }

  pool.on('error', Object.assign(onError, { [listening]: state }))
  // The event `connect` would miss the clients that the pool has already.
  pool.on('acquire', (client: EventEmitter) => void client.removeListener('error', onError).on('error', onError))
}

/** Sends the errors of this client's pool to `logger`. If the users of one pool have several loggers, the latest logger gets them. */
export function logPoolErrorsTo(logger: Logger | undefined, { pool }: SqlConnector): void {
  const state = stateOf(pool)
  if (state !== undefined && logger !== undefined) state.logger = logger
}
