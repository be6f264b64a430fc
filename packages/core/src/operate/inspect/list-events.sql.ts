import type { Statement } from '../../contract/sql-client.ts'
import { isUuid } from '../../kit/uuid.ts'
import { isSkippedSql } from '../../postgres/schema/events.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { isBlockedSql } from './blocked-keys.sql.ts'
import type { CountedState } from './count-events.sql.ts'
import { eventFactsSql } from './event-facts.sql.ts'
import { criteriaCount, criteriaValues, type EventCriteria, filterSql } from '../filter.sql.ts'
import { holdsSql } from '../actions/pause.sql.ts'

/** Rows that one page reads, however few of them match the filter. */
const rowsOfAPage = 10_000

/** Whether a filter selects pending or held events of one key. */
export function isOpenKey({ statuses, topic, key }: EventCriteria): boolean {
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
      select * from ${names.table('events')} e where ${where} limit ${String(rowsOfAPage)}) capped
    limit (select 2147483647)) e),
listed_events as materialized (select * from scanned_events e where ${filterSql(names)} order by e.id desc limit ${limit}::int)
(select ${eventFactsSql}::text, null from listed_events e order by e.id desc)
union all
select null, case when (select count(*) from listed_events) >= ${limit}::int then (select min(id) from listed_events)
  when (select count(*) from scanned_events) >= ${String(rowsOfAPage)} then (select min(id) from scanned_events) end`
  return (criteria, from, count) => ({
    text: textOf(
      isOpenKey(criteria) ? ofKey : criteria.only.includes('skipped') ? `${isSkippedSql} and ${newest}` : newest,
    ),
    values: [...criteriaValues(criteria), from, count],
  })
}

/** Ids that one statement of a scan covers. With large payloads on a cold disk, more could reach the statement timeout. */
const idsOfARange = 50_000

/**
 * Reads the matching events of one range of ids, the newest first. The range begins at a row, so gaps in the ids cost nothing.
 *
 * Parameters as for a page. Index: primary key, at most 50,000 entries. It reads them forwards, because a disk reads ahead only in
 * that direction. Locks: none.
 *
 * The last row of the answer has null, the id before which the scan continues or null at the end, the highest id of the range, and
 * the lowest of the table.
 */
export function scanEventsStatement(
  names: Names,
): (criteria: EventCriteria, before: string | null, limit: number) => Statement {
  const [before, limit] = [`$${String(criteriaCount + 1)}`, `$${String(criteriaCount + 2)}`]
  const events = names.table('events')
  const text = `with bounds as materialized (
  select top, top - ${String(idsOfARange - 1)} bottom, (select min(id) from ${events}) oldest
  from (select max(id) top from ${events} where id < coalesce(${before}::bigint, 9223372036854775807)) newest),
matches as materialized (
  select e.id from ${events} e where e.id between (select bottom from bounds) and (select top from bounds) and ${filterSql(names)}),
listed_events as materialized (
  select e.id, ${eventFactsSql}::text facts from ${events} e where e.id = any(array(select id from matches order by id desc limit ${limit}::int)))
(select facts, null, null::text, null::text from listed_events order by id desc)
union all
select null, case when next > oldest then next::text end, top::text, oldest::text from bounds,
  lateral (select case when count(*) >= ${limit}::int then min(id) end last from listed_events) listed,
  lateral (select coalesce(last, bottom) next) continued`
  return (criteria, from, count) => ({ text, values: [...criteriaValues(criteria), from, count] })
}

/** Rows that are read of each index. */
export const scannedRows = 2000

/** Pending and held events whose topics are read. They are anywhere in the table, so each costs a page. */
export const sampledRows = 500

/** Topics in which the key is looked up. */
const maxTopics = 100

/**
 * Finds events by what a person knows of them: the id, the event id, the key, the topic, the type, or words of the last error. The newest
 * first.
 *
 * Parameters: $1 the text, $2 the text as an id or null, $3 as an event id or null, $4 events at most. Indexes: primary key,
 * `failed` and `retried`, the latest 2,000 rows of each; `lane`, the first 500 rows and 100 events of the key in each of 100
 * topics. Locks: none.
 *
 * - No index has keys. But pending and held events are found by their lane, which is a hash of topic and key.
 * - `union` would sort by id. Without statistics the server then walked the primary key to find an event id, for more than 5 s.
 * - Lanes are hashes, so the first rows in their order are a random sample of the topics.
 */
export function findEventsStatement(names: Names): (text: string, limit: number) => Statement {
  const events = names.table('events')
  const some = (name: string, where: string, order: string, rows = scannedRows): string =>
    `select * from (select id, topic, key, type, last_error from ${events} ${name} where ${where} order by ${order} limit ${String(rows)}) capped limit (select 2147483647)`
  const lane = `hashtextextended(topics.topic || chr(31) || $1::text, 0)`
  const sql = `with scanned_events as materialized (
  (${some('newest', 'true', 'id desc')})
  union all (${some('ended', "status in ('failed', 'held')", 'failed_at desc')})
  union all (${some('retried', "status = 'pending' and available_at is not null", 'available_at desc, id desc')})
  union all (${some('unpublished', "status in ('pending', 'held')", 'lane, id', sampledRows)})),
topics as materialized (select distinct topic from scanned_events limit ${String(maxTopics)}),
found_events as materialized (
  select id from scanned_events where key = $1::text or topic = $1::text or type = $1::text or strpos(last_error, $1::text) > 0
  union all select $2::bigint
  union all select id from ${events} named where event_id = $3::uuid
  union all select of_key.id from topics cross join lateral (
    select id, key, topic from ${events} waiting where status in ('pending', 'held') and (lane, id) >= (${lane}, 0) and lane <= ${lane}
    order by lane, id limit 100) of_key where of_key.key = $1::text and of_key.topic = topics.topic)
select ${eventFactsSql} from ${events} e where e.id = any(array(select distinct id from found_events where id is not null order by id desc limit $4::int)) order by e.id desc`
  return (text, limit) => ({
    text: sql,
    values: [text, /^\d{1,18}$/.test(text) ? text : null, isUuid(text) ? text : null, limit],
  })
}

/** Rows that are read. They are anywhere in the table, so each costs a page. */
export const searchedInState = 2000

/** A state as the counts name it. `pending` is ready, retrying and blocked together. */
export type ListedState = CountedState | 'pending'

export interface StateCriteria {
  readonly state: ListedState
  readonly topic: string | null
  readonly key: string | null
  readonly type: string | null
  readonly cause: string | null
}

const unpublished = "status in ('pending', 'held') order by lane, id"

/** For each state: the scan of an index that has its events, which of the rows are in it, and the order of its list. */
const ways: Readonly<Record<ListedState, { readonly scan: string; readonly is: string; readonly order: string }>> = {
  pending: { scan: unpublished, is: "status = 'pending'", order: 'id' },
  ready: { scan: unpublished, is: 'not blocked', order: 'id' },
  blocked: { scan: unpublished, is: "blocked and status = 'pending' and available_at is null", order: 'id' },
  retrying: {
    scan: "status = 'pending' and available_at is not null order by available_at, id",
    is: 'true',
    order: 'id',
  },
  scheduled: {
    scan: 'available_at is not null order by available_at, id',
    is: "status = 'scheduled'",
    order: 'available_at, id',
  },
  held: { scan: "status = 'held' order by failed_at desc", is: 'true', order: 'failed_at desc, id desc' },
  failed: {
    scan: "status in ('failed', 'held') order by failed_at desc",
    is: "status = 'failed'",
    order: 'failed_at desc, id desc',
  },
}

/**
 * Lists unpublished events in one state, however old they are.
 *
 * Parameters: $1 topic, $2 key, $3 type, $4 text of the last error, each or null; $5 events to skip, $6 events at most.
 * Index: `lane`, `retried`, `waiting`, `held` or `failed`, at most 2,000 entries in the order in which the counts read
 * them. With topic and key, `lane` is read from that key on. Locks: none.
 */
export function listInStateStatement(names: Names, criteria: StateCriteria, skip: number, limit: number): Statement {
  const { state, topic, key, type, cause } = criteria
  const { scan, is, order } = ways[state]
  const events = names.table('events')
  const isOfLanes = scan === unpublished
  const lane = 'hashtextextended($1::text || chr(31) || $2::text, 0)'
  const ofKey =
    isOfLanes && topic !== null && key !== null
      ? `lane >= (select case when ordering = 'key' then ${lane} else '-9223372036854775808'::bigint end from ${names.table('settings')}) and `
      : ''
  const text = `with pauses as materialized (${holdsSql(names)}),
scanned_events as materialized (
  select e.*${isOfLanes ? `, ${isBlockedSql('e')} blocked` : ''} from (select * from (
    select id, lane, status, topic, key, type, last_error, available_at, failed_at from ${events} scanned
    where ${ofKey}${scan} limit ${String(searchedInState)}) capped limit (select 2147483647)) e),
matching_events as materialized (
  select id, row_number() over (order by ${order}) place from scanned_events
  where ${is} and ($1::text is null or topic = $1) and ($2::text is null or key = $2) and ($3::text is null or type = $3)
    and ($4::text is null or strpos(last_error, $4) > 0))
select jsonb_build_object('matched', (select count(*) from matching_events),
  'more', (select count(*) from scanned_events) >= ${String(searchedInState)},
  'rows', coalesce((select jsonb_agg((select ${eventFactsSql} from ${events} e where e.id = listed.id) order by place)
    from matching_events listed where place > $5::int and place <= $5::int + $6::int), '[]'))`
  return { text, values: [topic, key, type, cause, skip, limit] }
}
