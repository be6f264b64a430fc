import { earlierCopies, laterEvents, type WaitsFor } from '../../contract/handler-set.ts'
import { isBackfilledSql } from './backfill-marks.sql.ts'
import type { Names } from './names.ts'
import { originOfEventSql } from './origin.sql.ts'
import { ignoredTopic, isEventSql, queryIdStart, type RowSource } from './rows.sql.ts'

// A pending event can be unable to run although its own row shows nothing. These fragments find that out for the event `e`, from the
// heartbeats and from the small tables of an inbox. PostgreSQL reads those at most once in a statement, and only if there is an event.

const liveRelaysSql = (names: Names): string => `(select * from ${names.table('relays')} where expires_at > now()) r`

/** Lists the entries of a list in the heartbeats of the live relays, each as `entry`. */
export const reportedSql = (names: Names, list: 'uncounted' | 'unavailable'): string =>
  `${liveRelaysSql(names)} cross join jsonb_array_elements(r.state -> '${list}') entry`

/** The ids of the events that relays report as retried without counted attempts, as an array. */
export const uncountedIdsSql = (names: Names): string =>
  `array(select (entry ->> 'id')::bigint from ${reportedSql(names, 'uncounted')})`

/** The last error of the event, which for a retry without a counted attempt is only in a heartbeat. */
export const lastErrorSql = (names: Names): string => `coalesce(case when e.status = 'pending'
    then (select jsonb_object_agg(entry ->> 'id', entry -> 'cause') from ${reportedSql(names, 'uncounted')}) ->> e.id::text end, e.last_error)`

/** Whether the event has no handler in the replica which owns its key. `lacksHandler` has the same rule in TypeScript. */
export function isUnknownToOwnerSql(names: Names): string {
  return `(e.${isEventSql} and e.topic <> '${ignoredTopic}' and (
    select handlers ? owner and coalesce(handlers #> array[owner, e.type], handlers #> array[owner, e.topic], 'false') = 'false' from (select
      (select jsonb_object_agg(id, state #> '{handlers,named}') from ${liveRelaysSql(names)} where state #> '{handlers,otherwise}' = 'false') handlers,
      (select jsonb_object_agg(slot, owner) from ${names.table('slots')}) ->> ((e.lane >> 56) + 128)::text "owner" offset 0) replica) is true)`
}

/** Whether the consumer has joined any topic late, and still waits. */
export const hasLateStartSql = ({ quotedSchema }: Names): string =>
  `(select exists (select from ${quotedSchema}.starts where waits))`

/** Whether the event waits because its consumer has joined late. */
function waitsForPastSql(names: Names): string {
  return `(${hasLateStartSql(names)} and exists (select from ${names.quotedSchema}.starts s
    where s.waits and s.topic = e.topic and s.origin = ${originOfEventSql} and not ${isBackfilledSql(names, 's.topic', 's.origin')}))`
}

/** Whether the event waits for its past or for a handler, which only a person can give it. */
export const needsPersonSql = (names: Names): string => `(${waitsForPastSql(names)} or ${isUnknownToOwnerSql(names)})`

/** Whether a replica reports the destination that `Turns` gives the event. The tables could answer only after a search of all copies. */
function waitsForCopiesSql(names: Names): string {
  const reported = `array(select entry ->> 'destination' from ${reportedSql(names, 'unavailable')} where starts_with(entry ->> 'destination', '${earlierCopies}'))`
  const isLater = `case when is_from_query then not starts_with(e.event_id::text, '${queryIdStart}') else e.came_by is distinct from 'backfill' end`
  return `(cardinality(${reported}) > 0 and (select concat('${earlierCopies}', case when ${isLater} then '${laterEvents}' end, e.topic)
    from ${names.quotedSchema}.backfills b where b.topic = e.topic) = any(${reported}))`
}

/** The columns that `waitsForSql` needs of the event, beside `lane` and `topic`. */
export const waitColumns = ({ hasStarts }: RowSource): string =>
  hasStarts === true ? 'type, event_id, outbox_id, origin, came_by' : 'type'

/** What a replica waits for before it gives the event to a handler, as a `WaitsFor` or null. `Handling` checks the three waits in the same order. */
export function waitsForSql(names: Names, { isInbox, hasStarts }: RowSource): string {
  if (isInbox !== true) return 'null::text'
  const when = (condition: string, reason: WaitsFor): string => `when ${condition} then '${reason}'`
  const ofStarts = `${when(waitsForCopiesSql(names), 'earlier-copies')} ${when(waitsForPastSql(names), 'past')}`
  return `case ${when(isUnknownToOwnerSql(names), 'handler')} ${hasStarts === true ? ofStarts : ''} end`
}
