import { refuseEnded } from '../connection/handle.ts'
import type { SqlClient, SqlConnector, SqlSession } from '../../contract/sql-client.ts'
import { guardPostgresJs as guard } from './guard-postgres-js.ts'
import { guardedSession, refuseSwallowed, type TextQuery } from './guarded-session.ts'
import { lentSessions, noSessions } from './lent-sessions.ts'
import { beginner, libraryTransaction } from './library-transaction.ts'
import { saysConnectionLost } from './lost-connection.ts'
import { postgresJsTransaction } from './postgres-js-commit.ts'
import {
  connectPostgresJs,
  type PostgresJsFactory,
  type PostgresJsSession,
  runPostgresJs,
} from './postgres-js-session.ts'
import { type Calls, notATransaction } from './refusals.ts'
import { revocableBy } from './scope.ts'

/** The part of what `postgres(...)` returns that is used. */
export interface PostgresJs {
  readonly options: object
  begin(...given: never[]): unknown
}

/** The part of a postgres.js transaction that is used. A reserved connection between BEGIN and COMMIT also works. */
export type PostgresJsTransaction = PostgresJsSession

/** The transaction type of `sql`, with the types you gave it. */
export type PostgresJsTransactionOf<S extends PostgresJs> = S extends {
  begin(options: string, work: (tx: infer T extends PostgresJsTransaction) => unknown): unknown
}
  ? T
  : PostgresJsTransaction

const calls: Calls = {
  handle: 'the transaction of postgres.js',
  open: 'sql.begin((tx) => ...)',
  db: 'sql',
}

/**
 * Uses postgres.js: `sql` for transactions, and the function `postgres` itself for the sessions of migrate, wake-ups
 * and relays, or another client such as `fromPg(pool)`.
 *
 * Why the function: a connection of `sql.reserve()` that breaks while idle reports nothing, and the next statement on
 * it ends the process or runs in a foreign session. With the function each session is a separate client with the
 * options of `sql`, outside the pool of `sql`: a relay opens up to four.
 */
export function fromPostgresJs<S extends PostgresJs>(
  sql: S,
  postgres?: PostgresJsFactory | SqlConnector,
): SqlClient<PostgresJsTransaction, PostgresJs | PostgresJsTransaction, PostgresJsTransactionOf<S>> {
  // A connection string gives the option as text.
  const max = Number((sql.options as { max?: unknown } | undefined)?.max)
  return {
    name: 'postgres.js',
    db: sql,
    ...(max > 0 && { maxTransactions: max }),
    session,
    revocable: revocableBy(guard, calls),
    saysConnectionLost,
    transaction(db, work) {
      // Inside a transaction of the caller, it is a savepoint.
      const [run, method] = 'savepoint' in db ? [libraryTransaction, 'savepoint'] : [postgresJsTransaction, 'begin']
      return run(beginner(db, method), { calls, work, guard, check, isSealed: () => true })
    },
    ...(typeof postgres === 'function'
      ? ownSessions(sql, postgres)
      : lentSessions(postgres, 'fromPostgresJs(sql)', 'fromPostgresJs(sql, postgres)')),
  }
}

/** A transaction has no options, and without them postgres.js would connect to its default server. */
function ownSessions(sql: PostgresJs, postgres: PostgresJsFactory): SqlConnector {
  if ('savepoint' in Object(sql) && (sql as Partial<PostgresJs>).options === undefined)
    return noSessions('fromPostgresJs', 'the result of postgres(…)')
  return { pool: sql, connect: () => connectPostgresJs(postgres, sql.options) }
}

function session(tx: PostgresJsTransaction): SqlSession {
  if (!isSession(tx)) throw notATransaction(calls, 'something without an unsafe method')
  // In version 4 a transaction has `begin` too.
  if ('begin' in tx && !('savepoint' in tx))
    throw notATransaction(calls, 'sql itself, whose statements run on any connection')
  refuseEnded(tx)
  return guardedSession(textQuery(tx), calls)
}

function isSession(value: unknown): value is PostgresJsSession {
  return typeof value === 'function' && 'unsafe' in value && 'typed' in value
}

function check(tx: PostgresJsSession): Promise<void> {
  return refuseSwallowed(textQuery(tx))
}

function textQuery(tx: PostgresJsSession): TextQuery {
  return async (text, values) => (await runPostgresJs(tx, { text, values })).rows.map(([column]) => column)
}
