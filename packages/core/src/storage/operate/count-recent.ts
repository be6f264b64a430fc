import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../names.ts'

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
  const events = names.table('events')
  const literal = String(recentRows)
  const since = `clock_timestamp() - $1::float8 * interval '1 millisecond'`
  const text = `with recent as materialized (select ${since} as began_at)
select
  (select count(*) from (select created_at from ${events} enqueued order by id desc limit ${literal}) capped where created_at >= (select began_at from recent)),
  (select case when count(*) = ${literal} then count(*) else count(*) - count(failed_at) end from (select failed_at from ${events} published where status = 'published' and published_at >= (select began_at from recent) order by published_at limit ${literal}) capped),
  (select count(*) from (select 1 from ${events} ended where status in ('failed', 'held') and failed_at >= (select began_at from recent) order by failed_at limit ${literal}) capped)`
  return (windowMs) => ({ text, values: [windowMs] })
}

export function readRecent(rows: readonly Row[]): readonly [enqueued: number, published: number, failed: number] {
  const [enqueued, published, failed] = rows[0] ?? []
  return [Number(enqueued), Number(published), Number(failed)]
}
