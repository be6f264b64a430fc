import type { Row, Statement } from '../../contract/sql-client.ts'
import { isSkippedSql } from '../../postgres/schema/events.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { isBlockedSql } from './blocked-keys.sql.ts'
import { holdsSql } from '../actions/pause.sql.ts'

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
  readonly count: number
  /** How long the oldest of them has been pending, held or failed, in ms. Null for scheduled events. */
  readonly ageMs: number | null
  /** How long a relay could have published the first of them, in ms. Null when none is due. */
  readonly dueMs: number | null
  /** The id of the first of them; of failed events the last. */
  readonly example: string
}

export interface CountedEvents {
  readonly rows: readonly CountedRow[]
  /** Which scans reached their limit: what they counted is at least that many. */
  readonly more: { readonly inLine: boolean; readonly waiting: boolean; readonly failed: boolean }
  /** How long the oldest pending event has been ready, in ms. Null when there is none. */
  readonly oldestMs: number | null
}

/**
 * Counts unpublished events by topic and state.
 *
 * Parameters: $1 rows to read in each state, at most 100,000. Indexes: `lane`, `waiting`, `failed`, each once and in its
 * order (`failed` backwards), and the first 1,000 entries of `arrival`. Locks: none.
 *
 * - The limit is on rows that are read, so the statement takes as long with ten million events as with ten thousand.
 * - Below the limit the age of the oldest event is exact. Above it, it is the oldest of the rows that were read and of the
 *   1,000 pending events with the lowest transaction ids.
 */
export function countEventsStatement(names: Names): (limit: number) => Statement {
  const events = names.table('events')
  const literal = String(maxCounted)
  const text = `with pauses as materialized (${holdsSql(names)}),
unpublished_events as materialized (
  select e.id, e.topic, e.status, e.available_at, e.ready_at, ${isBlockedSql('e')} blocked
  from (
    select * from (
      select lane, id, topic, status, available_at, ready_at from ${events} unpublished
      where status in ('pending', 'held') order by lane, id limit ${literal}) capped
    limit (select $1::int)) e),
waiting_events as materialized (
  select * from (
    select id, topic, status, available_at, created_at from ${events} waiting where available_at is not null order by available_at, id limit ${literal}) capped
  limit (select $1::int)),
ended_events as materialized (
  select * from (
    select id, topic, status, failed_at from ${events} ended where status in ('failed', 'held') order by failed_at desc limit ${literal}) capped
  limit (select $1::int)),
oldest_event as materialized (
  select min(ready_at) ready_at from (
    select ready_at from unpublished_events where status = 'pending'
    union all
    select ready_at from (
      select ready_at from (
        select ready_at from ${events} oldest where (status = 'pending') is true order by xid, id limit 1000) capped
      limit (select 1000)) earliest) pending),
counts as (
  select topic, case when available_at is not null then 'retrying' when blocked then 'blocked' else 'ready' end state, count(*) events,
    min(ready_at) since, min(case when available_at is not null or not blocked then greatest(available_at, ready_at) end) due_at, min(id) example
    from unpublished_events where status = 'pending' group by 1, 2
  union all select topic, 'scheduled', count(*), null, min(greatest(available_at, created_at)), (array_agg(id order by available_at, id))[1]
    from waiting_events where status = 'scheduled' group by 1
  union all select topic, status, count(*), min(failed_at), null, case when status = 'failed' then max(id) else min(id) end from ended_events group by 1, 2)
select (select count(*) from unpublished_events) >= $1::int, (select count(*) from waiting_events) >= $1::int, (select count(*) from ended_events) >= $1::int,
  (select ${ageSql('ready_at')} from oldest_event),
  counts.topic, counts.state, counts.events, ${ageSql('since')}, case when due_at <= clock_timestamp() then ${ageSql('due_at')} end, example
from (select 1) one_row left join counts on true`
  return (limit) => ({ text, values: [limit] })
}

function ageSql(time: string): string {
  return `case when ${time} is not null then greatest(0, (extract(epoch from clock_timestamp()) - extract(epoch from ${time})) * 1000)::float8 end`
}

const msOf = (value: unknown): number | null => (value === null || value === undefined ? null : Number(value))

export function readCounted(rows: readonly Row[]): CountedEvents {
  const [inLine, waiting, failed, oldest] = rows[0] ?? []
  return {
    more: { inLine: inLine === 't', waiting: waiting === 't', failed: failed === 't' },
    oldestMs: msOf(oldest),
    rows: rows.flatMap(([, , , , topic, state, count, age, due, example]) =>
      topic === null
        ? []
        : [
            {
              topic: topic as string,
              state: state as CountedState,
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
export function estimatePublishedStatement(
  names: Names,
  { isInbox = false }: { readonly isInbox?: boolean } = {},
): Statement {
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
