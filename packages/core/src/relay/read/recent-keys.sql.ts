import type { Statement } from '../../contract/sql-client.ts'
import { type Names, statementName } from '../../postgres/schema/names.ts'
import { waitsSql } from './event-row.sql.ts'
import { inSlotsSql, opaqueSql, slotBits, usualScanRows } from './poll.sql.ts'
import { otherServerSql } from './server-name.sql.ts'

/** The ids to look at, each range without its first id, and the id behind which a head counts as recent. */
export interface RecentIds {
  readonly ranges: readonly (readonly [after: bigint, last: bigint])[]
  readonly headsAfter: bigint
}

/**
 * Lists the keys that have a pending event in some ranges of ids, if their head is recent and does not wait. The rows have the columns
 * of `readFirstEvents`, with the id of the key's newest event in those ranges.
 *
 * Parameters: $1 slots as bits, $2 topics or null, $3 and $4 the ranges, $5 `headsAfter`, $6 the expected server. Indexes: the primary
 * key, and one probe of `lane` for each key. Locks: none.
 *
 * A key with an older head is left to the polls. Otherwise all keys of an ordinary backlog would be read separately, which costs half
 * as many buffers again.
 */
export function recentKeysStatement(
  names: Names,
): (slots: readonly number[], topics: readonly string[] | null, ids: RecentIds, server?: string) => Statement {
  const events = names.table('events')
  const isOurs = `recent.status = 'pending' and ${inSlotsSql("(select decode($1, 'hex'))", 'recent')}
        and ((select $2::text[]) is null or recent.topic = any((select $2::text[])::text[]))`
  const text = `select keys.lane::text, keys.id::text, null::text, 'false' from (
  select e.lane, max(e.id) id from unnest((select $3::bigint[]), (select $4::bigint[])) ranges(after, last) cross join lateral (
    select * from (
      select lane, id from ${events} recent where (recent.id, 0) > (ranges.after, 0) and recent.id <= ranges.last and ${opaqueSql(isOurs)}
      order by recent.id limit ${String(usualScanRows)}) capped limit (select ${String(usualScanRows)})) e
  group by e.lane) keys
cross join lateral (
  select * from ${events} first_of_key where first_of_key.status in ('pending', 'held')
    and (first_of_key.lane, first_of_key.id) >= (keys.lane, 0) and first_of_key.lane <= keys.lane
  order by first_of_key.lane, first_of_key.id limit 1) head
where head.id > (select $5::bigint) and ${waitsSql(names, 'head')} is null
${otherServerSql(names, '$6', 4)}`
  const name = statementName('recent', text)
  return (slots, topics, { ranges, headsAfter }, server) => ({
    name,
    text,
    values: [
      slotBits(slots),
      topics,
      ranges.map(([after]) => String(after)),
      ranges.map(([, last]) => String(last)),
      String(headsAfter),
      server ?? null,
    ],
  })
}
