import type { Statement } from '../../contract/sql-client.ts'
import { criteriaCount, criteriaValues, type EventCriteria, filterSql } from './event-filter.ts'
import { eventFactsSql } from './event-facts.ts'
import type { Names } from '../names.ts'
import { isSkippedSql } from '../skipped.ts'

/** Rows that one page reads, however few of them match the filter. */
const scannedRows = 10_000

/** Whether a filter selects pending or held events of one key. */
function isOpenKey({ statuses, topic, key }: EventCriteria): boolean {
  return topic !== null && key !== null && statuses.every((status) => status === 'pending' || status === 'held')
}

/**
 * Reads a page of events, the newest first.
 *
 * Parameters: $1 to $14 the filter, $15 the id before which the page begins or null, $16 events at most. Index: primary key,
 * backwards, at most 10,000 entries; for pending and held events of one key `lane`, and for skipped ones `skipped`, so that they are found
 * however old they are.
 * Locks: none.
 *
 * The answer has one row for each event. In the last row the first column is null, and the second is the id before which the
 * next page begins, or null at the end of the table.
 */
export function listEventsStatement(
  names: Names,
): (criteria: EventCriteria, before: string | null, limit: number) => Statement {
  const [before, limit] = [`$${String(criteriaCount + 1)}`, `$${String(criteriaCount + 2)}`]
  const lane = 'hashtextextended($2::text || chr(31) || $3::text, 0)'
  const newest = `(${before}::bigint is null or e.id < ${before}::bigint) order by e.id desc`
  const ofKey = `e.status in ('pending', 'held') and (e.lane, e.id) < (${lane}, coalesce(${before}::bigint, 9223372036854775807)) and e.lane >= ${lane}
        order by e.lane desc, e.id desc`
  const textOf = (where: string): string => `with scanned_events as materialized (
  select * from (
    select * from (
      select * from ${names.table('events')} e where ${where} limit ${String(scannedRows)}) capped
    limit (select 2147483647)) e),
listed_events as materialized (select * from scanned_events e where ${filterSql(names)} order by e.id desc limit ${limit}::int)
(select ${eventFactsSql}::text, null from listed_events e order by e.id desc)
union all
select null, case when (select count(*) from listed_events) >= ${limit}::int then (select min(id) from listed_events)
  when (select count(*) from scanned_events) >= ${String(scannedRows)} then (select min(id) from scanned_events) end`
  return (criteria, from, count) => ({
    text: textOf(
      isOpenKey(criteria) ? ofKey : criteria.only.includes('skipped') ? `${isSkippedSql} and ${newest}` : newest,
    ),
    values: [...criteriaValues(criteria), from, count],
  })
}
