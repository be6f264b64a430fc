import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { isSkippedSql, scanSql } from '../../postgres/schema/rows.sql.ts'
import type { Count } from './counts.ts'

/** Most rows that are read. A literal in the text, so that it caps the planner's estimate. */
const historyRows = 10_000

/** The events that were published in a period. Times are ms since 1970, by the clock of the database. */
export interface History {
  /** Where the period begins: later than asked for, if it has more than 10,000 events. */
  readonly fromMs: number
  readonly toMs: number
  /** One for each topic and each 10 s in which it had published events, the earliest first. */
  readonly steps: readonly HistoryStep[]
}

export interface HistoryStep {
  /** Its beginning, a multiple of 10,000. */
  readonly atMs: number
  readonly topic: string
  /** Without those that an inbox skipped. */
  readonly published: number
  /** The longest time for which one of its events was pending, in ms. */
  readonly longestWaitMs: number
  /** When the first of its events became pending. */
  readonly firstReadyAtMs: number
}

/**
 * Counts published events by topic in steps of 10 s, from the end of a period backwards.
 *
 * Parameters: $1 its beginning and $2 its end, in ms since 1970. Index: `published`, at most 10,000 entries. Locks: none.
 */
export function countHistoryStatement(names: Names, fromMs: number, toMs: number): Statement {
  const ms = (time: string): string => `date_part('epoch', ${time}) * 1000`
  const published = scanSql(names, 'published', {
    as: 'e',
    columns: `topic, published_at, greatest(ready_at, 'epoch') ready_at, ${isSkippedSql} is_skipped`,
    and: 'published_at >= (select to_timestamp($1::float8 / 1000)) and published_at < (select to_timestamp($2::float8 / 1000))',
    direction: 'desc',
    most: historyRows,
  })
  const text = `with published_events as materialized (${published}),
steps as materialized (
  select date_bin('10 s', published_at, 'epoch') began_at, topic, count(*) events, count(*) filter (where is_skipped) skipped, max(published_at - least(ready_at, published_at)) longest_wait,
    min(least(ready_at, published_at)) first_ready_at, min(published_at) first_published_at from published_events group by 1, 2)
select jsonb_build_object('toMs', $2::float8,
  'fromMs', case when sum(events) >= ${String(historyRows)} then ${ms('min(first_published_at)')} else $1::float8 end,
  'steps', coalesce(jsonb_agg(jsonb_build_object('atMs', ${ms('began_at')}, 'topic', topic, 'published', events - skipped, 'longestWaitMs', ${ms('longest_wait')},
    'firstReadyAtMs', ${ms('first_ready_at')}) order by began_at), '[]')) from steps`
  return { text, values: [fromMs, toMs] }
}

/** Most rows of each kind that are read. A literal in the text, so that it caps the planner's estimate. */
export const recentRows = 20_000

/**
 * Counts events that were enqueued, published and failed in a window until now.
 *
 * Parameters: $1 length of the window in ms. Indexes: primary key, backwards; `published` and `failed`, in their orders; at
 * most 20,000 rows of each. Locks: none. A count of 20,000 means at least that many. A lower one
 * leaves out the events that an inbox skipped.
 */
export function countRecentStatement(names: Names): (windowMs: number) => Statement {
  const [most, since] = [recentRows, '(select began_at from recent)']
  const text = `with recent as materialized (select clock_timestamp() - $1::float8 * interval '1 millisecond' as began_at)
select
  (select count(*) from (${scanSql(names, 'all', { as: 'enqueued', columns: 'created_at', direction: 'desc', most })}) e where created_at >= ${since}),
  published, scanned,
  (select count(*) from (${scanSql(names, 'ended', { columns: '1', and: `failed_at >= ${since}`, most })}) e)
from (select count(*) filter (where not ${isSkippedSql}) published, count(*) scanned
  from (${scanSql(names, 'published', { columns: 'status, failed_at', and: `published_at >= ${since}`, most })}) e) latest`
  return (windowMs) => ({ text, values: [windowMs] })
}

/** Skipped events fill the scan of the published events too, so that count can be a minimum although it is small. */
export function readRecent(rows: readonly Row[]): Record<'enqueued' | 'published' | 'failed', Count> {
  const [enqueued, published, scanned, failed] = rows[0] ?? []
  const count = (found: unknown, read = found): Count => ({ count: Number(found), more: Number(read) >= recentRows })
  return { enqueued: count(enqueued), published: count(published, scanned), failed: count(failed) }
}
