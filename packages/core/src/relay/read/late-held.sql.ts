import type { Statement } from '../../contract/sql-client.ts'
import { type Names, statementName } from '../../postgres/schema/names.ts'
import { inSlotsSql, type PolledSlots, slotBits, usualScanRows } from './poll.sql.ts'

/**
 * Lists the held rows that have committed behind the position of their slots, with the columns of `readFirstEvents`. A poll cannot find
 * them, because the index `arrival` has only pending rows.
 *
 * Parameters: a list for each property of the ranges that were read: $1 slots as bits, $2 the first id, $3 the id behind the last,
 * $4 the snapshot. Index: `held`, or with misleading statistics another index that has held rows. Locks: none.
 *
 * It looks only at the 10,000 newest held rows, because it follows every change, and a requeue of a million events makes many.
 */
export function lateHeldStatement(names: Names, groups: readonly PolledSlots[]): Statement {
  const text = `select e.lane::text, e.id::text, null::text, 'true'
from (select id, lane, xid from ${names.table('events')} where status = 'held' order by failed_at desc limit ${String(usualScanRows)}) e
join unnest($1::text[], $2::bigint[], $3::bigint[], $4::text[]::pg_snapshot[]) ranges(slots, first, below, seen)
  on e.id >= first and e.id < below and not pg_visible_in_snapshot(e.xid, seen) and ${inSlotsSql("decode(slots, 'hex')")}`
  const ranges = groups.flatMap(({ slots, late }) => late.map((range) => ({ ...range, slots: slotBits(slots) })))
  const values = (['slots', 'first', 'below', 'seen'] as const).map((name) => ranges.map((range) => range[name]))
  return { name: statementName('held', text), text, values }
}
