import type { OutboxEvent } from '../../contract/event.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { originOfEventSql } from '../../postgres/schema/origin.sql.ts'

// The relay of an inbox gives each event three words in its field `origin`. They decide whether the event may have its turn.

interface EventArrival {
  /** It is empty if the event never waits for its past. */
  readonly origin: string
  /** The earliest time at which the broker can have delivered the event, in ms since 1970. A replay is never before the start. */
  readonly offeredAt: number
  /** Names the latest backfill of the event's topic if it had several topics, and is otherwise empty. It ends with `q` after a query. */
  readonly turn: string
}

/** Builds the words for event `e`. Its subquery reads `backfills` once in a statement. */
export function arrivalSql({ quotedSchema }: Names): string {
  const offeredAt = `case when e.came_by is null and e.requeues = 0 and e.offered_at is not null then e.offered_at else 'infinity' end`
  const turns = `(select jsonb_object_agg(topic, concat(extract(epoch from ran_at), case when is_from_query then 'q' end)) from ${quotedSchema}.backfills where follows is not null)`
  return `concat(${originOfEventSql}, ' ', date_part('epoch', ${offeredAt}) * 1000, ' ', ${turns} ->> e.topic)`
}

export function arrivalOf(event: OutboxEvent): EventArrival {
  const [origin = '', offeredAt, turn = ''] = event.origin?.split(' ') ?? []
  return { origin, offeredAt: Number(offeredAt), turn }
}
