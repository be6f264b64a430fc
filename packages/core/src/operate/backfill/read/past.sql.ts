import type { Row, Statement } from '../../../contract/sql-client.ts'
import { backfillHeader, coverageSql } from '../../../postgres/schema/backfill-marks.sql.ts'
import { type Names, quoteLiteral } from '../../../postgres/schema/names.ts'
import { unnamedOrigin } from '../../../postgres/schema/origin.sql.ts'
import { isErasedSql, isSkippedSql, mayBeDuplicateSql } from '../../../postgres/schema/rows.sql.ts'
import { secondIdSql } from '../../../postgres/schema/schemas.sql.ts'
import type { Backfill } from '../backfill-parts.ts'
import { type Copy, declareSql, listsOf, sentAtSql } from './copies.sql.ts'

/**
 * Whether event `e` has taken effect, or may have. A copy that waits still knows whether its event had taken effect before the last
 * backfill. The option `startAt` says that another program has had the earlier messages, or that nobody wants their effects.
 */
const tookEffectSql = ({ quotedSchema }: Names): string =>
  `(e.status = 'published' and not ${isSkippedSql} or e.headers ->> '${backfillHeader}' = 'again' or e.${mayBeDuplicateSql} or e.came_by is null
    and e.offered_at < (select skips_before from ${quotedSchema}.starts s where s.topic = e.topic and s.origin = coalesce(e.origin, '${unnamedOrigin}'))) is true`

/** What an inbox knows about the effects of a topic. */
export interface Past {
  /** The consumer has left out the messages before this time, through `startAt`. */
  readonly startedAt: string | null
  /** The events that still wait for their first effect. */
  readonly waiting: readonly (readonly [key: string, type: string | null])[]
}

/**
 * Reads `Past`, or no row if no event of the topic $1 has ever taken effect. `waiting` leaves out the rows behind the id $2.
 *
 * A consumer that has taken over a group or a queue has no `startedAt`, because an older message may still wait there.
 * It may read the whole inbox. Locks: none.
 */
export function pastStatement(names: Names, topic: string, lastId: string | undefined): Statement {
  const schema = names.quotedSchema
  const ofTopic = (table: string): string => `from ${schema}.${table} e where topic = $1::text`
  const text = `select jsonb_build_object('startedAt', (select case began when 'time' then began_at
      when 'oldest' then greatest((select max(skips_before) ${ofTopic('starts')}), (select drops_before from ${schema}.record where joined_at >= read_from)) end
    from ${schema}.sources order by name <> $1::text, read_from limit 1),
  'waiting', array(select distinct array[key, type] ${ofTopic('events')} and status <> 'published' and (id > $2::bigint) is not true
    and not (${tookEffectSql(names)})))
where exists (select ${ofTopic('purged_topics')}) or exists (select ${ofTopic('events')} and ${tookEffectSql(names)})`
  return { text, values: [topic, lastId ?? null] }
}

/**
 * What has become of an event of the outbox in the inbox.
 *
 * again: it has taken effect, or may have.
 * removed: an operator has discarded or erased it.
 * pending: it waits for its handler.
 * ended: it is a dead letter, or was skipped.
 * absent: it has not arrived.
 */
export type CopyFate = 'again' | 'removed' | 'pending' | 'ended' | 'absent'

export type FatedEvent = Pick<Copy, 'eventId' | 'key' | 'type' | 'createdAt' | 'outboxId' | 'sentAt'>

/**
 * Answers with the `CopyFate` of each event. An event that the inbox lacks may have taken effect if the latest backfill stands for it, if
 * it was sent before the consumer's start, or if the inbox may have purged it.
 *
 * A relay stores `published_at` after the broker has got an event, and by another clock. So a purged event can seem to be sent up to a
 * minute after the last purged event was handled. With a short retention it must also be nearer to that time than to the present.
 * A message has its time only in milliseconds.
 *
 * Parameters: $1 the topic, $2 `startedAt`, $3 the origin, $4 to $9 one list for each property of the events.
 * Indexes: the index of the event ids, and the indexes of `covered`. Locks: none.
 */
export function fatesStatement(
  { inbox: { names }, topic, origin }: Backfill,
  { startedAt }: Pick<Past, 'startedAt'>,
  events: readonly FatedEvent[],
): Statement {
  const fate = `case when ${isErasedSql} then 'removed' when ${tookEffectSql(names)} then 'again' when e.status = 'pending' then 'pending' else 'ended' end`
  const fateAs = (id: string): string =>
    `(select ${fate} from ${names.table('events')} e where e.event_id = given.${id} and e.topic = given.topic)`
  const mayBePurged = `exists (select from ${names.quotedSchema}.purged_topics t where t.topic = given.topic
    and date_trunc('milliseconds', created_at) <= newest_created_at and sent_at - newest_published_at <= least(statement_timestamp() - sent_at, interval '1 minute'))`
  const text = `select coalesce(${fateAs('event_id')}, ${fateAs('second_id')},
  (select 'removed' from ${names.table('processed_events')} p where consumer = ${quoteLiteral(names.schema)}
    and p.event_id = given.event_id and p.second_id = given.second_id is not false),
  case when sent_at < $2::timestamptz or ${mayBePurged} or ${coverageSql(names, 'given')} = 'certain' then 'again' else 'absent' end)
from (select *, ${secondIdSql} second_id from (select $1::text topic, $3::text origin) named,
  unnest($4::uuid[], $5::text[], $6::text[], $7::timestamptz[], $8::bigint[], $9::timestamptz[])
    with ordinality listed(event_id, key, type, created_at, outbox_id, sent_at, position)) given order by position`
  const lists = listsOf(events, ['eventId', 'key', 'type', 'createdAt', 'outboxId', 'sentAt'])
  return { text, values: [topic, startedAt, origin, ...lists] }
}

export interface NewestEvent extends FatedEvent {
  readonly createdAt: string
  /** Whether it is a dead letter in the outbox, so that it is not on its way. */
  readonly isDead: boolean
}

/** Opens a cursor over the newest event that the outbox has of each key and type. Every event without a key counts. It reads the whole outbox. */
export function openNewestEventsStatement(names: Names, topic: string): Statement {
  const group = 'key, type, case when key is null then id end'
  const text =
    declareSql(`select distinct on (${group}) key, type, to_json(created_at) #>> '{}', event_id, id, ${sentAtSql}, status in ('held', 'failed')
from ${names.table('events')} e where topic = ${quoteLiteral(topic)} and status <> 'scheduled' order by ${group}, id desc`)
  return { text, values: [] }
}

export const readNewestEvents = (rows: readonly Row[]): NewestEvent[] =>
  rows.map(
    ([key, type, createdAt, eventId, outboxId, sentAt, isDead]) =>
      ({ key, type, createdAt, eventId, outboxId, sentAt, isDead: isDead === 't' }) as NewestEvent,
  )
