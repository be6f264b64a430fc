import { wireNames } from '../../../contract/event.ts'
import type { Statement } from '../../../contract/sql-client.ts'
import type { Names } from '../../../postgres/schema/names.ts'
import { unnamedOrigin, unsentOrigin } from '../../../postgres/schema/origin.sql.ts'

/** Lists the origins of the topic $1 apart from $2, each with its first arrival and the key of its newest event. Locks: none. */
export function otherOriginsStatement(names: Names, topic: string, known: readonly string[]): Statement {
  const text = `select origin, to_json(min(first_at)::timestamptz(0)) #>> '{}', (select key from ${names.table('events')} e
  where topic = $1::text and coalesce(e.origin, '${unnamedOrigin}') = o.origin order by id desc limit 1)
from ${names.quotedSchema}.origins o where topic = $1::text and origin <> all($2::text[]) and origin not like '${unsentOrigin('%')}' group by origin order by 2, 1`
  return { text, values: [topic, known] }
}

/** Has a row if an outbox has an event of the topic $1 that waits for a relay. Index: `lane`. Locks: none. */
export function hasWaitingEventStatement(names: Names, topic: string): Statement {
  const text = `select 1 from ${names.table('events')} where status in ('pending', 'held') and topic = $1::text limit 1`
  return { text, values: [topic] }
}

export const messagesOfAPage = 10_000

/**
 * Lists the 100 newest messages of the topic $1, or the next unhandled messages behind a row id. The copies of a repair or of an earlier
 * backfill count as messages. The rows of a query do not, because no outbox has them. Index: primary key. Locks: none.
 */
export function recentMessagesStatement(names: Names, topic: string, after?: string): Statement {
  const part =
    after === undefined
      ? 'order by id desc limit 100'
      : `and status <> 'published' and id > $2::bigint order by id limit ${String(messagesOfAPage)}`
  const text = `select jsonb_build_object('id', id::text, 'eventId', coalesce(headers ->> '${wireNames.eventId}', event_id::text), 'origin', origin,
  'outboxId', outbox_id, 'createdAt', extract(epoch from created_at), 'ageMs', extract(epoch from now() - created_at) * 1000)
from ${names.table('events')} where topic = $1::text and (outbox_id is not null or came_by is distinct from 'backfill') ${part}`
  return { text, values: [topic, ...(after === undefined ? [] : [after])] }
}
