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
import { holdsSql, isBlockedSql } from './blocked-keys.sql.ts'

/** Most rows of one state that are counted. A literal in the text, so that it caps the planner's estimate. */
export const maxCounted = 100_000

/** An event that waits longer needs an operator, as in the alert OutboxPendingTooOld. */
export const tooOldMs = 60_000

/**
 * - `ready`: pending, and nothing blocks it.
 * - `retrying`: failed, and waits for its next attempt.
 * - `blocked`: behind a retrying or held event of its key, or its topic or key is paused.
 */
export type CountedState = 'ready' | 'retrying' | 'blocked' | 'scheduled' | 'held' | 'failed'

/** The counted events of one topic in one state. */
export interface CountedRow {
  readonly topic: string
  readonly state: CountedState
  /** Present if the rows are not events. */
  readonly kind?: Exclude<RowKind, 'event'>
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
  /** Which scans reached their limit: what they counted is at least that many. */
  readonly more: Readonly<Record<'inLine' | 'waiting' | EndedKind, boolean>>
  /** How long the oldest pending event has been ready, in ms. Null when there is none. */
  readonly oldestMs: number | null
  /** The same without events that an operator has paused, and those behind them. */
  readonly oldestUnpausedMs: number | null
}

export const nothingCounted: CountedEvents = {
  rows: [],
  more: { inLine: false, waiting: false, held: false, failed: false, unreadable: false, damage: false },
  oldestMs: null,
  oldestUnpausedMs: null,
}

/**
 * Counts unpublished rows by topic, state and kind. The counts, the verdict and the metrics all come from this statement.
 *
 * Parameters: $1 rows to read of each set, at most 100,000. Indexes: `lane`, `waiting`, those of `endedSetsOf`, and the first
 * 1,000 entries of `arrival`. Locks: none.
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
  const text = `with pauses as materialized (${holdsSql(names)}),
unpublished_events as materialized (
  select e.*, ${isBlockedSql('e')} blocked from (${keysInLineSql(names, source, bounded('lane, available_at, ready_at'))}) e),
waiting_events as materialized (${scanSql(names, 'waiting', bounded('available_at, created_at'))}),
${endedRowsSql(names, source, bounded('failed_at'))},
pending_events as materialized (
  select id, lane, topic, ready_at from unpublished_events where status = 'pending'
  union all (${scanSql(names, 'pending', { as: 'oldest', columns: 'id, lane, topic, ready_at', most: 1000 })})),
oldest_event as materialized (
  select min(ready_at) ready_at, case when (select topics is null and lanes is null from pauses) then min(ready_at) else (
    select min(ready_at) from (
      select ready_at, bool_or(topic = any((select topics from pauses)::text[])) over (partition by lane order by id)
        or lane = any((select lanes from pauses)::bigint[]) paused from pending_events) e where paused is not true) end unpaused_at
  from pending_events),
counts as (
  select topic, kind, case when available_at is not null then 'retrying' when blocked then 'blocked' else 'ready' end state, count(*) events,
    min(ready_at) since, min(case when available_at is not null or not blocked then greatest(available_at, ready_at) end) due_at, min(id) example
    from unpublished_events where status = 'pending' group by 1, 2, 3
  union all select topic, kind, 'scheduled', count(*), null, min(greatest(available_at, created_at)), (array_agg(id order by available_at, id))[1]
    from waiting_events where status = 'scheduled' group by 1, 2
  union all select topic, kind, status, count(*), min(failed_at), null, case when status = 'failed' or kind = 'damage' then max(id) else min(id) end
    from ended_rows group by 1, 2, 3)
select (select coalesce(jsonb_object_agg(ended_as, true), '{}') || jsonb_build_object(
    'inLine', (select count(*) from unpublished_events) >= $1::int, 'waiting', (select count(*) from waiting_events) >= $1::int) from cut_kinds),
  ${ageSql('ready_at')}, ${ageSql('unpaused_at')},
  topic, kind, state, events, ${ageSql('since')}, case when due_at <= clock_timestamp() then ${ageSql('due_at')} end, example
from oldest_event left join counts on true`
  return (limit) => ({ text, values: [limit] })
}

function ageSql(time: string): string {
  return `case when ${time} is not null then greatest(0, (extract(epoch from clock_timestamp()) - extract(epoch from ${time})) * 1000)::float8 end`
}

const msOf = (value: unknown): number | null => (value === null || value === undefined ? null : Number(value))

export function readCounted(rows: readonly Row[]): CountedEvents {
  const [more, oldest, unpaused] = rows[0] ?? []
  return {
    more: { ...nothingCounted.more, ...(JSON.parse(more as string) as Partial<CountedEvents['more']>) },
    oldestMs: msOf(oldest),
    oldestUnpausedMs: msOf(unpaused),
    rows: rows.flatMap(([, , , topic, kind, state, count, age, due, example]) =>
      topic === null
        ? []
        : [
            {
              topic: topic as string,
              state: state as CountedState,
              ...(kind !== 'event' && { kind: kind as Exclude<RowKind, 'event'> }),
              count: Number(count),
              ageMs: msOf(age),
              dueMs: msOf(due),
              example: example as string,
            },
          ],
    ),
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
