import type { WaitsFor } from '../../contract/handler-set.ts'
import { maxUncounted } from '../../contract/relay-state.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import {
  type EndedKind,
  endedRowsSql,
  isSkippedSql,
  keysInLineSql,
  kindOfRowSql,
  type RowKind,
  type RowSource,
  scanSql,
} from '../../postgres/schema/rows.sql.ts'
import { reportedSql, waitColumns } from '../../postgres/schema/waits.sql.ts'
import { asWaitSql, holdsSql, type PendingState, pendingStateSql, stopSql } from './blocked-keys.sql.ts'

/** Most rows of one state that are counted. A literal in the text, so that it caps the planner's estimate. */
export const maxCounted = 100_000

/** The alerts promise 2 s from commit to broker, and a relay may store an acknowledgement 1 s later. */
export const lateMs = 3000

/** An event that waits longer needs an operator, as in the alert OutboxPendingTooOld. */
export const tooOldMs = 60_000

export type CountedState = PendingState | 'scheduled' | 'held' | 'failed'

/** The counted events of one topic in one state. */
export interface CountedRow {
  readonly topic: string
  readonly state: CountedState
  /** Present if the rows are not events. */
  readonly kind?: Exclude<RowKind, 'event'>
  /** Present if the events are blocked by a wait of their own. They then all have one `type`, if they wait for a handler. */
  readonly wait?: { readonly waitsFor: WaitsFor; readonly type: string | null; readonly keys: number }
  readonly count: number
  /** How long the oldest of them has been pending, held or failed, in ms. Null for scheduled events. */
  readonly ageMs: number | null
  /** How long a relay could have published the first of them, in ms. Null when none is due. */
  readonly dueMs: number | null
  /** The id of the first of them; of failed rows and of reports of damage the last. */
  readonly example: string
}

export interface CountedEvents {
  readonly rows: readonly CountedRow[]
  /** Which scans reached their limit: what they counted is at least that many. `uncounted` is the limit of a relay's report. */
  readonly more: Readonly<Record<'inLine' | 'waiting' | 'uncounted' | EndedKind, boolean>>
  /** How long the oldest pending event has been ready, in ms. Null when there is none. */
  readonly oldestMs: number | null
  /** How late the oldest of them is, without events that an operator has paused, and those behind them. */
  readonly oldestUnpausedMs: number | null
  /** Whether copies of a backfill are among the pending events that were read. */
  readonly hasCopies?: boolean
  /** For each topic whose backfill makes progress, how many ms ago a copy was last handled. */
  readonly copying?: ReadonlyMap<string, number>
}

export const nothingCounted: CountedEvents = {
  rows: [],
  more: {
    inLine: false,
    waiting: false,
    uncounted: false,
    held: false,
    failed: false,
    unreadable: false,
    damage: false,
  },
  oldestMs: null,
  oldestUnpausedMs: null,
}

/**
 * A backfill stores all its copies at once, so their age says nothing about the consumer. The copies, and the events that wait for
 * them, are late only by the time since a copy was last handled. Beyond the counted rows, that holds for all events of the topic.
 */
export const latenessOf = ({ copying }: Pick<CountedEvents, 'copying'>, topic: string, waitedMs: number): number =>
  Math.min(waitedMs, copying?.get(topic) ?? Infinity)

/** Builds `copying` from the latest 10,000 events that were handled within `tooOldMs`. The topics of one backfill share their progress. */
function copyingSql(names: Names): string {
  const handled = scanSql(names, 'published', {
    columns: 'topic, came_by, published_at',
    and: `published_at > now() - interval '${String(tooOldMs)} ms'`,
    direction: 'desc',
    most: 10_000,
  })
  return `(select jsonb_object_agg(topic, ${ageSql('at')}) from (
    select topic, max(at) over (partition by ran_at) at from ${names.quotedSchema}.backfills
    left join (select topic, max(published_at) at from (${handled}) e where came_by = 'backfill' group by topic) copies using (topic)) b
    where at is not null)`
}

/**
 * Counts unpublished rows by topic, state and kind. The counts, the verdict and the metrics all come from this statement.
 *
 * Parameters: $1 rows to read of each set, at most 100,000. Indexes: `lane`, `waiting`, those of `endedSetsOf`, and the first
 * 1,000 entries of `arrival`. If an event is late in an inbox that has had a backfill, also `published`. Locks: none.
 *
 * - Entries of published and purged rows cost a read each until vacuum removes them. An old snapshot of another session
 *   delays that.
 * - Below the limit the age of the oldest event is exact. Above it, it is the oldest of the rows that were read and of the
 *   1,000 pending events with the lowest transaction ids.
 */
export function countEventsStatement(names: Names, source: RowSource = {}): (limit: number) => Statement {
  const kind = source.isInbox === true ? kindOfRowSql : "'event'"
  const bounded = (columns: string) => ({
    columns: `id, topic, status, ${kind} kind, ${columns}`,
    most: maxCounted,
    limit: '$1::int',
  })
  const inLine = keysInLineSql(names, source, bounded(`lane, available_at, ready_at, ${waitColumns(source)}`))
  const followsCopy =
    source.hasStarts === true
      ? `count(*) filter (where came_by = 'backfill' or stop = 'earlier-copies') over line > 0`
      : 'false'
  const ofBackfills = `'hasCopies', exists (select from unpublished_events where status = 'pending' and came_by = 'backfill'),
    'copying', case when ready_at < now() - interval '${String(lateMs)} ms' and exists (select from ${names.quotedSchema}.backfills) then ${copyingSql(names)} end,`
  const text = `with pauses as materialized (${holdsSql(names)}),
unpublished_events as materialized (
  select e.*, count(stop) over line > (stop is not null)::int is_behind, ${followsCopy} follows_copy
  from (select e.*, ${stopSql(names, source)} stop from (${inLine}) e offset 0) e
  window line as (partition by lane order by id rows unbounded preceding)),
waiting_events as materialized (${scanSql(names, 'waiting', bounded('available_at, created_at'))}),
${endedRowsSql(names, source, bounded('failed_at'))},
pending_events as materialized (
  select id, lane, topic, ready_at, follows_copy from unpublished_events where status = 'pending'
  union all (${scanSql(names, 'pending', { as: 'oldest', columns: 'id, lane, topic, ready_at, true', most: 1000 })})),
unpaused_events as (
  select topic, ready_at, follows_copy from pending_events where (select topics is null and lanes is null from pauses)
  union all select topic, ready_at, follows_copy from (
    select topic, ready_at, follows_copy, bool_or(topic = any((select topics from pauses)::text[])) over (partition by lane order by id)
      or lane = any((select lanes from pauses)::bigint[]) paused from pending_events) e
  where paused is not true and (select topics is not null or lanes is not null from pauses)),
summary as materialized (
  select jsonb_build_object(${source.hasStarts === true ? ofBackfills : ''} 'oldestMs', ${ageSql('ready_at')},
    'unpaused', (select jsonb_agg(jsonb_build_array(topic, ${ageSql('since')})) from (
      select case when follows_copy then topic end topic, min(ready_at) since from unpaused_events group by 1) e),
    'more', (select coalesce(jsonb_object_agg(ended_as, true), '{}') from cut_kinds) || jsonb_build_object(
      'inLine', (select count(*) from unpublished_events) >= $1::int, 'waiting', (select count(*) from waiting_events) >= $1::int,
      'uncounted', exists (select from ${reportedSql(names, 'uncounted')} group by r.id having count(*) >= ${String(maxUncounted)}))) facts
  from (select min(ready_at) ready_at from pending_events) oldest),
counts as (
  select topic, kind, state, count(*) events, min(ready_at) since, min(greatest(available_at, ready_at)) filter (where state <> 'blocked') due_at,
    min(id) example, ${asWaitSql('stop')} waits_for, case when stop = 'handler' then type end waiting_type, count(*) filter (where not is_behind) keys,
    follows_copy and state = 'ready' follows_copy
    from (select *, ${pendingStateSql('stop', 'is_behind')} state from unpublished_events where status = 'pending') e group by 1, 2, 3, 8, 9, 11
  union all select topic, kind, 'scheduled', count(*), null, min(greatest(available_at, created_at)), (array_agg(id order by available_at, id))[1],
    null, null, null, null from waiting_events where status = 'scheduled' group by 1, 2
  union all select topic, kind, status, count(*), min(failed_at), null, case when status = 'failed' or kind = 'damage' then max(id) else min(id) end,
    null, null, null, null from ended_rows group by 1, 2, 3)
select case when row_number() over () = 1 then facts end, topic, kind, state, events, ${ageSql('since')},
  case when due_at <= clock_timestamp() then ${ageSql('due_at')} end, example, waits_for, waiting_type, keys, follows_copy
from summary left join counts on true`
  return (limit) => ({ text, values: [limit] })
}

function ageSql(time: string): string {
  return `case when ${time} is not null then greatest(0, (extract(epoch from clock_timestamp()) - extract(epoch from ${time})) * 1000)::float8 end`
}

const msOf = (value: unknown): number | null => (value === null || value === undefined ? null : Number(value))

/** The first column of the first row. */
interface Summary extends Pick<CountedEvents, 'oldestMs' | 'hasCopies'> {
  readonly more: Partial<CountedEvents['more']>
  /** The ages of the oldest events, in ms. An entry has a topic if its events may wait for the copies of that topic's backfill. */
  readonly unpaused: readonly (readonly [topic: string | null, ageMs: number])[] | null
  readonly copying?: Readonly<Record<string, number>> | null
}

export function readCounted(rows: readonly Row[]): CountedEvents {
  const { more, oldestMs, unpaused, hasCopies, copying } = JSON.parse(rows[0]?.[0] as string) as Summary
  const progress = copying ? { copying: new Map(Object.entries(copying)) } : {}
  const lateness = (unpaused ?? []).map(([topic, ms]) => (topic === null ? ms : latenessOf(progress, topic, ms)))
  return {
    more: { ...nothingCounted.more, ...more },
    oldestMs,
    oldestUnpausedMs: unpaused === null ? null : lateness.reduce((most, ms) => Math.max(most, ms)),
    ...(hasCopies === true && { hasCopies }),
    ...progress,
    rows: rows.flatMap((row) => (row[1] === null ? [] : readRow(row, progress))),
  }
}

function readRow(row: Row, progress: Pick<CountedEvents, 'copying'>): CountedRow {
  const [, topic, kind, state, count, age, due, example, waitsFor, type, keys, followsCopy] = row
  const dueMs = msOf(due)
  return {
    topic: topic as string,
    state: state as CountedState,
    ...(kind !== 'event' && { kind: kind as Exclude<RowKind, 'event'> }),
    ...(waitsFor !== null && {
      wait: { waitsFor: waitsFor as WaitsFor, type: type as string | null, keys: Number(keys) },
    }),
    count: Number(count),
    ageMs: msOf(age),
    dueMs: dueMs !== null && followsCopy === 't' ? latenessOf(progress, topic as string, dueMs) : dueMs,
    example: example as string,
  }
}

/**
 * Average number of pages to read. Chance selects each page, so the number is off by a fortieth (its square root) in one of 3
 * calls, and by a tenth in one of 16,000. With 400 pages it was off by a tenth in one of 20.
 */
const sampledPages = 1600

/**
 * Estimates the number of published events by topic: counts them on 1,600 random pages of the table, and multiplies. In a
 * table of up to 1,600 pages it counts all.
 *
 * No parameters. Index: none. Locks: none.
 *
 * - To count 2 million entries of an index takes seconds.
 * - The planner's own estimate is as old as the last ANALYZE: after one of the empty table it is 0.
 */
export function estimatePublishedStatement(names: Names, { isInbox = false }: RowSource = {}): Statement {
  const events = names.table('events')
  const pages = `(select greatest(1, pg_relation_size('${events.replaceAll("'", "''")}'::regclass) / current_setting('block_size')::bigint))`
  return {
    text: `with sample as materialized (select least(1, ${String(sampledPages)}::float8 / ${pages}) share)
select topic, count(*) / (select share from sample) from ${events} e tablesample system (least(100, ${String(100 * sampledPages)}::float8 / ${pages}))
where status = 'published'${isInbox ? ` and not ${isSkippedSql}` : ''} group by topic order by topic`,
    values: [],
  }
}

export function readEstimated(rows: readonly Row[]): readonly { readonly topic: string; readonly count: number }[] {
  return rows.map(([topic, count]) => ({ topic: topic as string, count: Math.round(Number(count)) }))
}
