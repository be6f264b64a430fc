import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { readArray } from '../../postgres/schema/read-array.ts'
import { rowSets, scanSql } from '../../postgres/schema/rows.sql.ts'
import { criteriaCount, criteriaValues, type EventCriteria, filteredColumns, filterSql } from '../filter.sql.ts'

/**
 * A way to walk through the events of a state, by the index of that state.
 *
 * `undated` are failed events without a time of failure. Only plain SQL can create them.
 */
export type CollectPath = 'failed' | 'undated' | 'in-line' | 'waiting' | 'published'

/** Where a walk continues: the values that the index is ordered by, as text. */
export type CollectCursor = readonly [string | null, string | null]

export interface Collected {
  /** Rows that were read. */
  readonly scanned: number
  /** Those that match the filter. */
  readonly ids: readonly string[]
  readonly cursor: CollectCursor
}

/** Rows that one statement reads, however few of them match the filter. */
export const collectedRows = 10_000

interface Walk {
  readonly where: string
  readonly order: string
  readonly limit: string
  /** Columns of the last row that become the cursor. */
  readonly cursor: readonly [string, string]
}

// A settle gives many rows the same time. They stay together, so that the time alone is a cursor.
const withTies = `fetch first ${String(collectedRows)} rows with ties`

const walks: Readonly<Record<CollectPath, Walk>> = {
  failed: {
    where: `${rowSets.ended.where} and e.failed_at > coalesce($15::timestamptz, '-infinity') and $16::bigint is null
      and e.failed_at >= coalesce($8::timestamptz, '-infinity') and e.failed_at < coalesce($9::timestamptz, 'infinity')`,
    order: 'e.failed_at',
    limit: withTies,
    cursor: ['failed_at', 'null'],
  },
  undated: {
    where: `${rowSets.ended.where} and e.failed_at is null and $15::timestamptz is null and $16::bigint is null`,
    order: 'e.failed_at',
    limit: withTies,
    cursor: ['null', 'null'],
  },
  'in-line': {
    where: `${rowSets.unpublished.where} and (e.lane, e.id) > (coalesce($15::bigint, $4::bigint, '-9223372036854775808'::bigint), coalesce($16::bigint, -1)) and e.lane <= coalesce($4::bigint, 9223372036854775807)`,
    order: 'e.lane, e.id',
    limit: `limit ${String(collectedRows)}`,
    cursor: ['lane', 'id'],
  },
  waiting: {
    where: `${rowSets.waiting.where} and (e.available_at, e.id) > (coalesce($15::timestamptz, '-infinity'), coalesce($16::bigint, -1))`,
    order: 'e.available_at, e.id',
    limit: `limit ${String(collectedRows)}`,
    cursor: ['available_at', 'id'],
  },
  published: {
    where: `${rowSets.published.where} and e.published_at > coalesce($15::timestamptz, '-infinity') and $16::bigint is null
      and e.published_at >= coalesce($12::timestamptz, '-infinity') and e.published_at < coalesce($13::timestamptz, 'infinity')`,
    order: 'e.published_at',
    limit: withTies,
    cursor: ['published_at', 'null'],
  },
}

/**
 * Reads one page of a state's events and returns the ids of those that match the filter.
 *
 * Parameters: $1 to $14 the filter, $15 and $16 where the previous page ended. Indexes: `failed`, `lane`, `waiting` or
 * `published`, in their own order. Locks: none.
 *
 * - The limit is on rows that are read. So every statement is short, however few rows match.
 * - Ids are collected before any event is changed, because requeued events must be published in id order, and the indexes of
 *   failed and published events are ordered by time. Also, an event that fails again is not collected twice.
 * - The planner cannot see the value of the outer limit. So it prefers the index that is in order, as in a poll.
 */
export function collectStatement(
  names: Names,
  path: CollectPath,
): (criteria: EventCriteria, cursor: CollectCursor) => Statement {
  const { where, order, limit, cursor } = walks[path]
  const [first, second] = cursor.map((column) => (column === 'null' ? 'null' : `last_event.${column}::text`))
  const text = `with scanned_events as materialized (
  select e.*, row_number() over () position, ${filterSql(names)} matches from (
    select * from (select ${filteredColumns} from ${names.table('events')} e where ${where} order by ${order} ${limit}) capped
    limit (select 2147483647)) e)
select (select count(*) from scanned_events), (select array_agg(id) from scanned_events where matches), ${first ?? ''}, ${second ?? ''}
from (select 1) one_row left join (select * from scanned_events order by position desc limit 1) last_event on true`
  return (criteria, [after, afterId]) => ({ text, values: [...criteriaValues(criteria), after, afterId] })
}

/**
 * Returns the given events that match the filter.
 *
 * Parameters: $1 to $14 the filter, $15 ids or event ids. Index: primary key, or the one on `event_id`. Locks: none.
 */
export function collectGivenStatement(
  names: Names,
  column: 'id' | 'event_id',
): (criteria: EventCriteria, given: readonly string[]) => Statement {
  const type = column === 'id' ? 'bigint' : 'uuid'
  const text = `select count(*), array_agg(e.id), null, null from ${names.table('events')} e
where e.${column} = any(array(select unnest($${String(criteriaCount + 1)}::${type}[]))) and ${filterSql(names)}`
  return (criteria, given) => ({ text, values: [...criteriaValues(criteria), given] })
}

export function readCollected(rows: readonly Row[]): Collected {
  const [scanned, ids, first, second] = rows[0] ?? []
  return { scanned: Number(scanned), ids: readArray(ids), cursor: [first as string | null, second as string | null] }
}

/**
 * Returns those of the given ids that no event has.
 *
 * Parameters: $1 ids or event ids, at most 10,000. Index: primary key, or the one on `event_id`. Locks: none.
 */
export function absentEventsStatement(names: Names, column: 'id' | 'event_id', given: readonly string[]): Statement {
  const ids = `select unnest($1::${column === 'id' ? 'bigint' : 'uuid'}[])`
  const text = `select array_agg(id order by id) from (
  ${ids} except select ${column} from ${names.table('events')} where ${column} = any(array(${ids}))) absent (id)`
  return { text, values: [given] }
}

export function readAbsentEvents(rows: readonly Row[]): readonly string[] {
  return readArray(rows[0]?.[0])
}

/** Counts the unreadable messages of an inbox. No parameters. Index: `unreadable`, at most 10,000 entries. Locks: none. */
export function countUnreadableStatement(names: Names): Statement {
  return {
    text: `select count(*) from (${scanSql(names, 'unreadable', { columns: '1', most: 10_000 })}) messages`,
    values: [],
  }
}

export function readUnreadable(rows: readonly Row[]): { readonly unreadable?: number } {
  const unreadable = Number(rows[0]?.[0])
  return unreadable === 0 ? {} : { unreadable }
}

/** Rows that one statement reads. */
export const overtakenRows = 50_000

/** Events and their lanes, in the same order. */
export interface LanesOfEvents {
  readonly ids: readonly string[]
  readonly lanes: readonly string[]
}

/** Parameters: $1 at most 50,000 ids. Index: primary key. Locks: none. */
export function lanesOfEventsStatement(names: Names): (ids: readonly string[]) => Statement {
  const text = `select array_agg(id order by id), array_agg(lane order by id)
from ${names.table('events')} where id = any(array(select unnest($1::bigint[])))`
  return (ids) => ({ text, values: [ids] })
}

export function readLanesOfEvents([row]: readonly Row[]): LanesOfEvents {
  return { ids: readArray(row?.[0]), lanes: readArray(row?.[1]) }
}

/**
 * Finds lanes in which an event behind the selected one is published.
 *
 * Parameters: $1 last id that was read, $2 lanes, $3 the first selected event of each lane. Index: primary key, 50,000 rows in its
 * order, because no index has published events by lane. Locks: none. The lists are grouped with the rows and not joined, as in
 * `countLaterPublishedStatement`.
 */
export function overtakenLanesStatement(names: Names): (after: string, first: LanesOfEvents) => Statement {
  const text = `with scanned_events as materialized (
  select id, lane, status from ${names.table('events')} where id > $1::bigint order by id limit ${String(overtakenRows)})
select (select max(id) from scanned_events), (select array_agg(lane) from (
  select lane from (
    select lane, id, true published from scanned_events where status = 'published'
    union all select lane, id, false from unnest($2::bigint[], $3::bigint[]) selected (lane, id)) listed
  group by lane having max(id) filter (where published) > min(id) filter (where not published)) overtaken)`
  return (after, { lanes, ids }) => ({ text, values: [after, lanes, ids] })
}

export function readOvertakenLanes([row]: readonly Row[]): {
  /** Undefined when there was no row left. */
  readonly last: string | undefined
  readonly lanes: readonly string[]
} {
  const [last, lanes] = row ?? []
  return { last: typeof last === 'string' ? last : undefined, lanes: readArray(lanes) }
}
