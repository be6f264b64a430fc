import type { BrokerMessage, ReceivedMessage } from '@inorder/core'
import { rawBytes, rawHeaders } from '@inorder/core/adapter'
import type { Message } from 'amqplib'
import { decodeMessage } from './record.ts'

/** Quorum queues change these with each delivery. */
const deliveryHeaders: ReadonlySet<string> = new Set(['x-delivery-count', 'x-acquired-count'])

export function receivedMessage(queue: string, message: Message): ReceivedMessage {
  const { content, fields, properties } = message
  const headers = Object.entries(properties.headers ?? {})
    .filter(([name]) => !deliveryHeaders.has(name))
    .sort(([one], [other]) => (one < other ? -1 : 1))
  const { exchange, routingKey } = fields
  return {
    raw: { queue, exchange, routingKey, properties: { ...properties, headers: Object.fromEntries(headers) }, content },
    decode: () => decodeMessage(message),
  }
}

interface Raw {
  readonly queue: string
  readonly exchange: string
  readonly routingKey: string
  readonly properties: { readonly headers: object; readonly contentType?: string; readonly messageId?: string }
  readonly content: unknown
}

/** Its route and its properties join the headers. A routing key is seldom a key, and RabbitMQ gives a message no position. */
export function messageOf(raw: object): BrokerMessage | undefined {
  if (!('routingKey' in raw)) return undefined
  const { queue, exchange, routingKey, properties, content } = raw as Raw
  const { headers, contentType, ...others } = properties
  const all = Object.entries({ exchange, routingKey, 'content-type': contentType, ...others, ...headers })
  const { messageId = '' } = others
  return {
    topic: queue,
    key: null,
    headers: rawHeaders(all.filter(([, value]) => value !== undefined)),
    body: rawBytes(content),
    position: messageId === '' ? null : messageId,
  }
}
