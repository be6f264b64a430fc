import type { OutboxEvent, Problem } from '@inorder/core'
import {
  choiceOption,
  fillDefaults,
  flagOption,
  listOption,
  longestTimerMs,
  nameOption,
  numberOption,
  objectOption,
  optionProblems,
  type OptionRule,
  refuseProblems,
  required,
  routing,
  syncFunctionOption,
  type TableOf,
  textOption,
  warnOfIgnored,
  withoutPromise,
} from '@inorder/core/adapter'
import { cloudEventsOption, type CloudEventsOptions, type Envelope, envelopeFor } from '@inorder/core/cloudevents'
import type { Options } from 'amqplib'
import { ignoredOf } from './client-options.ts'
import type { ConnectionSettings } from './connection.ts'
import { shardOf } from './record.ts'
import type { SessionSettings } from './session.ts'

export interface RabbitMqPublisherOptions {
  /**
   * Address of RabbitMQ: a URL, connection options of amqplib, or a list of either that is tried in order. Required.
   */
  readonly url: string | Options.Connect | readonly (string | Options.Connect)[]
  /** Options of the socket, such as those of TLS. */
  readonly socket?: Readonly<Record<string, unknown>>
  /** The exchange, which must exist; `''` is the default exchange. Required. */
  readonly exchange: string | ((event: OutboxEvent) => string)
  /**
   * The routing key of an event before sharding, the same for all events of a key. Default: its topic. It is part of
   * the destination, with the exchange, so it should have few values. At most 255 bytes.
   */
  readonly routingKey?: (event: OutboxEvent) => string
  /**
   * Number of queues for the keys of a routing key: `.n` is appended to it, n being the CRC-32 of the key modulo their
   * number. Default 1, which appends nothing.
   */
  readonly shards?: number
  /** Whether everything goes to one queue, so that it is in one order. Default false. */
  readonly oneQueue?: boolean
  /** Exchanges that `check` reads before any event was published to them. Default: `exchange`, if it is a string. */
  readonly exchanges?: readonly string[]
  /**
   * Whether an event without a bound queue is a failure. Default true; a function decides by event. Use false for
   * events that may have no consumer: RabbitMQ acknowledges and drops them.
   */
  readonly mandatory?: boolean | ((event: OutboxEvent) => boolean)
  /** Name of the publisher in logs, of its connection and of its lock. Default `inorder`. */
  readonly name?: string
  /**
   * Largest payload in bytes. Default 16,711,680: the 16 MiB that RabbitMQ 4 accepts by default, less 64 KiB. Minimum
   * 1, maximum 128 MiB. A larger event fails immediately, because the server would close the channel for it.
   */
  readonly maxEventBytes?: number
  /** Most events of a key in one call. Default 100, minimum 1. */
  readonly maxRun?: number
  /**
   * Events of a key that wait for their confirm at the same time. Default 1: a queue can refuse an event and accept the
   * next, so only 1 always keeps the order of a key. Minimum 1.
   */
  readonly maxRunInFlight?: number
  /**
   * Makes every event a CloudEvent 1.0: attributes as headers with the prefix `ce_`, and an unchanged payload. Default:
   * off. An event then fails immediately if it has its own header with the prefix `ce_`, or if its key or type has a
   * character that no attribute may contain.
   */
  readonly cloudEvents?: CloudEventsOptions
  /** How long opening a connection may take until it is usable, in milliseconds. Default 5,000, minimum 1. */
  readonly connectTimeoutMs?: number
  /**
   * `same-relay` holds an exclusive queue, so that a new connection publishes only after the server has closed the
   * previous one. Needs the permission to configure a queue with the publisher's name. `none` needs neither. Default
   * `same-relay`.
   */
  readonly fence?: 'same-relay' | 'none'
}

export interface RabbitMqReaderOptions {
  /** Address of RabbitMQ, as for the publisher. Required. */
  readonly url: RabbitMqPublisherOptions['url']
  /** Options of the socket, such as those of TLS. */
  readonly socket?: Readonly<Record<string, unknown>>
  /** Names of the queues, read one at a time. Required. */
  readonly queues: readonly string[]
  /** Whether reading removes messages. Default false; quorum queues need true. */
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
