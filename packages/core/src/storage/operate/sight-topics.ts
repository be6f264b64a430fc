import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../names.ts'
import { millisSql } from './event-facts.ts'
import { holdsSql } from './hold-lane.ts'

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
  const end = (name: string, order: string): string => `select * from (
    select id, lane, topic, ordering, available_at, ready_at from ${names.table('events')} ${name} where (status = 'pending') is true
    order by ${order} limit ${String(maxSighted)}) capped limit (select $1::int)`
  const text = `with pauses as materialized (${holdsSql(names)})
select jsonb_build_object('topic', topic, 'sinceMs', ${millisSql('min(ready_at)')}, 'example', min(id)::text)
from ((${end('oldest', 'xid, id')}) union all (${end('newest', 'xid desc, id desc')})) e
where available_at is null and (topic = any((select topics from pauses)::text[]) or lane = any((select lanes from pauses)::bigint[])
  or ordering = 'total' and (select topics from pauses) is not null) is not true
group by topic`
  return { text, values: [Math.min(rows, maxSighted)] }
}
