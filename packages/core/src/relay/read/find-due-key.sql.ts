import type { Row, Statement } from '../../contract/sql-client.ts'
import { type Names, statementName } from '../../postgres/schema/names.ts'
import { waitsSql } from './event-row.sql.ts'
import { opaqueSql } from './poll.sql.ts'
import { withFirstEventsSql } from './read-keys.sql.ts'

interface KeyRange {
  readonly from: string
  readonly to: string
  readonly keys: number
  /** Events with a higher id are ignored. Null stands for the last event that the table has now. */
  readonly lastId: string | null
}

interface DueKey {
  readonly lastId: string
  /** The statement covered the range up to this lane. */
  readonly readTo: string
  readonly due: { readonly lane: string; readonly hasOwner: boolean } | undefined
}

/**
 * Finds the first key in a range of lanes that a relay group could publish now: its first event is not held, paused or in a backoff,
 * and does not meet the condition `isLeftOutSql`.
 *
 * Parameters: $1 first lane, $2 last lane, $3 keys, $4 the last id or null, $5 topics or null, $6 relay group. Indexes: `lane`, and
 * one probe of the primary key. Locks: none.
 *
 * The first event is read a second time, because with total ordering the events of other groups may be in front of it.
 */
export function dueKeyStatement(
  names: Names,
  { group, topics }: { readonly group: string; readonly topics: readonly string[] | null },
  { from, to, keys, lastId }: KeyRange,
  isLeftOutSql = 'false',
): Statement {
  const events = names.table('events')
  const isOfTopics = (event: string): string =>
    opaqueSql(`(select $5::text[]) is null or ${event}.topic = any((select $5::text[])::text[])`)
  const text = `${withFirstEventsSql(names)},
last_event as materialized (select coalesce((select $4::bigint), (select id from ${events} last order by id desc limit 1), 0) id),
due_key as materialized (
  select min(keys.lane) lane from first_events keys cross join lateral (
    select * from ${events} head where head.status in ('pending', 'held') and (head.lane, head.id) >= (keys.lane, keys.id)
      and head.lane <= keys.lane and ${isOfTopics('head')} order by head.lane, head.id limit 1) e
  where (keys.ordering = 'total' or ${isOfTopics('keys')}) and e.id <= (select id from last_event)
    and coalesce(replace(${waitsSql(names, 'e')}, 'topic', 'Infinity')::float8, 0) <= 0 and not ${isLeftOutSql})
select (select id from last_event), coalesce((select lane from first_events where number = $3::int), $2::bigint), lane,
  (select owner is not null from ${names.table('slots')} where relay_group = $6 and slot = (lane >> 56) + 128)
from due_key`
  return { name: statementName('drain', text), text, values: [from, to, keys, lastId, topics, group] }
}

export function readDueKey([row = []]: readonly Row[]): DueKey {
  const [lastId, readTo, lane, hasOwner] = row
  return {
    lastId: lastId as string,
    readTo: readTo as string,
    due: typeof lane === 'string' ? { lane, hasOwner: hasOwner === 't' } : undefined,
  }
}
