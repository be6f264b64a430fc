import type { CloudEventsOptions, OutboxEvent, Problem } from '@inorder/core'
import {
  choiceOption,
  fillDefaults,
  type Filled,
  flagOption,
  nameOption,
  numberOption,
  objectOption,
  optionProblems,
  refuseProblems,
  required,
  routing,
  syncFunctionOption,
} from '@inorder/core/adapter'
import {
  type ClientOptionRule,
  cloudEventsOption,
  type Envelope,
  envelopeFor,
  longestTimerMs,
  type TableOf,
} from '@inorder/core/internal/kit'

const compressions = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const

export type Compression = (typeof compressions)[number]

/** The options of the publisher. Only the configuration of the client depends on the client. */
export interface PublisherOptions<Config> {
  /**
   * How to reach Kafka, in the format of your Kafka client: brokers, TLS, SASL, logging and client id. Settings for retries,
   * request timeouts and serializers are refused, and other settings are ignored with a process warning. You cannot pass an
   * existing producer, because a producer that is shared with other code can lose acknowledged events.
   */
  readonly config: Config
  /** The name of the publisher in logs. Default: `'kafka'`. */
  readonly name?: string
  /**
   * A function that returns the Kafka topic for an event, for example to add a prefix. It must always return the same Kafka
   * topic for events that have to stay in order. Default: the event's topic.
   */
  readonly topic?: (event: OutboxEvent) => string
  /**
   * Spreads the keys over this many partitions, even if the Kafka topic has more. Set it so that adding partitions later
   * does not move keys and break their order. The option applies to every topic, so each must have at least this many
   * partitions, and setting it moves the keys of a topic that already uses more. With 1, all events go to the first partition.
   * Default: all partitions.
   */
  readonly partitions?: number
  /**
   * The Kafka topics that the publisher's health check inspects even before an event was published to them. List them so
   * that the command `doctor` finds a mistake before the first event does. Default: none.
   */
  readonly topics?: readonly string[]
  /**
   * The largest record that is published, in bytes, including its key and headers. A larger event fails immediately. If you
   * raise it, also raise the topic's `max.message.bytes`, which Kafka sets to 1,048,588. The maximum is 64 MiB.
   * Default: 1,000,000.
   */
  readonly maxEventBytes?: number
  /**
   * The most bytes in one record batch, and in a request that several partitions share. Keep it below the topic's
   * `max.message.bytes`. An event that is larger than this is sent alone. Default: 1,000,000.
   */
  readonly maxBatchBytes?: number
  /**
   * The most events of one key that the publisher accepts in one call. The relay's `batchSize` also applies. Default: 1,000.
   */
  readonly maxRun?: number
  /**
   * How record batches are compressed, such as `'gzip'`. With kafkajs, you must register a codec for any other compression
   * than gzip. Default: `'none'`.
   */
  readonly compression?: Compression
  /**
   * If true, the producer is idempotent, so Kafka drops a batch that the client sent twice. Turn it off only if your broker
   * refuses idempotent producers. You then get more duplicates, but lose no events. Default: `true`.
   */
  readonly idempotent?: boolean
  /**
   * Publishes every event as a CloudEvent 1.0, for example with `{ source: '/orders' }`. The attributes become headers that
   * begin with `ce_`, and the payload is unchanged. An event then fails immediately if one of its own headers begins with
   * `ce_`, or if its key or type has a character that CloudEvents forbids. Default: off.
   */
  readonly cloudEvents?: CloudEventsOptions
  /** How long it may take to open a connection, in milliseconds. Raise it on a slow network. Default: 8 seconds. */
  readonly connectTimeoutMs?: number
  /**
   * How long the Kafka client waits for the answer to a request before it retries, in milliseconds. The minimum is 100.
   * Default: 5 seconds.
   */
  readonly requestTimeoutMs?: number
  /**
   * How long the publisher caches the number of partitions of a topic, in milliseconds. Lower it to notice added partitions
   * sooner. Default: 1 minute.
   */
  readonly metadataMaxAgeMs?: number
}

const maxBytes = 64 * 1024 * 1024

export const kafkaPublisherTable: TableOf<PublisherOptions<unknown>, 'partitions'> = {
  config: required(objectOption()),
  name: { ...nameOption(), default: 'kafka' },
  topic: syncFunctionOption(),
  partitions: numberOption({ min: 1, max: 1_000_000 }),
  topics: {
    check(value) {
      const fits = Array.isArray(value) && value.every((topic) => typeof topic === 'string' && topic !== '')
      return fits ? undefined : 'must be a list of topic names'
    },
  },
  maxEventBytes: { ...numberOption({ min: 1, max: maxBytes }), default: 1_000_000 },
  maxBatchBytes: { ...numberOption({ min: 1, max: maxBytes }), default: 1_000_000 },
  maxRun: { ...numberOption({ min: 1, max: 100_000 }), default: 1000 },
  compression: { ...choiceOption(...compressions), default: 'none' },
  idempotent: { ...flagOption(), default: true },
  cloudEvents: cloudEventsOption(),
  connectTimeoutMs: { ...numberOption({ min: 1, max: longestTimerMs }), default: 8000 },
  requestTimeoutMs: { ...numberOption({ min: 100, max: longestTimerMs }), default: 5000 },
  metadataMaxAgeMs: { ...numberOption({ min: 1, max: longestTimerMs }), default: 60_000 },
}

/** The options with their defaults. */
export interface Settings extends Filled<Omit<PublisherOptions<unknown>, 'config'>, typeof kafkaPublisherTable> {
  readonly topic: (event: OutboxEvent) => string
  readonly topics: readonly string[]
  readonly envelope: Envelope
}

/**
 * Checks the options and fills in the defaults. Opens nothing. `clientProblems` is what the client finds wrong.
 *
 * @throws OutboxError OPTIONS_INVALID with one problem per option.
 */
export function settingsOf(options: PublisherOptions<unknown>, clientProblems: readonly Problem[]): Settings {
  refuseProblems('kafkaPublisher', [...optionProblems(options, kafkaPublisherTable), ...clientProblems])
  const { topic, topics = [] } = options
  return {
    ...fillDefaults(options, kafkaPublisherTable),
    topic: topic === undefined ? (event) => event.topic : routing('The option topic', topic),
    topics,
    envelope: envelopeFor(options.cloudEvents),
  }
}

/** The rule of a client's setting that affects order and loss. */
export const decidedHere: ClientOptionRule = { refused: 'is decided by this package. Leave it out' }
