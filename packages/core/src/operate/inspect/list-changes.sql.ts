import type { Row, Statement } from '../../contract/sql-client.ts'
import { eventFactsSql } from './event-facts.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { rowSets, scanSql } from '../../postgres/schema/rows.sql.ts'

/** Most events of each kind in one answer. */
export const changesAtOnce = 1000
/** The newest rows that are searched for events that became visible. */
const scannedRows = 10_000

/** Where one read of the changes ends and the next one begins. */
export interface Moment {
  /** What was visible. */
  readonly snapshot: string
  /** The database's clock, as text in the format of the session. */
  readonly at: string
}

/** Reads the moment of this transaction. No parameters. Reads no table. Locks: none. */
export const momentStatement: Statement = {
  text: 'select pg_current_snapshot()::text, clock_timestamp()::text',
  values: [],
}

export function readMoment(rows: readonly Row[]): Moment {
  const [snapshot, at] = rows[0] ?? []
  return { snapshot: snapshot as string, at: at as string }
}

/** The topic and key of the events. Null is any. */
export interface ChangeCriteria {
  readonly topic: string | null
  readonly key: string | null
}

/**
 * Lists events that became pending since a snapshot, or that were enqueued since a time, in the order of their ids.
 *
 * Parameters: $1 snapshot or null, $2 time or null, $3 topic or null, $4 key or null. Indexes: primary key, backwards, and
 * `arrival` from the snapshot on, 10,000 entries each. Locks: none.
 *
 * - It compares snapshots and not ids, because a transaction that commits late has lower ids than events already listed.
 * - `arrival` alone is not enough, because it has no published events. The newest ids alone are not enough, because scheduled
 *   and requeued events have old ones.
 * - Retries that are due are left out, although polls return them as new.
 * - A transaction id of the future comes from another server, from which the rows were restored.
 * - The second column says whether the oldest row that was searched is new too. Then there may be more before it.
 */
export function listArrivedStatement(
  names: Names,
): (since: { readonly snapshot: string | null; readonly at: string | null }, criteria: ChangeCriteria) => Statement {
  const events = names.table('events')
  const isNew = `($1::pg_snapshot is null or not pg_visible_in_snapshot(e.xid, $1::pg_snapshot) and e.xid < pg_snapshot_xmax(pg_current_snapshot()))
    and ($2::timestamptz is null or e.created_at >= $2::timestamptz)`
  const columns = 'id, xid, created_at, attempts, topic, key'
  const text = `with newest_events as materialized (
  ${scanSql(names, 'all', { as: 'newest', columns, direction: 'desc', most: scannedRows })}),
arrived_events as materialized (
  ${scanSql(names, 'pending', { as: 'arrived', columns, and: 'xid >= pg_snapshot_xmin($1::pg_snapshot)', most: scannedRows })}),
changes as materialized (
  select e.id from (table newest_events union all table arrived_events) e
  where ${isNew} and ($1::pg_snapshot is null or e.attempts = 0) and ($3::text is null or e.topic = $3) and ($4::text is null or e.key = $4))
select ${eventFactsSql}::text,
  (select count(*) >= ${String(scannedRows)} and bool_or(${isNew}) filter (where e.id = (select min(id) from newest_events)) from newest_events e)
from ${events} e where e.id = any(array(select id from changes)) order by e.id`
  return ({ snapshot, at }, { topic, key }) => ({ text, values: [snapshot, at, topic, key] })
}

const ends: Readonly<Record<'published' | 'failed', { predicate: string; time: string }>> = {
  published: { predicate: rowSets.published.where, time: 'e.published_at' },
  failed: { predicate: rowSets.ended.where, time: 'e.failed_at' },
}

/**
 * Lists events that were published, or that failed, after a time, in the order of these times.
 *
 * Parameters: $1 the time, $2 topic or null, $3 key or null. Index: `published`, or `failed`, in its order. Locks: none.
 * Rows with the same time stay together, so that the time alone is a cursor.
 */
export function listEndedStatement(
  names: Names,
  end: keyof typeof ends,
): (after: string, criteria: ChangeCriteria) => Statement {
  const { predicate, time } = ends[end]
  const text = `select ${eventFactsSql}::text, ${time}::text from ${names.table('events')} e
where ${predicate} and ${time} > $1::timestamptz and ($2::text is null or e.topic = $2) and ($3::text is null or e.key = $3)
order by ${time} fetch first ${String(changesAtOnce)} rows with ties`
  return (after, { topic, key }) => ({ text, values: [after, topic, key] })
}

/**
 * Computes from when the next read starts: 5 seconds back, so that it includes settles that committed late.
 *
 * Parameters: $1 end of the previous read, $2 start of the first one, before which nothing is listed. Reads no table.
 */
export function overlapStatement(at: string, start: string): Statement {
  return {
    text: `select greatest($1::timestamptz - interval '5 seconds', $2::timestamptz)::text`,
    values: [at, start],
  }
}
