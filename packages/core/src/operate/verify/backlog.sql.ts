import type { Statement } from '../../contract/sql-client.ts'
import { isCopySql } from '../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { isEventSql, scanSql } from '../../postgres/schema/rows.sql.ts'
import { sentRows } from './deliveries.sql.ts'

export interface LatestArrivals {
  /** Whether the broker has delivered an event that was created after the given time. */
  readonly hasLater: boolean
  /** The event ids of the oldest events that have only just arrived, although they were created before that time. */
  readonly earlierIds: readonly string[]
}

/**
 * Reads what the broker has delivered last. The copies of a repair and requeued events do not show how far the consumer has read.
 *
 * Parameters: $1 the time of creation that divides the events, $2 since when an arrival counts as recent, both in seconds.
 * Index: primary key, the last 10,000 entries. Locks: none.
 */
export function latestArrivalsStatement(names: Names, untilMs: number, recentMs: number): Statement {
  const columns = 'event_id, topic, created_at, ready_at, requeues, came_by'
  const text = `with arrived as (select * from (${scanSql(names, 'all', { columns, direction: 'desc', most: 10_000 })}) e
  where ${isEventSql} and requeues = 0 and not ${isCopySql})
select jsonb_build_object('hasLater', exists (select from arrived where created_at > to_timestamp($1::float8)),
  'earlierIds', array(select event_id from arrived where created_at <= to_timestamp($1::float8) and ready_at > to_timestamp($2::float8)
    order by created_at limit ${sentRows}))`
  return { text, values: [untilMs / 1000, recentMs / 1000] }
}
