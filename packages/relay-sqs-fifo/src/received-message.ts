import type { Message } from '@aws-sdk/client-sqs'
import type { BrokerMessage, ReceivedMessage } from '@inorder/core'
import { rawBytes, rawHeaders } from '@inorder/core/adapter'
import { unwrapped } from './notification.ts'
import { decodeMessage } from './record.ts'

export function receivedOf(message: Message, url: string): ReceivedMessage {
  const { MessageId: messageId, Body: body, MessageAttributes = {} } = message
  return {
    get raw() {
      // SQS returns attributes in no fixed order.
      const attributes = Object.entries(MessageAttributes)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, { StringValue, BinaryValue }]) => [name, StringValue ?? BinaryValue] as const)
      const group = message.Attributes?.MessageGroupId
      return { queue: url.split('/').at(-1), messageId, group, attributes: Object.fromEntries(attributes), body }
    },
    decode: () => decodeMessage(message),
  }
}

interface Raw {
  readonly queue: string
  readonly messageId: string
  /** Earlier releases did not keep it. */
  readonly group?: string
  readonly attributes: object
  readonly body: string
}

export function messageOf(raw: object): BrokerMessage | undefined {
  if (!('messageId' in raw)) return undefined
  const { queue, messageId, group = null, ...sent } = raw as Raw
  const { body, attributes } = unwrapped({ body: sent.body, attributes: rawHeaders(Object.entries(sent.attributes)) })
  return { topic: queue, key: group, headers: attributes, body: rawBytes(body), position: messageId }
}
