import { AsyncResource } from 'node:async_hooks'
import type { EventEmitter } from 'node:events'
import { afterThisTurn } from '../../kit/waits.ts'
import { knownStatus, type PgClient } from './pg-statement.ts'

/**
 * A client of pg that shows the state of its transaction. PostgreSQL sends that state with every answer, so reading it here saves
 * the round trip of asking. Drizzle, TypeORM, Sequelize and Knex all have such a client beneath them.
 */
export interface PgDriver extends PgClient {
  readonly connection: Pick<EventEmitter, 'on' | 'once' | 'off'>
  readonly readyForQuery: boolean
  readonly pipeline?: boolean
  readonly _queryable: boolean
  readonly _activeQuery: { readonly values?: readonly unknown[] } | null | undefined
}

/**
 * Returns undefined unless the client is connected and has all internals that we read. The caller then asks the server. In
 * pipeline mode, pg sends a statement before the previous one is answered, so the last known state says nothing about it.
 */
export function asPgDriver(client: unknown): PgDriver | undefined {
  const driver = Object(client) as Partial<PgDriver>
  const isKnown =
    typeof driver.getTransactionStatus === 'function' &&
    typeof driver.connection?.off === 'function' &&
    typeof driver.readyForQuery === 'boolean' &&
    '_activeQuery' in driver
  return isKnown && driver._queryable === true && driver.pipeline !== true ? (driver as PgDriver) : undefined
}

/**
 * Resolves with true if the client is idle in a transaction that can commit. It waits for one turn of the event loop, because a
 * query that the application did not await may still be on its way through the ORM.
 */
export async function isKnownToBeSound(client: unknown): Promise<boolean> {
  const driver = asPgDriver(client)
  if (driver === undefined) return false
  await afterThisTurn()
  return driver._queryable && knownStatus(driver) === 'T'
}

/**
 * Returns a parameter whose value is `open` if its statement runs inside a transaction.
 *
 * pg calls `toPostgres` when it writes the statement to the socket, which is after the answer to the previous statement. So the
 * value is right however long the statement has waited, even behind a ROLLBACK. Sending the statement past the ORM would save
 * the same round trip, but it would overtake the ORM's earlier queries, and miss its hooks, its logger and its error classes.
 */
export function stateParameter(driver: PgDriver): { wasSent: boolean; toPostgres(): string } {
  // An injected client forwards to the client of the current request, but pg sends a queued statement from the context of its socket.
  const caller = new AsyncResource('inorder')
  return {
    wasSent: false,
    toPostgres() {
      this.wasSent = true
      return caller.runInAsyncScope(() => {
        const isNext = driver.readyForQuery || driver._activeQuery?.values?.includes(this) === true
        return isNext && driver.getTransactionStatus?.() === 'T' ? 'open' : 'none'
      })
    },
  }
}

/** This is module state, because all outboxes and consumers of a pool use the same connections. */
const transactionsOf = new WeakMap<object, { current: object }>()

/**
 * Returns an object that is replaced whenever a transaction of this client of pg has ended. Undefined for any other client.
 * It must not change at `ROLLBACK TO SAVEPOINT`, or a waiting `enqueue` would be refused, and lose its place in the order of calls.
 */
export function currentTransactionOn(
  client: PgClient & { readonly connection?: Partial<EventEmitter> },
): object | undefined {
  const { connection } = client
  if (connection?.prependListener === undefined) return undefined
  const known = transactionsOf.get(connection)
  if (known !== undefined) return known.current
  const added = { current: {} }
  transactionsOf.set(connection, added)
  let wasOpen = client.getTransactionStatus?.() !== 'I'
  // It goes before the listener of pg, whose callbacks may already begin the next transaction.
  connection.prependListener('readyForQuery', ({ status }: { readonly status: string }) => {
    if (wasOpen && status === 'I') added.current = {}
    wasOpen = status !== 'I'
  })
  return added.current
}

/**
 * Returns a number that rises whenever the connection begins or ends a transaction. Unlike `currentTransactionOn`, it also changes at
 * `ROLLBACK TO SAVEPOINT`, because that rollback can undo a handler's claim.
 */
export const countBoundaries: (driver: PgDriver) => number = commandCounter(/^(BEGIN|START|COMMIT|ROLLBACK)/)

/** Returns a number that rises whenever a savepoint of the connection begins or ends. */
export const countSavepointBounds: (driver: PgDriver) => number = commandCounter(/^(SAVEPOINT|RELEASE|ROLLBACK)/)

/** The count for a connection begins when it is first asked for. */
function commandCounter(tags: RegExp): (driver: PgDriver) => number {
  const counts = new WeakMap<object, number>()
  return ({ connection }) =>
    counts.getOrInsertComputed(connection, () => {
      let count = 0
      connection.on('commandComplete', ({ text }: { readonly text: string }) => {
        if (tags.test(text)) counts.set(connection, ++count)
      })
      return count
    })
}
