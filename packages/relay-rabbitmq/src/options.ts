import type { CloudEventsOptions, OutboxEvent, Problem } from '@inorder/core'
import {
  choiceOption,
  fillDefaults,
  flagOption,
  listOption,
  nameOption,
  numberOption,
  objectOption,
  optionProblems,
  type OptionRule,
  refuseProblems,
  required,
  routing,
  syncFunctionOption,
  textOption,
} from '@inorder/core/adapter'
import {
  cloudEventsOption,
  type Envelope,
  envelopeFor,
  longestTimerMs,
  type TableOf,
  warnOfIgnored,
  withoutPromise,
} from '@inorder/core/internal/kit'
import type { Options } from 'amqplib'
import { ignoredOf } from './client-options.ts'
import type { ConnectionSettings } from './connection.ts'
import { shardOf } from './record.ts'
import type { SessionSettings } from './session.ts'

export interface RabbitMqPublisherOptions {
  /**
   * The URL of RabbitMQ, such as `amqp://localhost`, or the connection options of amqplib. For a cluster, pass a list, which
   * is tried in order.
   */
  readonly url: string | Options.Connect | readonly (string | Options.Connect)[]
  /** The socket options for amqplib, such as `ca`, `cert` and `key` for TLS. */
  readonly socket?: Readonly<Record<string, unknown>>
  /**
   * The exchange to publish to, or a function that returns the exchange for an event. The publisher does not create the exchange,
   * and events wait until it exists. An empty string means RabbitMQ's default exchange.
   */
  readonly exchange: string | ((event: OutboxEvent) => string)
  /**
   * A function that returns the routing key for an event, with up to 255 bytes. Events that have to stay in order must reach
   * the same queue. If you route by type, and no queue is bound for some type, let `mandatory` return false for that type, or its
   * events block their keys. Use only a few different routing keys, because the relay treats each as a separate destination.
   * Default: the event's topic.
   */
  readonly routingKey?: (event: OutboxEvent) => string
  /**
   * Spreads events over this many queues, for when one queue is too slow. With 4, the routing key `orders` becomes
   * `orders.0` to `orders.3`. The number is the CRC-32 of the event's key modulo `shards`, so a key always uses the same
   * queue. The option applies to every topic. With 1, nothing is appended. Default: 1.
   */
  readonly shards?: number
  /**
   * You need this option only if you run `@inorder/conformance` on the publisher. It tells those tests that all events go to one
   * queue. It does not change how events are published. Default: `false`.
   */
  readonly oneQueue?: boolean
  /**
   * The exchanges that the publisher's health check inspects even before an event was published to them. List them so that
   * the command `doctor` finds a mistake before the first event does. Default: `exchange`, or none if `exchange` is a function.
   */
  readonly exchanges?: readonly string[]
  /**
   * If true, an event does not count as published unless RabbitMQ routes it to a queue. If false, RabbitMQ acknowledges and
   * drops an event that matches no queue, so use false only for events that need no consumer. Pass a function to decide for
   * each event. Default: `true`.
   */
  readonly mandatory?: boolean | ((event: OutboxEvent) => boolean)
  /**
   * The name of the publisher in logs. It also appears in RabbitMQ, in the names of the connection and of the queue that
   * `fence` uses. Default: `'inorder'`.
   */
  readonly name?: string
  /**
   * The largest payload that is published, in bytes, up to 128 MiB. A larger event fails immediately. Keep it below the
   * server's limit, because RabbitMQ closes the channel when a message is too large. The default is 64 KiB below the 16 MiB
   * that RabbitMQ 4 accepts. Default: 16,711,680.
   */
  readonly maxEventBytes?: number
  /**
   * The most events of one key that the publisher accepts in one call. The relay's `batchSize` also applies. Default: 100.
   */
  readonly maxRun?: number
  /**
   * How many events of one key may wait for RabbitMQ's confirm at the same time. A value above 1 speeds up a busy key, but
   * can break its order, because a full queue can refuse one event and accept the next. Default: 1.
   */
  readonly maxRunInFlight?: number
  /**
   * Publishes every event as a CloudEvent 1.0, for example with `{ source: '/orders' }`. The attributes become headers that
   * begin with `ce_`, and the payload is unchanged. An event then fails immediately if one of its own headers begins with
   * `ce_`, or if its key or type has a character that CloudEvents forbids. Default: off.
   */
  readonly cloudEvents?: CloudEventsOptions
  /** How long it may take to open a connection, in milliseconds. Raise it on a slow network. Default: 5 seconds. */
  readonly connectTimeoutMs?: number
  /**
   * Prevents messages from an old connection from arriving after the relay has reconnected. With `'same-relay'`, the
   * publisher uses an exclusive queue as a lock, and publishes again only after RabbitMQ has closed the old connection. This
   * needs the `configure` permission for that queue, which is named after the publisher. `'none'` turns the protection off.
   * Default: `'same-relay'`.
   */
  readonly fence?: 'same-relay' | 'none'
}

export interface RabbitMqReaderOptions {
  /** The URL of RabbitMQ, in any form that `rabbitMqPublisher` accepts. */
  readonly url: RabbitMqPublisherOptions['url']
  /** The socket options for amqplib, such as `ca`, `cert` and `key` for TLS. */
  readonly socket?: Readonly<Record<string, unknown>>
  /** The names of the queues to read. */
  readonly queues: readonly string[]
  /** If true, reading deletes the messages from the queue. A quorum queue can only be read this way. Default: `false`. */
  readonly remove?: boolean
}

const mebibyte = 1024 * 1024
export const connectTimeoutMs = 5000

/** Checked separately, so that a message never shows a URL with a password. */
export const address: OptionRule = required({ check: () => undefined })

export const shardCount: OptionRule = numberOption({ min: 1, max: 16_384 })
export const duration: OptionRule = numberOption({ min: 1, max: longestTimerMs })

export const rabbitMqPublisherTable: TableOf<RabbitMqPublisherOptions> = {
  url: address,
  socket: objectOption(),
  exchange: required({
    check(value) {
      if (typeof value === 'function') return syncFunctionOption().check(value)
      return isShortText(value) ? undefined : 'must be a name of at most 255 bytes, or a function'
    },
  }),
  routingKey: syncFunctionOption(),
  shards: { ...shardCount, default: 1 },
  oneQueue: { ...flagOption(), default: false },
  exchanges: {
    check: (value) => (Array.isArray(value) && value.every(isShortText) ? undefined : 'must be a list of names'),
  },
  mandatory: {
    check: (value) =>
      typeof value === 'boolean' || typeof value === 'function' ? undefined : 'must be true, false or a function',
    default: true,
  },
  name: { ...nameOption(), default: 'inorder' },
  maxEventBytes: { ...numberOption({ min: 1, max: 128 * mebibyte }), default: 16 * mebibyte - 65_536 },
  maxRun: { ...numberOption({ min: 1, max: 10_000 }), default: 100 },
  maxRunInFlight: { ...numberOption({ min: 1, max: 10_000 }), default: 1 },
  cloudEvents: cloudEventsOption(),
  connectTimeoutMs: { ...duration, default: connectTimeoutMs },
  fence: { ...choiceOption('same-relay', 'none'), default: 'same-relay' },
}

export const rabbitMqReaderTable: TableOf<RabbitMqReaderOptions> = {
  url: address,
  socket: objectOption(),
  queues: required(listOption(textOption({ maxBytes: 255 }))),
  remove: { ...flagOption(), default: false },
}

export function isShortText(value: unknown): boolean {
  return typeof value === 'string' && Buffer.byteLength(value) <= 255
}

/** The options with their defaults. */
export interface Settings extends SessionSettings {
  readonly exchange: (event: OutboxEvent) => string
  readonly routingKey: (event: OutboxEvent) => string
  readonly exchanges: readonly string[]
  readonly mandatory: (event: OutboxEvent) => boolean
  readonly envelope: Envelope
  readonly alwaysMandatory: boolean
  readonly oneQueue: boolean
  readonly maxEventBytes: number
  readonly maxRun: number
  readonly maxRunInFlight: number
}

/**
 * Checks the options and fills in the defaults. Opens nothing.
 *
 * @throws OutboxError OPTIONS_INVALID with one problem per option.
 */
export function settingsOf(options: RabbitMqPublisherOptions): Settings {
  const problems = optionProblems(options, rabbitMqPublisherTable)
  const { url, exchange, shards, mandatory, ...rest } = fillDefaults(options, rabbitMqPublisherTable)
  const routingKey = options.routingKey === undefined ? topicOf : routing('The option routingKey', options.routingKey)
  const urls = urlsOf(url, problems)
  refuseProblems('rabbitMqPublisher', problems)
  warnOfIgnored('rabbitMqPublisher', ignoredOf(urls, options.socket ?? {}))
  return {
    ...rest,
    urls,
    socket: options.socket ?? {},
    exchange: typeof exchange === 'function' ? routing('The option exchange', exchange) : () => exchange,
    routingKey: shards === 1 ? routingKey : (event) => `${routingKey(event)}.${shardOf(event, shards)}`,
    exchanges: options.exchanges ?? (typeof exchange === 'string' ? [exchange] : []),
    mandatory: typeof mandatory === 'function' ? withoutPromise('mandatory', mandatory, true) : () => mandatory,
    envelope: envelopeFor(options.cloudEvents),
    alwaysMandatory: mandatory === true,
  }
}

export interface ReaderSettings extends ConnectionSettings {
  readonly queues: readonly string[]
  readonly remove: boolean
}

/** @throws OutboxError OPTIONS_INVALID with one problem per option. */
export function readerSettingsOf(options: RabbitMqReaderOptions): ReaderSettings {
  const problems = optionProblems(options, rabbitMqReaderTable)
  const urls = urlsOf(options.url, problems)
  refuseProblems('rabbitMqReader', problems)
  const { socket = {}, queues, remove } = fillDefaults(options, rabbitMqReaderTable)
  warnOfIgnored('rabbitMqReader', ignoredOf(urls, socket))
  return { urls, socket, queues: [...new Set(queues)], remove, name: 'inorder-reader', connectTimeoutMs }
}

export function urlsOf(
  url: RabbitMqPublisherOptions['url'] | undefined,
  problems: Problem[],
): readonly (string | Options.Connect)[] {
  const given = Array.isArray(url) ? (url as readonly (string | Options.Connect)[]) : [url as string | Options.Connect]
  // A URL object fits the type of connection options, but amqplib cannot read it.
  const urls = given.map((each) => (each instanceof URL ? each.href : each))
  if (url !== undefined && !(urls.length > 0 && urls.every(isAddress)))
    problems.push({ path: 'url', message: 'must be an amqp:// or amqps:// URL, connection options, or a list of them' })
  return urls
}

function topicOf({ topic }: OutboxEvent): string {
  return topic
}

function isAddress(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return true
  return typeof value === 'string' && /^amqps?:\/\//.test(value) && URL.canParse(value)
}
