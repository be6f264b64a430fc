import { type DeliveredEvent, type OutboxEvent, readWireHeaders, type Rejection } from '@inorder/core'
import { wireHeaders } from '@inorder/core/adapter'
import { headers, type MsgHdrs } from 'nats'

/** The default size limit of a message, less room for headers. */
export const maxEventBytes = 1_000_000
/** Distinguishes a null payload from an empty one. */
const nullPayload = 'outbox-null-payload'

/** Encodes a key, because a subject must not contain its spaces, dots and stars. */
export function subjectOf({ topic, key }: OutboxEvent): string {
  return `${topic}.${key === null ? 'none' : `key-${Buffer.from(key).toString('base64url')}`}`
}

/** The id by which the server drops duplicates. It includes the requeues, so that a requeued event is delivered again. */
export function messageId({ eventId, requeues }: OutboxEvent): string {
  return requeues === 0 ? eventId : `${eventId}.r${requeues}`
}

/** Encodes header values, because NATS trims them and accepts no line breaks. */
export function headersOf(event: OutboxEvent): MsgHdrs {
  const made = headers()
  for (const [name, value] of Object.entries(wireHeaders(event))) made.set(name, encodeURIComponent(value))
  if (event.payload === null) made.set(nullPayload, 'true')
  return made
}

/** Why NATS would never accept an event. */
export function validate({ topic, payload, headers: given }: OutboxEvent): Rejection | undefined {
  if (!/^[\w-]+$/.test(topic))
    return { reason: `The topic ${topic} is no name of a stream: letters, digits, _ and - only` }
  const bytes = payload?.byteLength ?? 0
  if (bytes > maxEventBytes) return { reason: `The payload has ${bytes} bytes, the most is ${maxEventBytes}` }
  const bad = Object.keys(given).find((name) => !/^(?!nats-)[\w-]+$/i.test(name) || name === nullPayload)
  return bad === undefined ? undefined : { reason: `NATS cannot carry a header of the name ${bad}` }
}

/** Decodes the event of a message. */
export function readMessage({ header, data }: { header?: MsgHdrs | undefined; data: Uint8Array }): DeliveredEvent {
  const own = [...(header ?? [])].filter(([name]) => !name.startsWith('Nats-') && name !== nullPayload)
  const event = readWireHeaders(
    Object.fromEntries(own.map(([name, [value = '']]) => [name, decodeURIComponent(value)])),
  )
  return { ...event, payload: header?.has(nullPayload) === true ? null : data }
}
