import type { Statement } from '../../contract/sql-client.ts'
import { isUuid } from '../../contract/uuid.ts'
import { eventFactsSql } from './event-facts.ts'
import type { Names } from '../names.ts'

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
