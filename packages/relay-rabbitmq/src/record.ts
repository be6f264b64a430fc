import { crc32 } from 'node:zlib'
import { type OutboxEvent, readWireHeaders, type Rejection, type WireEvent } from '@inorder/core'
import { wireHeaders } from '@inorder/core/adapter'
import { wireNames } from '@inorder/core/internal/kit'
import type { Message, Options } from 'amqplib'

/** A decoded message, with the field names of the event. */
export interface RabbitMqMessage extends WireEvent {
  /** The bytes as enqueued; null is a tombstone. */
  readonly payload: Buffer | null
}

/** Header of an event without a payload. Its body is empty, like that of an empty payload. */
const tombstoneName = 'outbox-tombstone'

const shortTextBytes = 255
/** A frame has 128 KiB by default, and must hold the table of headers and all other properties of the message. */
const headerTableBytes = 60_000
/** Type, content type and the other properties, which share the frame. */
const otherPropertiesBytes = 1024

/**
 * The properties of an event's message. Values of headers are text: amqplib drops dates and refuses others.
 *
 * @param headers the envelope's headers. Default: those without the option `cloudEvents`.
 */
export function propertiesOf(
  event: OutboxEvent,
  mandatory: boolean,
  headers: Record<string, string> = wireHeaders(event),
): Options.Publish {
  const { eventId, type, contentType, createdAt, payload } = event
  return {
    persistent: true,
    mandatory,
    messageId: eventId,
    contentType,
    ...(type === null ? {} : { type }),
    // AMQP has no time before 1970; the headers have the exact one.
    timestamp: Math.max(0, Math.floor(createdAt.getTime() / 1000)),
    headers: payload === null ? { ...headers, [tombstoneName]: 'true' } : headers,
  }
}

export function bodyOf({ payload }: OutboxEvent): Buffer {
  if (payload === null) return Buffer.alloc(0)
  return Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength)
}

/** The route of a message, and its limits. */
export interface Route {
  readonly exchange: string
  readonly routingKey: string
  readonly maxEventBytes: number
  /** Largest frame of the connection. Default: the size that every server accepts. */
  readonly frameBytes?: number
}

/**
 * Why RabbitMQ would close the channel or the connection for this message, and so end the publish calls of others.
 *
 * @param headers the envelope's headers. Default: those without the option `cloudEvents`.
 */
export function refusalOf(
  event: OutboxEvent,
  route: Route,
  headers: Record<string, string> = wireHeaders(event),
): Rejection | undefined {
  const { exchange, routingKey, maxEventBytes, frameBytes = Infinity } = route
  const { payload, contentType, type } = event
  const bytes = payload?.byteLength ?? 0
  if (bytes > maxEventBytes) return { reason: `The payload has ${bytes} bytes, maxEventBytes is ${maxEventBytes}` }
  const short: [string, string | null][] = [
    ['name of the exchange', exchange],
    ['routing key', routingKey],
    ['content type', contentType],
    ['type', type],
  ]
  for (const [what, text] of short) {
    const length = Buffer.byteLength(text ?? '')
    if (length > shortTextBytes)
      return { reason: `The ${what} has ${length} bytes, but RabbitMQ accepts at most ${shortTextBytes}` }
  }
  let table = 0
  for (const [name, value] of Object.entries(headers)) {
    if (name === 'CC' || name === 'BCC') return { reason: `The header ${name} would send copies to other queues` }
    // amqplib omits a header with this name.
    if (name === '__proto__') return { reason: `A header cannot have the name ${name}` }
    const length = Buffer.byteLength(name)
    if (length > shortTextBytes)
      return {
        reason: `The name of the header ${name.slice(0, 40)}… has ${length} bytes, but RabbitMQ accepts at most ${shortTextBytes}`,
      }
    // Both limits leave room for the origin, so that it takes none from the headers of the event.
    if (name !== wireNames.origin) table += length + Buffer.byteLength(value) + 6
  }
  const most = Math.min(headerTableBytes, frameBytes - otherPropertiesBytes)
  if (table <= most) return undefined
  return { reason: `The headers have ${table} bytes, but this RabbitMQ accepts at most about ${most}` }
}

/** The shard of an event: the CRC-32 of its UTF-8 key modulo their number. Without a key it is spread by its event id. */
export function shardOf({ key, eventId }: OutboxEvent, shards: number): number {
  return crc32(key ?? eventId) % shards
}

/**
 * Decodes a message, as a consumer of amqplib receives it.
 *
 * @throws Error when it was not written by this publisher.
 */
export function decodeMessage({ content, properties }: Pick<Message, 'content' | 'properties'>): RabbitMqMessage {
  const { [tombstoneName]: tombstone, ...headers } = (properties.headers ?? {}) as Record<string, unknown>
  // Headers that are not text come from the server: the number of deliveries, the dead-letter history.
  const texts = Object.entries(headers).filter((entry): entry is [string, string] => typeof entry[1] === 'string')
  return { ...readWireHeaders(Object.fromEntries(texts)), payload: tombstone === undefined ? content : null }
}
