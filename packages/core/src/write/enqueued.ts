import { OutboxError } from '../contract/errors.ts'
import { type EventKey, keyText, type OutboxEvent } from '../contract/event.ts'
import type { SqlClient } from '../contract/sql-client.ts'
import { checkOptions, textOption } from '../kit/option-table.ts'
import { explainSchema } from '../postgres/connection/schema-fault.ts'
import { namesOf } from '../postgres/schema/names.ts'
import { enqueuedStatement, readEnqueued, type StoredEvent } from './enqueued.sql.ts'
import { type EventRegistry, type EventSchemas, isJson, readJson } from './event-registry.ts'
import { outboxSettings } from './outbox-options.ts'
import type { OutputOf } from './standard-schema.ts'

/** The fields of an event that `enqueued` returns, apart from its payload. */
export interface EnqueuedFields
  extends Pick<OutboxEvent, 'eventId' | 'topic' | 'key' | 'type' | 'headers' | 'contentType'> {
  /** When a scheduled event will be published. It is null if the event has no delay, or if a relay has found it due. */
  readonly availableAt: Date | null
}

/** An event of `enqueued`. With definitions, narrow it by `type` or by `name`. Without them, JSON is parsed, and other content stays bytes. */
export type EnqueuedEvent<Schemas extends EventSchemas = never> = [Schemas] extends [never]
  ? EnqueuedFields & { readonly payload: unknown }
  : {
      [Name in keyof Schemas & string]: Omit<EnqueuedFields, 'type'> & {
        /** It is null if the event was enqueued with only the name of its topic. */
        readonly type: Name | null
        readonly name: Name
        readonly payload: OutputOf<Schemas[Name]>
      }
    }[keyof Schemas & string]

/** The events that `enqueued` returns have all of these values. */
export interface EnqueuedFilter<Type extends string = string> {
  readonly topic?: string
  readonly key?: EventKey | null
  readonly type?: Type
}

/** What `enqueued` needs of the result of `createOutbox`. `cancel` tells the compiler which transactions the outbox takes. */
export interface OutboxUnderTest<Tx, Stored = unknown> {
  readonly '~stored'?: Stored
  cancel(tx: Tx, eventId: string): Promise<boolean>
  transaction<T>(work: (tx: NoInfer<Tx>) => Promise<T>): Promise<T>
}

interface Settings<Tx> {
  readonly client: Pick<SqlClient<Tx>, 'session'>
  readonly schema: string
  readonly events: EventRegistry | undefined
}

const filterTable = {
  topic: textOption({ maxBytes: 255 }),
  key: {
    check: (key: unknown) =>
      key === null || typeof keyText(key) === 'string' ? undefined : 'must be a string, a whole number or null',
  },
  type: textOption({ maxBytes: 255 }),
}

const storedEvents = new WeakMap<object, StoredEvent>()

/** Returns the stored form of an event of `enqueued`, and undefined for any other value. */
export const storedFormOf = (event: object): OutboxEvent | undefined => storedEvents.get(event)

/** Reads the events in `tx`, or else in a transaction of the outbox, which is a savepoint if the test has a transaction open. */
export async function listEnqueued<Tx>(
  outbox: OutboxUnderTest<Tx>,
  filter: EnqueuedFilter,
  tx: Tx | undefined,
): Promise<EnqueuedEvent[]> {
  const settings = (Reflect.get(Object(outbox), outboxSettings) as (() => Settings<Tx>) | undefined)?.()
  if (settings === undefined)
    throw new OutboxError('OPTIONS_INVALID', 'enqueued got no outbox. Pass the result of createOutbox first.')
  checkOptions('enqueued', filter, filterTable)
  const { client, schema, events } = settings
  const statement = enqueuedStatement(namesOf(schema), { ...filter, key: keyText(filter.key) })
  const read = async (open: Tx) => (await client.session(open)).run(statement)
  const { rows } = await (tx === undefined ? outbox.transaction(read) : read(tx)).catch((cause: unknown) =>
    explainSchema(cause, 'The enqueued events could not be read', schema),
  )
  return Array.fromAsync(readEnqueued(rows), async (stored) => {
    const { eventId, topic, key, type, headers, contentType, availableAt, payload } = stored
    const fields = { eventId, topic, key, type, headers, contentType, availableAt, payload }
    const event = (await events?.decode(fields)) ?? {
      ...fields,
      payload: isJson(contentType) ? readJson(fields) : payload,
    }
    storedEvents.set(event, stored)
    return event
  })
}
