import type { OutboxEvent } from '../contract/event.ts'
import type { Row, Statement } from '../contract/sql-client.ts'
import type { Names } from '../postgres/schema/names.ts'

/** An event with the bytes that the outbox has stored. */
export type StoredEvent = OutboxEvent & { readonly availableAt: Date | null }

/**
 * Lists all events that have the given values. It has one column of text, because some libraries return no bytes in a transaction.
 *
 * Parameter: $1 the values, as JSON. It reads the whole table, so it is only for tests. Locks: none.
 */
export function enqueuedStatement(names: Names, values: object): Statement {
  const ms = (time: string): string => `floor(extract(epoch from ${time}) * 1000)`
  const text = `select jsonb_build_object('id', id::text, 'eventId', event_id, 'topic', topic, 'key', key, 'type', type,
  'payload', encode(payload, 'hex'), 'contentType', content_type, 'headers', headers, 'createdAt', ${ms('created_at')},
  'availableAt', case when status = 'scheduled' then ${ms('available_at')} end)::text
from ${names.table('events')} where jsonb_build_object('topic', topic, 'key', key, 'type', type) @> $1::text::jsonb order by id`
  return { text, values: [JSON.stringify(values)] }
}

type AsJson = Omit<StoredEvent, 'payload' | 'createdAt' | 'availableAt' | 'attempt' | 'requeues'> & {
  readonly payload: string | null
  readonly createdAt: number
  readonly availableAt: number | null
}

export function readEnqueued(rows: readonly Row[]): StoredEvent[] {
  return rows.map(([json]) => {
    const { payload, createdAt, availableAt, ...event } = JSON.parse(json as string) as AsJson
    return {
      ...event,
      payload: payload === null ? null : Buffer.from(payload, 'hex'),
      attempt: 1,
      requeues: 0,
      createdAt: new Date(createdAt),
      availableAt: availableAt === null ? null : new Date(availableAt),
    }
  })
}
