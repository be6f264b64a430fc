import { OutboxError } from '../../contract/errors.ts'
import { refuseEnded, resultOf } from '../connection/handle.ts'
import type { SqlClient, SqlConnector } from '../../contract/sql-client.ts'
import { beginOn, changed, type Parts } from './drizzle-begin.ts'
import { fromPg } from './from-pg.ts'
import { guardPg } from './guard-pg.ts'
import { guardPostgresJs } from './guard-postgres-js.ts'
import { guardedSession, refuseSwallowed, type TextQuery } from './guarded-session.ts'
import { lentSessions, noSessions } from './lent-sessions.ts'
import { type Begin, libraryTransaction } from './library-transaction.ts'
import { saysConnectionLost } from './lost-connection.ts'
import { isPgPool } from './pg-pool.ts'
import { postgresJsTransaction } from './postgres-js-commit.ts'
import { type Calls, notATransaction } from './refusals.ts'
import { type Guard, handleOf, inScope, revocableBy } from './scope.ts'

/** The part of a Drizzle database that Inorder uses. The drivers `drizzle-orm/node-postgres` and `drizzle-orm/postgres-js` are supported. */
export interface DrizzleDb {
  execute(query: never): PromiseLike<unknown>
  transaction(...given: never[]): unknown
}

/** The part of a Drizzle transaction that is used. */
export interface DrizzleTransaction {
  execute(query: never): PromiseLike<unknown>
  rollback(): never
}

/** The transaction type of a Drizzle database, with its schema. */
export type DrizzleTransactionOf<D extends DrizzleDb> = D extends {
  transaction(work: (tx: infer T extends DrizzleTransaction) => Promise<unknown>): unknown
}
  ? T
  : DrizzleTransaction

const calls: Calls = {
  handle: 'a transaction of Drizzle',
  open: 'db.transaction((tx) => ...)',
  db: 'db',
}

/**
 * Uses Drizzle for transactions, and its `pg` pool for the sessions of migrate, wake-ups and relays. A database on
 * postgres.js needs another client for those: `fromPostgresJs(sql, postgres)`.
 *
 * @throws OutboxError OPTIONS_INVALID for the driver `drizzle-orm/postgres` of Drizzle 1.
 */
export function fromDrizzle<D extends DrizzleDb>(
  db: D,
  connector?: SqlConnector,
): SqlClient<DrizzleTransaction, DrizzleDb, DrizzleTransactionOf<D>> {
  refuseOwnDriver(db)
  const { $client: client } = db as { readonly $client?: unknown }
  const own = isPgPool(client) ? fromPg(client) : undefined

  return {
    name: 'drizzle',
    db,
    revocable: revocableBy(guard, calls),
    saysConnectionLost,
    session(tx) {
      if (typeof (tx as Partial<DrizzleTransaction> | null)?.execute !== 'function')
        throw notATransaction(calls, 'something without an execute method')
      // Only a transaction can be rolled back.
      if (typeof (tx as Partial<DrizzleTransaction>).rollback !== 'function')
        throw notATransaction(calls, 'db itself, whose statements run on any connection')
      refuseEnded(tx)
      return guardedSession(textQuery(tx), calls, driver(tx))
    },
    transaction(given, work) {
      refuseOwnDriver(given)
      // Only a transaction has `rollback`, and inside it this is a savepoint.
      const run = 'rollback' in given ? libraryTransaction : postgresJsTransaction
      // An object that the application has put around Drizzle shows no driver, and may stand for an open transaction.
      const mayBeNested = driver(given) === undefined
      const begin = beginOn<DrizzleTransactionOf<D>>(given)
      return run(begin, { calls, work, guard, check, driver, isSealed: isOnPostgresJs, mayBeNested })
    },
    ...lentSessions(
      connector ??
        own ??
        ('rollback' in Object(db) ? noSessions('fromDrizzle', 'the result of drizzle(…)') : undefined),
      'fromDrizzle(db) on this driver',
      'fromDrizzle(db, fromPg(pool)) or fromDrizzle(db, fromPostgresJs(sql, postgres))',
    ),
  }
}

/**
 * Drizzle 1 has its own driver, whose client has a method `query` like a client of pg. But the guard for pg does not understand
 * its calls, so it could not keep a handler's statements inside their transaction.
 */
function refuseOwnDriver(db: object): void {
  const { session }: Parts = db
  // Drizzle gives each of its classes this name, which survives a minifier.
  const kind: unknown = session && Reflect.get(session.constructor, Symbol.for('drizzle:entityKind'))
  if (kind !== 'PostgresSession') return
  throw new OutboxError(
    'OPTIONS_INVALID',
    'fromDrizzle does not support the driver drizzle-orm/postgres. Import drizzle from drizzle-orm/node-postgres or from drizzle-orm/postgres-js instead.',
  )
}

const driver = (tx: object): unknown => (tx as Parts).session?.client

/** The driver is a function if it is postgres.js. */
const isOnPostgresJs = (tx: object): boolean => typeof driver(tx) === 'function'

/** Drizzle sends statements to the client of a session, and its own COMMIT too. So the handle gets another session. */
const guard: Guard = (tx, scope) => {
  const { session: real, _: inner, query: builders = {} }: Parts = tx
  const client = real?.client ?? {}
  if (real === undefined || !('query' in client || 'unsafe' in client)) return handleOf(tx, scope, {})
  const session = changed(real, { client: (typeof client === 'function' ? guardPostgresJs : guardPg)(client, scope) })
  const query = Object.fromEntries(Object.entries(builders).map(([table, each]) => [table, changed(each, { session })]))
  const transaction = (work: (tx: object) => unknown, ...rest: unknown[]): unknown =>
    Reflect.apply((tx as { transaction: Begin<object> }).transaction, handle, [
      (nested: object) => inScope(scope, (own) => resultOf(work(guard(nested, own)))),
      ...rest,
    ])
  const handle: typeof tx = handleOf(tx, scope, { session, _: { ...inner, session }, query, transaction })
  return handle
}

function check(tx: DrizzleTransaction): Promise<void> {
  return refuseSwallowed(textQuery(tx))
}

/**
 * `execute` accepts any object with a `getSQL` that returns a `toQuery`; a driver answers with the rows or an object
 * with them.
 */
function textQuery(tx: DrizzleTransaction): TextQuery {
  return async (sql, values) => {
    const query = { getSQL: () => ({ toQuery: () => ({ sql, params: values }) }) }
    const answer = (await tx.execute(query as never)) as readonly object[] | { readonly rows: readonly object[] }
    const rows = 'rows' in answer ? answer.rows : answer
    return [...rows].map((row) => Object.values(row)[0] as unknown)
  }
}
