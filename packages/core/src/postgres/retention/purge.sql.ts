import type { PurgeScope } from './retention.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import { lockKeySql, lockNameOf } from '../schema/advisory-locks.sql.ts'
import type { Names } from '../schema/names.ts'

/** Most rows that one call reads, and so deletes. A literal in the text, so that it caps the planner's estimate. */
export const maxPurge = 10_000

/** One step of a scan through the published events, oldest first. */
export interface Purged {
  /** False when another purge was running. Then no event was read. */
  readonly mine: boolean
  /** Events that were deleted, or counted. */
  readonly deleted: number
  /** Expired events that stay, because another session has locked them. */
  readonly skipped: number
  /** Events of other topics that were read. 0 if the step reached its limit, because they are not counted then. */
  readonly kept: number
  /** How far the oldest event of the step is past its retention, in ms; 0 without one. */
  readonly overdueMs: number
  /** The time after which the next step reads. Undefined when no event was read. */
  readonly reached: string | undefined
  readonly finished: boolean
}

export type PurgeStep = (scope: PurgeScope, limit: number, after?: string) => Statement

const isExpired = `status = 'published' and published_at < now() - $1::float8 * interval '1 ms'`

/**
 * Deletes the oldest published events of a scope whose retention has ended, with their failures.
 *
 * Parameters: $1 retention in ms, $2 rows (at most 10,000; 1,000 take some 10 ms), $3 `reached` of the previous step or
 * null, $4 topics, $5 whether the scope has all other topics, $6 name of the advisory lock. Index: `published`, in its order;
 * events and failures by their primary keys. Locks: the rows, skipping locked ones, and one advisory lock until the
 * transaction ends.
 *
 * - One call is one transaction, so its locks are short. A second purge finds the advisory lock taken and does nothing. Even
 *   without that lock, two purges would skip each other's rows and could not deadlock.
 * - `$3` skips kept events, and index entries of deleted rows, which stay until vacuum. While an old snapshot pins them, each
 *   costs a read of the table. Without `$3`, every call would read those of all calls before it.
 * - The lock checks the row again, because a replay may have changed it. No partial index can serve that form of the condition.
 * - Not a prepared statement: a plan made for an empty `failures` would read the whole table every time.
 */
export function purgeStatement(names: Names): PurgeStep {
  const events = names.table('events')
  const text = `with turn as materialized (select pg_try_advisory_xact_lock(${lockKeySql('purge', '$6::text')}) mine),
${scanSql(names)},
locked as materialized (
  select id from ${events} taken where id = any(array(select id from expired)) and (${isExpired}) is true for update skip locked),
deleted as (delete from ${events} e where e.id = any(array(select id from locked)) returning e.id),
deleted_failures as (delete from ${names.table('failures')} f where f.event = any(array(select id from locked)))
${answerSql('deleted')}`
  return (scope, limit, after) => ({ text, values: [...scanValues(scope, limit, after), lockNameOf(names)] })
}

/**
 * Counts the events that `purgeStatement` would delete.
 *
 * Parameters: $1 to $5 as there, with any number of rows. Index: `published`, in its order. Locks: none.
 */
export function countPurgeableStatement(names: Names): PurgeStep {
  const text = `with turn as (select true mine),
${scanSql(names)}
${answerSql('expired')}`
  return (scope, limit, after) => ({ text, values: scanValues(scope, limit, after) })
}

/**
 * The index has no topic, so the limit is on rows that are read. The server reads `scanned` only as far as it is needed.
 * It includes all rows with the time of its last one, because the next step cannot begin between them.
 */
function scanSql(names: Names): string {
  return `scanned as materialized (
  select id, topic, published_at from ${names.table('events')}
  where (select mine from turn) and ${isExpired} and published_at > coalesce($3::text::timestamptz, '-infinity')
  order by published_at fetch first ${String(maxPurge)} rows with ties),
expired as materialized (
  select id, published_at from scanned where (topic = any($4::text[])) <> ($5::int = 1) limit (select $2::int))`
}

function scanValues({ retainMs, topics, isExcept }: PurgeScope, limit: number, after: string | undefined): unknown[] {
  return [retainMs, limit, after ?? null, topics, Number(isExcept)]
}

/** A step that reached its limit may have left rows with its last time. The next one reads them, unless all were locked. */
function answerSql(done: string): string {
  return `select (select mine from turn), done, found, case when found < $2::int then (select count(*) from scanned) end,
  (extract(epoch from now()) - extract(epoch from oldest))::float8 * 1000 - $1::float8,
  to_json(case when found < $2::int then (select max(published_at) from scanned)
    when done = 0 then newest else newest - interval '1 microsecond' end) #>> '{}'
from (select count(*) found, min(published_at) oldest, max(published_at) newest, (select count(*) from ${done}) done from expired) step`
}

export function readPurge(rows: readonly Row[]): Purged {
  const [mine, deleted, found, scanned, overdueMs, reached] = rows[0] ?? []
  return {
    mine: mine === 't',
    deleted: Number(deleted),
    skipped: Number(found) - Number(deleted),
    kept: Number(scanned ?? found) - Number(found),
    overdueMs: Number(overdueMs ?? 0),
    reached: (reached as string | null | undefined) ?? undefined,
    finished: Number(scanned ?? maxPurge) < maxPurge,
  }
}
