import { wireNames } from '../../contract/event.ts'
import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { isEventSql } from '../../postgres/schema/rows.sql.ts'
import { microsSql } from '../inspect/record.sql.ts'

export const storedRows = 5000

/**
 * Lists the events of an inbox from the id $1 downwards: row id, topic, type, time of creation, and event id in the outbox.
 *
 * Index: primary key, backwards. Locks: none. The event id is null for a row that is not an event.
 */
export function storedEventsStatement(names: Names, top: string): Statement {
  const firstId = `substring(headers ->> '${wireNames.eventId}' from '^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$')`
  const text = `select id, topic, type, ${microsSql('created_at')}, case when ${isEventSql} then coalesce(${firstId}::uuid, event_id) end
from ${names.table('events')} where id <= $1::bigint order by id desc limit ${storedRows}`
  return { text, values: [top] }
}

/**
 * Counts the events that an outbox does not have, without those that a purge may have deleted since the comparison began.
 *
 * Parameters: $1 event ids, $2 their times of creation. Indexes: the one on `event_id`, and the first entry of `published`. Locks: none.
 */
export function countAbsentStatement(names: Names, eventIds: readonly unknown[], times: readonly unknown[]): Statement {
  const events = names.table('events')
  const text = `select count(*) from unnest($1::uuid[], $2::bigint[]) given(event_id, created_at)
where given.created_at >= (select ${microsSql('min(published_at)')} from ${events} where status = 'published')
  and not exists (select from ${events} e where e.event_id = given.event_id offset 0)`
  return { text, values: [eventIds, times] }
}
