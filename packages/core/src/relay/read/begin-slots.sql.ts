import type { Row, Statement } from '../../contract/sql-client.ts'
import { type Names, statementName } from '../../postgres/schema/names.ts'
import { inSlotsSql, slotBits } from './poll.sql.ts'
import { serverSql } from './server-name.sql.ts'

/** Most pending events that one statement reads. A literal in the text, so that it caps the planner's estimate. */
const maxRows = 50_000

/** Pending and held events at a similar distance from the end of the table. */
export interface PendingRange {
  readonly first: string
  readonly events: number
  readonly slots: readonly number[]
}

/** A part of what is pending in slots that a relay has just taken. */
export interface SlotsBegin {
  readonly snapshot: string
  readonly server: string
  /** The id of the last event of the table. */
  readonly lastId: string
  readonly ranges: readonly PendingRange[]
  /** There are more held events than one statement reads, so any slot may have some. */
  readonly hasMoreHeld: boolean
  /** The transaction and the id behind which the next part begins; null in the last part. */
  readonly next: readonly [string, string] | null
}

/**
 * Reads where in the table the pending events of slots are, one part at a time. The last part includes the held events, because
 * an event can become held before the part that would have found it.
 *
 * Parameters: $1 slots as bits, $2 topics or null, $3 rows (at most 50,000), $4 and $5 `next` of the part before, or null.
 * Indexes: `arrival` and `held`, which have no published events. Locks: none.
 *
 * - The orders, and limits that the planner can't see, make it prefer the index that is in order.
 * - With misleading statistics the planner may search for held events among all pending ones.
 * - For `max(id)` PostgreSQL 14 read the whole primary key, with the statistics of an empty table.
 */
export function beginSlotsStatement(
  names: Names,
): (slots: readonly number[], topics: readonly string[] | null, rows: number, after?: SlotsBegin['next']) => Statement {
  const events = names.table('events')
  const limit = `limit ${String(maxRows)}) capped limit (select $3::int)`
  const text = `with part as materialized (select * from (
  select xid, id, lane, topic from ${events} pending where (status = 'pending') is true
    and (xid, id) > ((select coalesce($4::text, '0')::xid8), (select coalesce($5::bigint, 0))) order by xid, id ${limit}),
held_events as materialized (select * from (
  select xid, id, lane, topic from ${events} held where status = 'held' and (select count(*) < $3::int from part) order by failed_at ${limit}),
last_event as materialized (select coalesce((select id from ${events} last order by id desc limit 1), 0) id),
of_slots as (
  select ln(((select id from last_event) - id)::float8 + 1)::int distance, (lane >> 56) + 128 slot, min(id) first_id, count(*) events
  from (select * from part union all select * from held_events) e
  where ${inSlotsSql("(select decode($1, 'hex'))")} and ((select $2::text[]) is null or e.topic = any((select $2::text[])::text[]))
  group by 1, 2)
select jsonb_build_object('snapshot', pg_current_snapshot()::text, 'server', ${serverSql(names)}, 'lastId', (select id::text from last_event),
  'ranges', array(select jsonb_build_object('first', min(first_id)::text, 'events', sum(events), 'slots', array_agg(slot)) from of_slots group by distance),
  'hasMoreHeld', (select count(*) >= $3::int from held_events),
  'next', (select array[xid::text, id::text] from (select xid, id from part offset (select $3::int - 1)) last_of_part))`
  const name = statementName('begin', text)
  return (slots, topics, rows, after) => ({
    name,
    text,
    values: [slotBits(slots), topics, Math.min(rows, maxRows), ...(after ?? [null, null])],
  })
}

export function readSlotsBegin([row]: readonly Row[]): SlotsBegin {
  return JSON.parse(row?.[0] as string) as SlotsBegin
}
