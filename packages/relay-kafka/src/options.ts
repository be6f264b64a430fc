import type { OutboxEvent, Problem } from '@inorder/core'
import {
  choiceOption,
  type ClientOptionRule,
  fillDefaults,
  type Filled,
  flagOption,
  longestTimerMs,
  nameOption,
  numberOption,
  objectOption,
  optionProblems,
  refuseProblems,
  required,
  routing,
  syncFunctionOption,
  type TableOf,
} from '@inorder/core/adapter'
import { cloudEventsOption, type CloudEventsOptions, type Envelope, envelopeFor } from '@inorder/core/cloudevents'

const compressions = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const

export type Compression = (typeof compressions)[number]

/** The options of the publisher. Only the configuration of the client depends on the client. */
export interface PublisherOptions<Config> {
  /**
   * The configuration of the client: brokers, TLS, SASL, client id. Required. Only options for reaching the cluster
   * are used: serializers are refused, and a process warning names the rest. The publisher creates its own clients,
   * because a producer shared with other code loses acknowledged events.
   */
  readonly config: Config
  /** Name of the publisher in logs. Default `kafka`. */
  readonly name?: string
  /** The Kafka topic of an event. Default: its topic. Pure; the same for all events of a key. */
  readonly topic?: (event: OutboxEvent) => string
  /**
   * Number of partitions for keys, instead of all partitions of the topic. When it is set, added partitions move no
   * key. Minimum 1, at most what every topic has. With 1 everything is in one order.
   */
  readonly partitions?: number
  /** Topics that `check` reads before any event was published to them. Default: those with published events. */
  readonly topics?: readonly string[]
  /**
   * Largest record in bytes: payload, key and headers. Default 1,000,000, slightly less than the default of a topic's
   * `max.message.bytes` (1,048,588). Minimum 1, maximum 64 MiB. A larger event fails immediately.
   */
  readonly maxEventBytes?: number
  /** Most bytes in one record batch. Default 1,000,000, minimum 1. A larger event is sent alone. */
  readonly maxBatchBytes?: number
  /** Most events of a key in one batch. Default 1,000, minimum 1. */
  readonly maxRun?: number
  /** Compression of batches. Default `none`. With kafkajs all but gzip need a registered codec. */
  readonly compression?: Compression
  /**
   * Lets Kafka drop a batch that the client sent twice. Default true. Set false for brokers that refuse it: there are
   * more duplicates, but no lost events.
   */
  readonly idempotent?: boolean
  /**
   * Makes every event a CloudEvent 1.0: attributes as headers with the prefix `ce_`, and an unchanged payload. Default:
   * off. An event then fails immediately if it has its own header with the prefix `ce_`, or if its key or type has a
   * character that no attribute may contain.
   */
  readonly cloudEvents?: CloudEventsOptions
  /** How long opening a connection may take until it is usable, in milliseconds. Default 8,000, minimum 1. */
  readonly connectTimeoutMs?: number
  /** How long one request may take before the client retries, in milliseconds. Default 5,000, minimum 100. */
  readonly requestTimeoutMs?: number
  /**
   * Longest time to use a known number of partitions before it is read again, in milliseconds. Default 60,000, minimum
   * 1.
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
