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
  textOption,
} from '@inorder/core/adapter'
import { type TableOf, warnOfIgnored } from '@inorder/core/internal/kit'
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
  /**
   * The URL of RabbitMQ, in any form that `rabbitMqPublisher` accepts. It must not turn heartbeats off with `heartbeat=0`.
   */
  readonly url: RabbitMqPublisherOptions['url']
  /** The socket options for amqplib, such as `ca`, `cert` and `key` for TLS. */
  readonly socket?: Readonly<Record<string, unknown>>
  /** The name of the queue, which no other consumer may read. The receiver creates the queue if it does not exist. */
  readonly queue: string
  /**
   * The bindings to add to the queue, such as `[{ exchange: 'events', routingKey: 'orders' }]`. Publishers normally use the
   * event's topic as the routing key. A missing exchange is created as a durable topic exchange, unless the consumer has `decode`, because
   * the exchange may then belong to another program. The receiver never removes
   * a binding, and restores a deleted binding within about 10 seconds. Default: none.
   */
  readonly bindings?: readonly { readonly exchange: string; readonly routingKey: string }[]
  /**
   * The arguments with which the receiver creates the queue. Without them, it creates a quorum queue with a single active
   * consumer and a delivery limit of 1,000,000. For a classic queue, pass `{ 'x-queue-type': 'classic' }`. An existing queue
   * is not changed. Default: a quorum queue.
   */
  readonly queueArguments?: Readonly<Record<string, unknown>>
  /**
   * Set this to the `shards` of the publisher. With 4, the receiver reads four queues, and appends `.0` to `.3` to `queue`
   * and to each routing key. With 1, nothing is appended. Each queue keeps up to 200 messages in the receiver's memory.
   * Default: 1.
   */
  readonly shards?: number
  /**
   * Set this to true if a RabbitMQ policy raises the delivery limit of your existing quorum queue. RabbitMQ 4 drops a message
   * after 20 deliveries by default, and the receiver cannot see policies. Without this option, the receiver therefore refuses a
   * quorum queue that has no `x-delivery-limit`. Default: `false`.
   */
  readonly hasDeliveryLimitPolicy?: boolean
  /**
   * The consumer refuses a queue whose settings can lose or reorder events. If you cannot change such a setting and accept
   * the risk, list it here. The error `QUEUE_UNSAFE` tells you which value to add. Default: none.
   */
  readonly accept?: readonly ('competing-consumers' | 'overtaking' | 'expiry' | 'max-length' | 'delivery-limit')[]
  /** The name of the receiver in logs, and of its connection in RabbitMQ. Default: `'rabbitmq'`. */
  readonly name?: string
  /** How long it may take to open a connection, or to get the answer to one request, in milliseconds. Default: 5 seconds. */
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
