import type { Statement } from '../../../contract/sql-client.ts'
import { backfillHeader } from '../../../postgres/schema/backfill-marks.sql.ts'
import { type Names, quoteLiteral } from '../../../postgres/schema/names.ts'
import { unnamedOrigin } from '../../../postgres/schema/origin.sql.ts'
import { isErasedSql, isSkippedSql, mayBeDuplicateSql } from '../../../postgres/schema/rows.sql.ts'
import { secondIdSql } from '../../../postgres/schema/schemas.sql.ts'
import { type Copy, listsOf } from './copies.sql.ts'

/**
 * A copy that waits still knows whether its event had taken effect before the last backfill. The option `startAt` says that another program
 * has had the earlier messages, or that nobody wants their effects.
 */
const tookEffectSql = ({ quotedSchema }: Names): string =>
  `(e.status = 'published' and not ${isSkippedSql} or e.headers ->> '${backfillHeader}' = 'again' or e.${mayBeDuplicateSql} or e.came_by is null
    and e.offered_at < (select skips_before from ${quotedSchema}.starts s where s.topic = e.topic and s.origin = coalesce(e.origin, '${unnamedOrigin}'))) is true`

/**
 * Has a row if an event of the topic $1 has ever taken effect. It has the time up to which the inbox may lack such an event, and the
 * keys and types of the events that still wait for their first effect. It may read the whole inbox. Locks: none.
 */
export function pastStatement(names: Names, topic: string): Statement {
  const ofTopic = (table: string): string => `from ${names.quotedSchema}.${table} e where topic = $1::text`
  const text = `select jsonb_build_object('unknownUntil', greatest((select newest_created_at ${ofTopic('purged_topics')}),
    (select max(cut_at) ${ofTopic('covered')}), (select min(created_at) - interval '1 microsecond' ${ofTopic('events')})),
  'waiting', array(select distinct array[key, type] ${ofTopic('events')} and status <> 'published' and not (${tookEffectSql(names)})))
where exists (select ${ofTopic('purged_topics')}) or exists (select ${ofTopic('events')} and ${tookEffectSql(names)})`
  return { text, values: [topic] }
}

/**
 * Answers for each event of the outbox with `again`, `first`, or `removed` if an operator has discarded or erased it in the inbox. A
 * message has its time only in milliseconds. Parameters: $1 the topic, $2 `unknownUntil`, $3 to $6 lists. Indexes: the event ids. Locks: none.
 */
export function fatesStatement(names: Names, topic: string, until: string, events: readonly Copy[]): Statement {
  const fateAs = (
    id: string,
  ): string => `(select case when ${isErasedSql} then 'removed' when ${tookEffectSql(names)} then 'again' else 'first' end
    from ${names.table('events')} e where e.event_id = given.${id} and e.topic = given.topic)`
  const text = `select coalesce(${fateAs('event_id')}, ${fateAs('second_id')},
  (select 'removed' from ${names.table('processed_events')} p where consumer = ${quoteLiteral(names.schema)}
    and p.event_id = given.event_id and p.second_id = given.second_id is not false),
  case when date_trunc('milliseconds', created_at) <= $2::timestamptz then 'again' else 'first' end)
from (select *, ${secondIdSql} second_id from (select $1::text topic) named,
  unnest($3::uuid[], $4::text[], $5::text[], $6::timestamptz[]) with ordinality listed(event_id, key, type, created_at, position)) given order by position`
  return { text, values: [topic, until, ...listsOf(events, ['eventId', 'key', 'type', 'createdAt'])] }
}
