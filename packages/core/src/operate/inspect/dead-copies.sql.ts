import type { Statement } from '../../contract/sql-client.ts'
import { backfillHeader } from '../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { rowSets } from '../../postgres/schema/rows.sql.ts'
import type { EventFacts } from './event-facts.sql.ts'

/** The copy of a backfill that is held or has failed. */
export type DeadCopy = Pick<EventFacts, 'id' | 'eventId' | 'topic' | 'status'>

/** Lists the copies among the newest $1 dead letters of an inbox, in the order of their ids. Index: `failed`. Locks: none. */
export function deadCopiesStatement(names: Names, limit: number): Statement {
  const text = `select jsonb_build_object('id', id::text, 'eventId', event_id, 'topic', topic, 'status', status) from (
  select id, event_id, topic, status, headers from ${names.table('events')} where ${rowSets.ended.where} order by failed_at desc limit $1::int) e
where headers -> '${backfillHeader}' is not null order by e.id`
  return { text, values: [limit] }
}
