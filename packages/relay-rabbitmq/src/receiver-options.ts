import {
  acceptOption,
  fillDefaults,
  flagOption,
  listOption,
  nameOption,
  objectOption,
  optionProblems,
  refuseProblems,
  required,
  type TableOf,
  textOption,
  warnOfIgnored,
} from '@inorder/core/adapter'
import { heartbeatOf, ignoredOf } from './client-options.ts'
import type { ConnectionSettings } from './connection.ts'
import {
  address,
  connectTimeoutMs,
  duration,
  isShortText,
  type RabbitMqPublisherOptions,
  shardCount,
  urlsOf,
} from './options.ts'
import { hazardsOf, type QueueArguments, type Risk, risks, withDefaults } from './queue-rules.ts'

export interface RabbitMqReceiverOptions {
  /** Address of RabbitMQ, as for the publisher. Its heartbeat must not be 0. Required. */
  readonly url: RabbitMqPublisherOptions['url']
  /** Options of the socket, such as those of TLS. */
  readonly socket?: Readonly<Record<string, unknown>>
  /** The queue, which no other consumer may read. The receiver creates it if it does not exist. Required. */
  readonly queue: string
  /**
   * What the queue receives: the publisher's exchange, and a routing key, which by default is a topic. A missing exchange
   * is created as a durable topic exchange. Default: no binding is added. The receiver never removes one, and
   * restores a deleted one within about 10 s.
   */
  readonly bindings?: readonly { readonly exchange: string; readonly routingKey: string }[]
  /**
   * Arguments of a new queue. Default: a quorum queue with a single active consumer and a delivery limit of 1,000,000.
   * `{ 'x-queue-type': 'classic' }` creates a classic queue. An existing queue keeps its arguments.
   */
  readonly queueArguments?: Readonly<Record<string, unknown>>
  /**
   * The publisher's option `shards`: `.n` is appended to `queue` and to each routing key. Default 1, which appends
   * nothing. Each shard costs a queue, and up to 200 messages in memory.
   */
  readonly shards?: number
  /**
   * Declares that a policy raises the delivery limit of an existing quorum queue, which AMQP does not show. Default
   * false: on RabbitMQ 4 a quorum queue without `x-delivery-limit` is refused.
   */
  readonly hasDeliveryLimitPolicy?: boolean
  /** Arguments of the queue that can lose or reorder events, and that you cannot change. Default: the consumer refuses them. */
  readonly accept?: readonly ('competing-consumers' | 'overtaking' | 'expiry' | 'max-length' | 'delivery-limit')[]
  /** Name of the receiver in logs, and of its connection. Default `rabbitmq`. */
  readonly name?: string
  /** How long opening a connection or one request may take, in milliseconds. Default 5,000, minimum 1. */
  readonly connectTimeoutMs?: number
}

export type Binding = NonNullable<RabbitMqReceiverOptions['bindings']>[number]

interface Queue {
  readonly name: string
  readonly bindings: readonly Binding[]
}

export interface ReceiverSettings extends ConnectionSettings {
  readonly queues: readonly Queue[]
  /** As given, without the defaults. */
  readonly queueArguments: QueueArguments
  readonly hasDeliveryLimitPolicy: boolean
  readonly accept: readonly Risk[]
}

/** 255 bytes, less the suffix of a shard. */
const shortName = textOption({ maxBytes: 249 })

export const rabbitMqReceiverTable: TableOf<RabbitMqReceiverOptions> = {
  url: address,
  socket: objectOption(),
  queue: required({ ...shortName, example: "'billing'" }),
  bindings: listOption({
    check(value) {
      const { exchange, routingKey, ...others } = Object(value) as Record<string, unknown>
      const fits =
        shortName.check(exchange) === undefined && isShortText(routingKey) && Object.keys(others).length === 0
      return fits ? undefined : 'must be { exchange, routingKey }, and the default exchange needs no binding'
    },
  }),
  queueArguments: objectOption(),
  shards: { ...shardCount, default: 1 },
  hasDeliveryLimitPolicy: { ...flagOption(), default: false },
  accept: acceptOption(risks),
  name: { ...nameOption(), default: 'rabbitmq' },
  connectTimeoutMs: { ...duration, default: connectTimeoutMs },
}

/** @throws OutboxError OPTIONS_INVALID with one problem per option. */
export function receiverSettingsOf(options: RabbitMqReceiverOptions): ReceiverSettings {
  const problems = optionProblems(options, rabbitMqReceiverTable)
  const { url, socket = {}, queue, bindings = [], shards, ...rest } = fillDefaults(options, rabbitMqReceiverTable)
  const urls = urlsOf(url, problems)
  const isValid = problems.every(({ path }) => path !== 'url' && path !== 'options')
  if (isValid && urls.some((each) => heartbeatOf(each) === 0))
    problems.push({ path: 'url', message: 'must not have heartbeat 0: a frozen replica would keep the queue' })
  const queueArguments = Object.fromEntries(
    Object.entries({ ...rest.queueArguments }).filter(([, value]) => value !== undefined),
  )
  const accept = [rest.accept ?? []].flat()
  for (const { text } of hazardsOf(withDefaults(queueArguments), { hasDefaultLimit: false, accept }))
    problems.push({ path: 'queueArguments', message: `is unsafe: ${text}` })
  refuseProblems('rabbitMqReceiver', problems)
  warnOfIgnored('rabbitMqReceiver', ignoredOf(urls, socket))
  const suffixes = shards === 1 ? [''] : Array.from({ length: shards }, (_, shard) => `.${shard}`)
  return {
    ...rest,
    urls,
    socket,
    queues: suffixes.map((suffix) => ({
      name: queue + suffix,
      bindings: bindings.map(({ exchange, routingKey }) => ({ exchange, routingKey: routingKey + suffix })),
    })),
    queueArguments,
    accept,
  }
}
