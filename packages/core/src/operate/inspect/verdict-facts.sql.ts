import type { EventKind } from '../../contract/handler-set.ts'
import type { Statement } from '../../contract/sql-client.ts'
import { standbyWaitSql } from '../../postgres/connection/session.sql.ts'
import type { SlowReport } from '../../postgres/connection/slow-limits.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { endedSetsOf, rowSets, type RowSource, scanSql } from '../../postgres/schema/rows.sql.ts'
import { holdsSql } from './blocked-keys.sql.ts'
import { millisSql } from './event-facts.sql.ts'
import { type Deployment, microsSql } from './record.sql.ts'

/** Times of an outbox, in ms since 1970 by the clock of its database. */
export interface Milestones {
  readonly nowMs: number
  /** Null when the outbox has no published event. */
  readonly lastPublishedAtMs: number | null
  /** When the oldest event that is still failed did fail. Null without one, or when an outbox has 1,000 older held events. */
  readonly firstFailedAtMs: number | null
  /** Whether the server or the database is read-only. A setting of the operator's own role or session does not count. */
  readonly isReadOnly?: boolean
  /** How long the oldest commit has waited for a synchronous standby. Null if none waits, or this role may not see that. */
  readonly standbyWaitMs?: number | null
  /** The reports of slow waits in the heartbeats of the last minute. A relay whose lease has expired since is included. */
  readonly slowReports?: readonly SlowReport[]
}

/**
 * Reads the milestones. No parameters. Indexes: `published`, its last entry; `failed` or `failed_events`, at most 1,000 entries.
 * It also reads `relays` and the sessions of the server. Locks: none.
 */
export function milestonesStatement(names: Names, source: RowSource = {}): Statement {
  const events = names.table('events')
  const text = `select jsonb_build_object('nowMs', ${millisSql('clock_timestamp()')},
  'isReadOnly', pg_is_in_recovery() or current_setting('default_transaction_read_only')::boolean and exists (
    select from pg_settings where name = 'default_transaction_read_only' and source not in ('user', 'database user', 'client', 'session')),
  'standbyWaitMs', ${standbyWaitSql},
  'slowReports', array(select state -> 'slow' from ${names.table('relays')}
    where state -> 'slow' is not null and expires_at > clock_timestamp() - interval '1 minute'),
  'lastPublishedAtMs', (select ${millisSql('published_at')} from ${events} published
    where status = 'published' and published_at is not null order by published_at desc limit 1),
  'firstFailedAtMs', (select ${millisSql('failed_at')} from (
    ${scanSql(names, endedSetsOf(source).failed, { columns: 'status, failed_at', most: 1000 })}) earliest where status = 'failed' limit 1))`
  return { text, values: [] }
}

/**
 * Lets the next statement of this transaction read the sessions of the server anew. No parameters. Reads no table. Locks: none.
 */
export const forgetSessionsStatement: Statement = { text: 'select pg_stat_clear_snapshot()', values: [] }

/** Reads the name of the database. No parameters. Reads no table. Locks: none. */
export const databaseNameStatement: Statement = { text: 'select current_database()::text', values: [] }

/** Most rows that are read from each end. A literal in the text, so that it caps the planner's estimate. */
const maxSighted = 50_000

/** A topic with pending events that are neither paused nor retrying. They may be behind such events. */
export interface SightedTopic {
  readonly topic: string
  /** When the oldest of them became pending, in ms since 1970. */
  readonly sinceMs: number | null
  /** The id of the first of them. */
  readonly example: string
}

/**
 * Finds the topics of the oldest and the newest pending events. The counts are a random sample, which misses a small topic
 * next to a large backlog.
 *
 * Parameters: $1 rows to read from each end, at most 50,000. Index: `arrival`, forwards and backwards. Its rows are next to each
 * other in the table, so each costs a tenth of one in the counts. Locks: none.
 */
export function sightTopicsStatement(names: Names, rows: number): Statement {
  const columns = 'id, lane, topic, ordering, available_at, ready_at'
  const end = (as: string, direction: 'asc' | 'desc'): string =>
    scanSql(names, 'pending', { as, columns, direction, most: maxSighted, limit: '$1::int' })
  const text = `with pauses as materialized (${holdsSql(names)})
select jsonb_build_object('topic', topic, 'sinceMs', ${millisSql('min(ready_at)')}, 'example', min(id)::text)
from ((${end('oldest', 'asc')}) union all (${end('newest', 'desc')})) e
where available_at is null and (topic = any((select topics from pauses)::text[]) or lane = any((select lanes from pauses)::bigint[])
  or ordering = 'total' and (select topics from pauses) is not null) is not true
group by topic`
  return { text, values: [Math.min(rows, maxSighted)] }
}

/** A lock on a whole table of the outbox, for which writers or relays wait. */
export interface TableLock {
  readonly table: string
  readonly mode: string
  /** The process that holds it or waits for it. Null for a prepared transaction. */
  readonly pid: number | null
  /** A lock that is not granted yet counts, because later statements queue behind it. */
  readonly granted: boolean
}

/**
 * Finds one such lock. The advice offers to end its holder, so it leaves out a holder whose commit waits for a standby.
 *
 * Parameters: $1 the schema. Reads `pg_locks`, the sessions of the server and the catalog. Locks: none.
 */
export function tableLockStatement({ schema }: Names): Statement {
  return {
    text: `select jsonb_build_object('table', nspname || '.' || relname, 'mode', l.mode, 'pid', l.pid, 'granted', l.granted) from pg_locks l
join pg_class c on c.oid = l.relation join pg_namespace n on n.oid = c.relnamespace
where l.locktype = 'relation' and l.database = (select oid from pg_database where datname = current_database()) and nspname = $1
  and relname in ('events', 'failures', 'group_topics', 'holds', 'relays', 'settings', 'slots')
  and not exists (select from pg_stat_get_activity(null) a where a.pid = l.pid and a.wait_event = 'SyncRep')
  and l.mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock') order by l.granted desc, relname limit 1`,
    values: [schema],
  }
}

/** The skipped events of one topic and type. */
export interface SkippedKind extends EventKind {
  readonly count: number
  /** Whether there may be more events, or more kinds. */
  readonly more: boolean
  /** The id of one of them. */
  readonly example: string
}

/** Producers choose the types, so they may be countless. */
const mostKinds = 1000
export const searchedRows = 10_000

/**
 * Counts the skipped events of an inbox by topic and type, without erased ones.
 *
 * Parameters: $1 events to count, which the kinds share; $2 name of the index. Index: `skipped_kinds`, with one jump from each
 * kind to the next. So a rare kind is found among millions of another. Locks: none.
 *
 * An inbox that lacks the index has recorded no skip, and each jump would read the whole table.
 */
export function skippedKindsStatement(names: Names, limit: number): Statement {
  const { index, order, where } = rowSets.withoutHandler
  const [skipped, kind] = [`${names.table('events')} e where ${where}`, order.join(', ')]
  const text = `with recursive all_kinds(topic, type, id) as (
  (select ${kind}, e.id from ${skipped} and (select to_regclass($2::text) is not null) order by 1, 2 limit 1)
  union all
  select next_kind.* from all_kinds cross join lateral (
    select ${kind}, e.id from ${skipped} and (${kind}) > (all_kinds.topic, all_kinds.type) order by 1, 2 limit 1) next_kind),
kinds as materialized (select * from all_kinds limit ${String(mostKinds)}),
share as materialized (select greatest($1::int / greatest(count(*), 1), 1) events, count(*) = ${String(mostKinds)} is_cut from kinds)
select jsonb_build_object('topic', topic, 'type', nullif(type, ''), 'example', id::text, 'count', least(counted, events), 'more', is_cut or counted > events)
from share, kinds cross join lateral (select count(*) counted from (
  select from ${skipped} and (${kind}) >= (kinds.topic, kinds.type) and (${kind}) <= (kinds.topic, kinds.type)
  order by ${kind} limit (select events + 1 from share)) capped) of_kind`
  return { text, values: [limit, `${names.quotedSchema}.${index}`] }
}

/** Skipped events that arrived while a deployment had their handler. */
export interface AbandonedKind extends SkippedKind {
  /** When the first of them arrived at the earliest, and the last at the latest, in microseconds since 1970. */
  readonly arrived: readonly [number, number]
}

/**
 * Counts the skipped events of one kind that arrived during some periods, and answers with no row if there are none.
 *
 * Parameters: $1 topic, $2 type or '', $3 and $4 the starts and ends of the periods in seconds. Indexes: `skipped_kinds` and
 * `published`, at most 10,000 entries each. Locks: none.
 *
 * A kind can have millions of harmless skips, and no index has the time of arrival. So it also reads what was skipped right after
 * the last period, which is when the remaining replicas give up the waiting events.
 */
export function abandonedSkipsStatement(
  names: Names,
  { topic, type }: EventKind,
  periods: readonly Deployment[],
): Statement {
  const { order, where } = rowSets.withoutHandler
  const ofKind = `(${order.join(', ')}) = ($1::text, $2::text)`
  const columns =
    'id, topic, type, status, failed_at, last_error, ready_at, case when requeues > 0 then created_at else ready_at end earliest'
  const afterwards = 'published_at >= (select to_timestamp(max(until)) from unnest($4::float8[]) until)'
  const text = `with of_kind as materialized (${scanSql(names, 'withoutHandler', { as: 'e', columns, and: ofKind, most: searchedRows })}),
cut as (select count(*) = ${searchedRows} is_cut from of_kind)
select jsonb_build_object('topic', $1::text, 'type', nullif($2::text, ''), 'example', min(id)::text, 'count', count(*), 'more', (table cut),
  'arrived', array[${microsSql('min(earliest)')}, ${microsSql('max(ready_at)')}])
from (table of_kind union (${scanSql(names, 'published', { columns, and: `(table cut) and ${afterwards}`, most: searchedRows })})) e
where ${where} and ${ofKind} and exists (select from unnest($3::float8[], $4::float8[]) periods(since, until)
  where to_timestamp(since) <= ready_at and earliest < to_timestamp(until)) having count(*) > 0`
  return {
    text,
    values: [
      topic,
      type ?? '',
      periods.map(({ since }) => since / 1e6),
      periods.map(({ until }) => until && until / 1e6),
    ],
  }
}
