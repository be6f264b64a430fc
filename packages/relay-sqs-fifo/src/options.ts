import type { OutboxEvent, Problem } from '@inorder/core'
import {
  acceptOption,
  choiceOption,
  fillDefaults,
  listOption,
  nameOption,
  numberOption,
  objectOption,
  optionProblems,
  type OptionRule,
  type OptionTable,
  refuseProblems,
  required,
  type Risks,
  routing,
  syncFunctionOption,
  type TableOf,
  textOption,
} from '@inorder/core/adapter'
import { cloudEventsOption, type CloudEventsOptions, envelopeFor } from '@inorder/core/cloudevents'
import { SQSClient, type SQSClientConfig } from '@aws-sdk/client-sqs'
import { clientConfig } from './client-options.ts'
import type { MessageForm } from './record.ts'
import type { Service } from './sqs-or-sns.ts'

export interface SqsFifoPublisherOptions {
  /** A client of yours. It is shared and never destroyed. At most one of `client` and `config`. */
  readonly client?: SQSClient
  /** The configuration of a client that the publisher creates, with finite timeouts. */
  readonly config?: SQSClientConfig
  /**
   * The queue: its name, URL or ARN, which ends with `.fifo`; or a function from the event to one, the same for all
   * events of a key. Required.
   */
  readonly queue: string | ((event: OutboxEvent) => string)
  /** Queues that `check` reads before any message was sent to them. Default: `queue`, if it is a string. */
  readonly queues?: readonly string[]
  /** Name of the publisher in logs. Default `'sqs-fifo'`. */
  readonly name?: string
  /** One message group for each key, or one for all, in which everything is in one order. Default `key`. */
  readonly groupBy?: 'key' | 'queue'
  /**
   * How identity and headers are sent: as message attributes, at most ten, the rest packed into the last; or in a body
   * that is a JSON object with `headers`, `payload` and `encoding`. Default `attributes`.
   */
  readonly format?: 'attributes' | 'structured'
  /**
   * What to do with a payload that SQS refuses: invalid UTF-8, control characters, null or empty. `refuse` fails the
   * event immediately and names the position; `base64` sends it with the attribute `outbox-encoding`. Default `refuse`.
   */
  readonly binary?: 'refuse' | 'base64'
  /**
   * Makes every event a CloudEvent 1.0: the body is the event as JSON, with the payload as `data` or `data_base64`, and
   * the message attributes are those of the format `attributes`. It encodes every payload, so `format` and `binary` are
   * refused with it. Default: off. An event then fails immediately if it has its own header with the prefix `ce_`, or
   * if its key or type has a character that no attribute may contain.
   */
  readonly cloudEvents?: CloudEventsOptions
  /**
   * Largest message in bytes, body and attributes. Default 1,048,576, which is the limit of SQS; a queue's own
   * MaximumMessageSize may be lower. Minimum 1. A larger event fails immediately.
   */
  readonly maxEventBytes?: number
  /** Most events of a key in one call; each is a separate request. Default 10, minimum 1. */
  readonly maxRun?: number
  /** Most requests in flight to one queue. Default 16, minimum 1; the SDK opens 50 connections at most. */
  readonly concurrency?: number
}

export interface SqsFifoReaderOptions {
  /** A client of yours. It is shared and never destroyed. At most one of `client` and `config`. */
  readonly client?: SQSClient
  /** The configuration of a client that the reader creates, with finite timeouts. */
  readonly config?: SQSClientConfig
  /** The queues to empty: names, URLs or ARNs that end with `.fifo`, as for the publisher. Required. */
  readonly queues: readonly string[]
}

export interface SqsFifoReceiverOptions {
  /** A client of yours. It is shared and never destroyed. At most one of `client` and `config`. */
  readonly client?: SQSClient
  /** The configuration of a client that the receiver creates, with finite timeouts. */
  readonly config?: SQSClientConfig
  /** The URL of a FIFO queue that no other consumer reads. Its name or ARN works too. Required, unless you give it as `queue`. */
  readonly queueUrl: string
  /** Name of the receiver in logs. Default `sqs-fifo`. */
  readonly name?: string
  /**
   * Most pages of ten messages that a replica receives and stores at the same time. Default 8, minimum 1; the SDK opens
   * 50 connections at most. An idle replica has one request open.
   */
  readonly concurrency?: number
  /**
   * How long SQS hides received messages from other replicas, in milliseconds, rounded up to seconds. It replaces the
   * queue's own setting. Default 10,000, minimum 1,000, maximum 12 hours. The keys of a killed replica wait this long. A
   * shorter time causes more duplicates while the database is slow.
   */
  readonly visibilityTimeoutMs?: number
  /** Settings of the queue that can lose events, and that you cannot change. Default: the consumer refuses them. */
  readonly accept?: readonly 'redrive-policy'[]
}

/** The options of a receiver with `queue`, as the publisher calls it. */
export type SqsFifoQueueOptions = Omit<SqsFifoReceiverOptions, 'queueUrl'> & { readonly queue: string }

export const risks: Risks<'redrive-policy'> = {
  'redrive-policy': 'what moves to the dead-letter queue is missing, and is out of order if you move it back',
}

const clientTable = {
  client: objectOption('send', 'config'),
  config: objectOption(),
}

type SharedOptions = Omit<SqsFifoPublisherOptions, 'client' | 'config' | 'queue'> & { client?: object; config?: object }

/** Of the publishers of both services. */
export const publisherTable: TableOf<Omit<SharedOptions, 'name' | 'queues' | 'groupBy'>, 'maxEventBytes'> = {
  ...clientTable,
  format: { ...choiceOption('attributes', 'structured'), default: 'attributes' },
  binary: { ...choiceOption('refuse', 'base64'), default: 'refuse' },
  cloudEvents: cloudEventsOption(),
  maxEventBytes: numberOption({ min: 1, max: 1_048_576 }),
  maxRun: { ...numberOption({ min: 1, max: 1000 }), default: 10 },
  concurrency: { ...numberOption({ min: 1, max: 1000 }), default: 16 },
}

export const sqsPublisherTable: TableOf<SqsFifoPublisherOptions, 'maxEventBytes' | 'groupBy'> = {
  ...publisherTable,
  name: { ...nameOption(), default: 'sqs-fifo' },
  queue: required({
    check(value) {
      if (typeof value === 'function') return syncFunctionOption().check(value)
      return isFifo(value) ? undefined : 'must be the name, URL or ARN of a queue that ends with .fifo, or a function'
    },
  }),
  queues: {
    check: (value) =>
      Array.isArray(value) && value.every(isFifo) ? undefined : 'must be a list of queues that end with .fifo',
  },
  groupBy: choiceOption('key', 'queue'),
}

const readerTable: OptionTable = {
  ...clientTable,
  queues: required(
    listOption({
      check: (value) => (isFifo(value) ? undefined : 'must be the name, URL or ARN of a queue that ends with .fifo'),
    }),
  ),
}

export const sqsReceiverTable: TableOf<Omit<SqsFifoReceiverOptions, 'queueUrl'>> = {
  ...clientTable,
  name: { ...nameOption(), default: 'sqs-fifo' },
  concurrency: { ...numberOption({ min: 1, max: 1000 }), default: 8 },
  visibilityTimeoutMs: { ...numberOption({ min: 1000, max: 43_200_000 }), default: 10_000 },
  accept: acceptOption(risks),
}

/** Whether it names a FIFO queue, by name, URL or ARN. */
export function isFifo(value: unknown): boolean {
  return typeof value === 'string' && value.endsWith('.fifo')
}

/** A client, and how to close it. */
export type OpenClient = () => { readonly client: SQSClient; readonly end: () => void }

/** The options with their defaults. */
export interface Settings {
  readonly name: string
  readonly destination: (event: OutboxEvent) => string
  readonly destinations: readonly string[]
  readonly form: MessageForm
  readonly tombstones: boolean
  readonly maxEventBytes: number
  readonly maxRun: number
  readonly concurrency: number
}

/**
 * Checks the options and fills in the defaults. Opens nothing.
 *
 * @throws OutboxError OPTIONS_INVALID with one problem per option.
 */
export function settingsOf(
  options: SharedOptions,
  { owner, noun, mostBytes }: Service,
  table: Record<'name' | 'format' | 'binary' | 'maxRun' | 'concurrency', OptionRule & { default: unknown }>,
  [route, known]: readonly [route: SqsFifoPublisherOptions['queue'], known: readonly string[] | undefined],
): Settings {
  const { cloudEvents } = options
  const problems: Problem[] = []
  for (const name of ['format', 'binary'] as const)
    if (cloudEvents !== undefined && options[name] !== undefined)
      problems.push({ path: name, message: 'cannot be given together with cloudEvents, which decides it' })
  checkOptions(owner, options, table, problems)
  const { name, format, binary, maxRun, concurrency } = fillDefaults(options, table)
  return {
    name,
    destination: typeof route === 'function' ? routing(`The option ${noun}`, route) : () => route,
    destinations: known ?? (typeof route === 'string' ? [route] : []),
    form: {
      format,
      binary,
      envelope: envelopeFor(cloudEvents),
      oneGroup: options.groupBy === 'queue',
    },
    tombstones: cloudEvents !== undefined || options.binary === 'base64',
    maxEventBytes: options.maxEventBytes ?? mostBytes,
    maxRun,
    concurrency,
  }
}

/**
 * Checks the options of a reader and returns how to get its client. Opens nothing.
 *
 * @throws OutboxError OPTIONS_INVALID with one problem per option.
 */
export function readerClientOf(options: SqsFifoReaderOptions): OpenClient {
  checkOptions('sqsFifoReader', options, readerTable)
  return openerOf(options)
}

/** The options of a receiver with their defaults. */
export interface ReceiverSettings {
  readonly open: OpenClient
  readonly name: string
  /** Name, URL or ARN. */
  readonly queue: string
  readonly concurrency: number
  readonly visibilityS: number
}

/**
 * Checks the options of a receiver and fills in the defaults. Opens nothing.
 *
 * @throws OutboxError OPTIONS_INVALID with one problem per option.
 */
export function receiverSettingsOf(options: SqsFifoReceiverOptions | SqsFifoQueueOptions): ReceiverSettings {
  const named = 'queue' in Object(options) ? 'queue' : 'queueUrl'
  checkOptions('sqsFifoReceiver', options, { [named]: required(textOption({ maxBytes: 2048 })), ...sqsReceiverTable })
  const queue = 'queue' in options ? options.queue : options.queueUrl
  const { name, concurrency, visibilityTimeoutMs } = fillDefaults(options, sqsReceiverTable)
  return { open: openerOf(options), name, queue, concurrency, visibilityS: Math.ceil(visibilityTimeoutMs / 1000) }
}

function checkOptions(owner: string, options: object, allowed: OptionTable, more: readonly Problem[] = []): void {
  const problems = [...optionProblems(options, allowed), ...more]
  const { client, config } = options as Record<string, unknown>
  if (client !== undefined && config !== undefined)
    problems.push({ path: 'config', message: 'cannot be given together with client' })
  refuseProblems(owner, problems)
}

export function openerOf({ client, config }: Pick<SqsFifoPublisherOptions, 'client' | 'config'>): OpenClient {
  return () => {
    if (client !== undefined) return { client, end: () => undefined }
    const own = new SQSClient(clientConfig(config))
    return { client: own, end: () => own.destroy() }
  }
}
