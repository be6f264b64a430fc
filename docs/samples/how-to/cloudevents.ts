import type { CloudEventsOptions } from '@inorder/core/cloudevents'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { CloudEvent, Kafka } from 'cloudevents'

export const cloudEvents: CloudEventsOptions = {
  source: 'https://shop.example/orders',
  type: ({ type, topic }) => `example.shop.${type ?? topic}`,
}

export const publisher = redisStreamsPublisher({ url: 'redis://localhost:6379', cloudEvents })

export interface Received {
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
  readonly headers: Readonly<Record<string, unknown>>
}

/** Decodes a record of a kafkajs consumer. The SDK needs headers as text, and accepts no tombstones. */
export function fromKafka({ key, value, headers }: Received): CloudEvent<unknown> | 'tombstone' {
  if (value === null) return 'tombstone'
  const texts = Object.fromEntries(Object.entries(headers).map(([name, text]) => [name, String(text)]))
  const message = { key: key === null ? undefined : String(key), value, body: value, headers: texts }
  return Kafka.toEvent(message) as CloudEvent<unknown>
}

/** Decodes the body of an SQS message. */
export function fromSqs(body: string): CloudEvent<unknown> {
  return new CloudEvent(JSON.parse(body) as object)
}
