import type { Statement } from '../../contract/sql-client.ts'
import { onPrimarySql, withFlushSql } from '../connection/session.sql.ts'
import { type Names, quoteLiteral } from './names.ts'

/**
 * The advisory locks of a schema, in the order in which a transaction must take them. Each ends with its transaction, so it works
 * through a pooler. The numbers never change, because stored triggers and the processes of other versions take the same locks.
 *
 * A transaction that rearranges an inbox takes `rewrite` if it needs that lock, then `store`, then the rows of events, and last the row
 * of the settings. Nobody waits for `action` or for the two locks of purges, so those cannot be part of a deadlock.
 *
 * The locks that writers take for their keys have two numbers, so they are in another space. `0002-enqueue-function.ts` describes them.
 */
const seeds = {
  /** Each step of a migration has it. */
  migration: 7,
  /** A relay has it while it joins its group. */
  registration: 8,
  /** A backfill, a replay or a requeue has it in an inbox until its commit. It also tells a replica why its messages must wait. */
  rewrite: 22,
  /** All inserts into an inbox share it, and a transaction that gives events new ids has it alone. */
  store: 21,
  /** Each statement of an operator action tries to get it, so that two operators take turns. */
  action: 9,
  /** Each purge of events tries to get it. */
  purge: 10,
  /** Each purge of `processed_events` tries to get it. Its name includes the consumer. */
  purgeProcessed: 11,
} as const

type AdvisoryLock = keyof typeof seeds

export const lockNameOf = ({ schema }: Names): string => `inorder:${schema}`

/** The key of a lock. `nameSql` is an expression for `lockNameOf`, such as a parameter. */
export const lockKeySql = (lock: AdvisoryLock, nameSql: string): string =>
  `hashtextextended(${nameSql}, ${String(seeds[lock])})`

const literalKeySql = (lock: AdvisoryLock, names: Names): string => lockKeySql(lock, quoteLiteral(lockNameOf(names)))

export const storeLockSql = (names: Names): string => literalKeySql('store', names)

/** After this long the server ends the transaction of a frozen process that has the lock `store`, in ms. */
export const idleMs = 10_000

/** Waits for all running inserts, and keeps new ones waiting until the transaction ends. The timeout frees them if we freeze. */
export function lockStoresStatement(names: Names): Statement {
  const text = `select set_config('idle_in_transaction_session_timeout', '${String(idleMs)}', true), set_config('jit', 'off', true),
  pg_advisory_xact_lock(${storeLockSql(names)})`
  return { text, values: [] }
}

/** Waits for the lock `rewrite`. The waits of this transaction end at the deadline of their statement, and not at the `lock_timeout` of the role. */
export function awaitRewriteStatement(names: Names): Statement {
  const text = `select set_config('lock_timeout', '0', true), pg_advisory_xact_lock(${literalKeySql('rewrite', names)})`
  return { text, values: [] }
}

/** Answers whether this transaction has got the lock `rewrite`. Its commit will wait for the disk, whatever the role's default is. */
export function tryRewriteStatement(names: Names): Statement {
  return { text: `select pg_try_advisory_xact_lock(${literalKeySql('rewrite', names)}), ${withFlushSql}`, values: [] }
}

/** Has a row while a transaction has the lock `rewrite`. No parameters. Reads `pg_locks`. Locks: none. */
export function runningRewriteStatement(names: Names): Statement {
  const text = `select ${onPrimarySql} from pg_locks where locktype = 'advisory' and objsubid = 1 and granted
  and database = (select oid from pg_database where datname = current_database()) and (classid::bigint << 32 | objid::bigint) = ${literalKeySql('rewrite', names)}`
  return { text, values: [] }
}
