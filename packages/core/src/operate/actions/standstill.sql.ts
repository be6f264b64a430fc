import type { Statement } from '../../contract/sql-client.ts'
import { countChangeSql } from '../../postgres/schema/changes.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'

/**
 * Lists the keys of events. A row has the lane, the topic, the ids, and whether a later event could overtake one of them.
 *
 * Parameters: $1 at most 50,000 ids. Index: primary key. Locks: none.
 */
export function keysOfEventsStatement(names: Names, ids: readonly string[]): Statement {
  const text = `select lane, topic, array_agg(id order by id), bool_or(status <> 'held' and key is not null)
from ${names.table('events')} where id = any(array(select unnest($1::bigint[]))) group by lane, topic order by min(id)`
  return { text, values: [ids] }
}

/** Pauses each topic in $1 that has no pause yet, with the reason $2 and the actor $3. Locks: the new rows, and the row of the settings. */
export function pauseTopicsStatement(
  names: Names,
  topics: readonly string[],
  reason: string,
  actor: string,
): Statement {
  const text = `with paused as (insert into ${names.table('holds')} (topic, reason, held_by)
  select unnest($1::text[]), $2::text, $3::text on conflict do nothing returning 1),
${countChangeSql(names, 'paused')}
select 1`
  return { text, values: [topics, reason, actor] }
}

/** Reads the topic, reason, holder and age in ms of each pause of the topics $1, and whether any replica is running. Locks: none. */
export function topicPausesStatement(names: Names, topics: readonly string[]): Statement {
  const text = `select topic, reason, held_by, extract(epoch from clock_timestamp() - held_at) * 1000,
  exists (select from ${names.table('relays')} where expires_at > clock_timestamp())
from ${names.table('holds')} where topic = any($1::text[])`
  return { text, values: [topics] }
}

/**
 * Has a row if a handler is running for one of the lanes $1, because a handler locks its event.
 *
 * Index: `lane`, one entry for each lane. Locks: the first pending event of each lane, unless another session has locked it.
 */
export function runningHandlerStatement(names: Names, lanes: readonly string[]): Statement {
  const events = names.table('events')
  const text = `select first.id from unnest($1::bigint[]) given(lane) cross join lateral (
  select id from ${events} e where status in ('pending', 'held') and e.lane = given.lane order by id limit 1) first
where not exists (select from ${events} where id = first.id for share skip locked) limit 1`
  return { text, values: [lanes] }
}

/** Ends the pauses with the reason $1. Locks: their rows, and the row of the settings. */
export function resumeTopicsStatement(names: Names, reason: string): Statement {
  const text = `with resumed as (delete from ${names.table('holds')} where reason = $1::text returning 1),
${countChangeSql(names, 'resumed')}
select 1`
  return { text, values: [reason] }
}
