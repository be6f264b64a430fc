import { type Logger, loggerOption } from './contract/logger.ts'
import {
  checkOptions,
  choiceOption,
  clientOption,
  fillDefaults,
  type Filled,
  flagOption,
  functionOption,
  listOption,
  numberOption,
  objectOption,
  optionProblems,
  type OptionRule,
  type OptionTable,
  refuseProblems,
  required,
  rulesOf,
  schemaOption,
  type TableOf,
  textOption,
} from './contract/option-table.ts'
import type { Problem } from './contract/errors.ts'
import type { EventRegistry, EventSchemas } from './contract/event-registry.ts'
import type { Publisher, PublisherDefaults } from './contract/publisher.ts'
import { defaultRetainMs, retainOption } from './contract/retention.ts'
import type { RelaySignal, SignalEvent } from './contract/signals.ts'
import type { SqlClient } from './contract/sql-client.ts'
import type { Serialize } from './contract/event.ts'
import { syncFunctionOption } from './contract/user-functions.ts'
import { longestTimerMs } from './contract/waits.ts'

/** Options of an outbox. */
export interface OutboxOptions<Tx, Db, Given extends Tx = Tx, Schemas extends EventSchemas = never> {
  /** The PostgreSQL client: `fromPg(pool)`. */
  readonly client: SqlClient<Tx, Db, Given>
  /** Schema that holds the tables, at most 63 bytes. Default `outbox`. A second outbox is a second schema. */
  readonly schema?: string
  /**
   * Largest payload in bytes that `enqueue` accepts. Default 1 MiB, minimum 1, at most 64 MiB, the limit of the table.
   * Keep it below `maxEventBytes` of your publisher.
   */
  readonly maxPayloadBytes?: number
  /** Encodes a payload that is neither bytes nor null. Default: strict JSON. */
  readonly serialize?: Serialize
  /** The `logger` of its relays. Default: none. */
  readonly logger?: Logger
  /**
   * Every event that may be enqueued, from `defineEvents`: its schema, key and topic. Default: any event, with topic
   * and key in the call. Costs two validations of each event, one of them of the stored bytes.
   */
  readonly events?: EventRegistry<Schemas>
  /**
   * Whether writers of a key wait for each other until commit, so that the lower id always commits first. Needed for
   * keys that nothing else in the transaction serialises, such as the lock on the order's own row. Default false.
   *
   * Every writer must do it. `migrate` stores the setting for the SQL function `enqueue`; a plain INSERT must call
   * `outbox.lock_keys(topics, keys)` in a statement before it, or it does not wait. Under REPEATABLE READ and
   * SERIALIZABLE the order holds too, but the transaction may read data from before the previous writer's commit.
   *
   * It costs a statement per call, and waiting: for transactions with the same key, for 1 in 1,024 of those with
   * another one, and with `total` ordering for every one. Keys of one call are locked in a fixed order. Two
   * transactions that lock keys in several calls, crosswise, deadlock as with any row lock, and one of them gets 40P01.
   */
  readonly serializeWrites?: boolean
  /**
   * Returns the trace headers of the code that calls `enqueue`: `traceContext` of `@inorder/telemetry`. Called once for
   * each call of `enqueue`, before anything that waits. Its headers are added to each event for which the caller gave
   * none of them. An error that it throws refuses the call. Default: none. The SQL function `enqueue` does not use it.
   */
  readonly traceContext?: () => Readonly<Record<string, string>>
}

/** Options of a relay. */
export interface RelayOptions {
  /** The broker side: a publisher of an adapter. */
  readonly publisher: Publisher
  /** Relays of one group share the work; groups with other topics publish in parallel. Default `default`. */
  readonly group?: string
  /** Topics of the group. Default: all. A topic in two groups is refused at start. */
  readonly topics?: readonly string[]
  /**
   * Wait between two polls while events come without a wake-up, in ms. Default 10, minimum 1. Half of it is their usual
   * delay. Otherwise a relay slows down to `pollMaxMs`.
   */
  readonly pollMinMs?: number
  /** Longest wait between two polls, in ms. Default 200, minimum 1. An idle relay sends one statement in that time. */
  readonly pollMaxMs?: number
  /** Events that one poll returns. Default and maximum 1,000, minimum 1. In a backlog, a fifth more of the newest. */
  readonly pollLimit?: number
  /**
   * Events of one key that are published in one call. Default and maximum 100, minimum 1: each event waits for the
   * previous one's acknowledgement.
   */
  readonly batchSize?: number
  /** Payload bytes of one call. Default 1 MiB, minimum 1. A larger event is published alone. */
  readonly batchBytes?: number
  /**
   * Events in flight in this relay. Default 10,000, or what the publisher suggests: 16 for handlers. Minimum 1. While slow
   * calls take all room, each destination with nothing in flight may still send one event.
   */
  readonly maxInFlight?: number
  /**
   * Payload bytes in flight in this relay, apart from one event larger than half of it or than four batches. Default 64
   * MiB, minimum 1. One destination gets at most half. It has the same exception as `maxInFlight`.
   */
  readonly maxInFlightBytes?: number
  /**
   * Events in flight to one destination. Default a quarter of `maxInFlight`. Next to other destinations, one gets at most
   * half of what they leave. Those whose calls take over a second share this limit while other calls are quicker.
   */
  readonly maxInFlightPerDestination?: number
  /**
   * Events a second, over all relays of the group. `{ billing: 10 }` limits a topic over all its destinations, or a
   * destination. A number alone holds for each destination, so for each shard. Default: no limit. Must be above 0. Each
   * relay sends as much of it as it has of the keys, so that a group with few keys may stay below it. Repeated attempts
   * count. The outboxes of one `relayMany` share it. Give all relays of a group the same value.
   */
  readonly maxPerSecond?: number | Readonly<Record<string, number>>
  /**
   * How long a publish call may take, in ms. Default 5,000, or what the publisher needs if that is more: 30,000 for
   * Kafka. Minimum 1. After it the outcome is unknown.
   */
  readonly publishTimeoutMs?: number
  /**
   * How long the publisher may take to end an aborted call, in ms. Default 1,000. After it the publisher is replaced.
   */
  readonly publishGraceMs?: number
  /**
   * How long a relay keeps its slots without a heartbeat, in ms. Default 10,000, minimum 300. Renewed three times in
   * that time. Other relays replace a killed process sooner, unless it connected through a pooler.
   */
  readonly leaseMs?: number
  /** First wait after a counted failure, in ms. Default 1,000, or what the publisher suggests. 0 retries at the next poll. */
  readonly backoffMinMs?: number
  /** Longest wait after a counted failure, in ms. Default 60,000, or what the publisher suggests. */
  readonly backoffMaxMs?: number
  /**
   * Counted failures until an event fails. Default 10, or what the publisher suggests. Minimum 1. Infinity retries without a
   * limit, for strict ordering.
   */
  readonly maxAttempts?: number
  /**
   * What happens to the key of an event whose attempts ran out: `skip` continues without the event (default), `block`
   * keeps the event and blocks the key until an operator acts. `continue` and `hold` are their old names.
   */
  readonly onExhausted?: 'skip' | 'block' | 'continue' | 'hold'
  /** First pause of an unavailable destination, in ms. Default 100. It doubles up to `breakerMaxMs`. */
  readonly breakerMinMs?: number
  /**
   * Longest pause of an unavailable destination, in ms. Default 1,000, or what the publisher suggests. After a recovery,
   * events wait up to this long.
   */
  readonly breakerMaxMs?: number
  /**
   * How long a published event stays for audit and replay, in ms. Default 7 days, minimum 0: it is deleted as soon as it
   * is acknowledged, which also forgets its id, so that a second enqueue of it is a new event. Infinity keeps everything.
   * The database stores it for the topics of the group, and the longest wish for a topic wins. The default never shortens
   * what the group has stored.
   */
  readonly retainPublishedMs?: number
  /** How often a part of the continuous background sweep runs, in ms. Default 1,000, minimum 10. Many dead rows slow it down. */
  readonly sweepIntervalMs?: number
  /**
   * A statement that takes longer times out with its connection, in ms. Default 30,000, minimum 100. This is also the
   * longest standstill of a relay whose connection the network dropped silently: it keeps its keys, because its lease
   * is renewed over another session, and `health().sinceLastFindMs` grows. A shorter one also ends statements that are
   * only slow, on a server under load.
   */
  readonly statementTimeoutMs?: number
  /** Whether to listen for wake-ups of other processes. Default true. A relay that cannot listen only polls. */
  readonly listen?: boolean
  /** Called when an event becomes `failed` or `held`: alert someone. Errors it throws are reported, not raised. */
  readonly onFailed?: (event: SignalEvent, cause: unknown) => void | Promise<void>
  /**
   * Gets what needs a person, at a bounded rate: pino, or `console`. Default: process warnings, unless `onSignal` is set.
   */
  readonly logger?: Logger
  /** Called with every signal of the relay. Must be quick and must not throw. */
  readonly onSignal?: (signal: RelaySignal) => void
  /** Source of the jitter, from 0 to 1, for reproducible tests. Default Math.random. Any other value counts as 1. */
  readonly random?: () => number
  /** @deprecated Use `pollLimit`. */
  readonly findLimit?: number
  /** @deprecated Use `batchSize`. */
  readonly maxRun?: number
  /** @deprecated Use `batchBytes`. */
  readonly maxRunBytes?: number
  /** @deprecated Use `backoffMinMs`. */
  readonly backoffBaseMs?: number
  /** @deprecated Use `backoffMaxMs`. */
  readonly backoffCapMs?: number
}

type OldName = 'findLimit' | 'maxRun' | 'maxRunBytes' | 'backoffBaseMs' | 'backoffCapMs'

const mebibyte = 1024 * 1024
const ms = (min: number): ReturnType<typeof numberOption> => numberOption({ min, max: longestTimerMs, integer: false })

export const outboxTable: TableOf<OutboxOptions<unknown, unknown>, 'serializeWrites'> = {
  client: required(clientOption()),
  schema: { ...schemaOption(), default: 'outbox' },
  maxPayloadBytes: { ...numberOption({ min: 1, max: 64 * mebibyte }), default: mebibyte },
  serialize: syncFunctionOption(),
  events: objectOption('definitions', 'parse', 'decode'),
  serializeWrites: flagOption(),
  traceContext: functionOption(),
  logger: loggerOption(),
}

/** The values of `onExhausted`, with the names of earlier versions. */
const exhaustedChoices = { skip: 'skip', block: 'block', continue: 'skip', hold: 'block' } as const
const currentChoice = choiceOption('skip', 'block')

const isRate = (value: unknown): boolean => typeof value === 'number' && value > 0 && value < Infinity
const rateRule: OptionRule = {
  check(value) {
    if (isRate(value)) return undefined
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      return 'must be a number above 0, or an object with such a number for each destination'
    const wrong = Object.entries(value).find(([, rate]) => !isRate(rate))
    return wrong && `must have a number above 0 for ${wrong[0]}, which has ${String(wrong[1])}`
  },
}

const longestBackoffMs = 60_000

export const relayTable: TableOf<Omit<RelayOptions, OldName>, 'maxPerSecond'> = {
  publisher: required(objectOption('name', 'capabilities', 'connect', 'destination', 'publish', 'check', 'close')),
  group: { ...textOption({ maxBytes: 255 }), default: 'default' },
  topics: listOption(textOption({ maxBytes: 255 })),
  pollMinMs: { ...ms(1), default: 10 },
  pollMaxMs: { ...ms(1), default: ({ pollMinMs }) => atLeast(200, pollMinMs) },
  pollLimit: { ...numberOption({ min: 1, max: 1000 }), oldName: 'findLimit', default: 1000 },
  batchSize: { ...numberOption({ min: 1, max: 100 }), oldName: 'maxRun', default: 100 },
  batchBytes: { ...numberOption({ min: 1 }), oldName: 'maxRunBytes', default: mebibyte },
  maxInFlight: {
    ...numberOption({ min: 1, max: 1_000_000 }),
    default: (options) =>
      (options.maxInFlightPerDestination === undefined ? suggestions(options).maxInFlight : undefined) ?? 10_000,
  },
  maxInFlightBytes: { ...numberOption({ min: 1 }), default: 64 * mebibyte },
  maxInFlightPerDestination: {
    ...numberOption({ min: 1 }),
    default: ({ maxInFlight }) => Math.ceil(atLeast(1, maxInFlight) / 4),
  },
  maxPerSecond: rateRule,
  publishTimeoutMs: { ...ms(1), default: (options) => atLeast(5000, capabilitiesOf(options).publishTimeoutMs) },
  publishGraceMs: { ...ms(0), default: 1000 },
  leaseMs: { ...ms(300), default: 10_000 },
  // A suggestion of the publisher never contradicts what the user has set.
  backoffMinMs: {
    ...ms(0),
    oldName: 'backoffBaseMs',
    default(options) {
      const { backoffMinMs: first, backoffMaxMs: longest = longestBackoffMs } = suggestions(options)
      const most = typeof options.backoffMaxMs === 'number' ? options.backoffMaxMs : longest
      return typeof first === 'number' ? Math.min(first, most) : 1000
    },
  },
  backoffMaxMs: {
    ...ms(0),
    oldName: 'backoffCapMs',
    default: (options) => atLeast(suggestions(options).backoffMaxMs ?? longestBackoffMs, options.backoffMinMs),
  },
  maxAttempts: {
    ...numberOption({ min: 1, max: 2147483647, infinite: true }),
    default: (options) => suggestions(options).maxAttempts ?? 10,
  },
  onExhausted: {
    check: (value) => (value === 'continue' || value === 'hold' ? undefined : currentChoice.check(value)),
    default: 'skip',
  },
  breakerMinMs: { ...ms(1), default: 100 },
  breakerMaxMs: {
    ...ms(1),
    default: (options) => atLeast(suggestions(options).breakerMaxMs ?? 1000, options.breakerMinMs),
  },
  retainPublishedMs: { ...retainOption(), default: defaultRetainMs },
  sweepIntervalMs: { ...ms(10), default: 1000 },
  statementTimeoutMs: { ...ms(100), default: 30_000 },
  listen: { ...flagOption(), default: true },
  onFailed: functionOption(),
  logger: loggerOption(),
  onSignal: functionOption(),
  random: functionOption(),
}

const retryTable = rulesOf(relayTable, ['backoffMinMs', 'backoffMaxMs', 'maxAttempts'])
const suggestionTable = { ...retryTable, ...rulesOf(relayTable, ['breakerMaxMs', 'maxInFlight']) }

/** Capabilities that a relay calculates with: invalid values would stop it silently. */
const capabilityTable: OptionTable = {
  maxEventBytes: required(numberOption({ min: 1, infinite: true })),
  maxRun: required(numberOption({ min: 1, infinite: true })),
  dedupeWindowMs: required(numberOption({ min: 0, integer: false, infinite: true })),
  publishTimeoutMs: ms(0),
  defaults: {
    check: (value) =>
      optionProblems(value as object, suggestionTable).map(({ path, message }) => `${path} ${message}`)[0],
  },
}

export type OutboxSettings<Tx, Db, Given extends Tx, Schemas extends EventSchemas> = Filled<
  OutboxOptions<Tx, Db, Given, Schemas>,
  typeof outboxTable
>

export function readOutboxOptions<Tx, Db, Given extends Tx, Schemas extends EventSchemas = never>(
  given: OutboxOptions<Tx, Db, Given, Schemas>,
): OutboxSettings<Tx, Db, Given, Schemas> {
  checkOptions('createOutbox', given, outboxTable)
  return fillDefaults(given, outboxTable)
}

export interface RelaySettings
  extends Omit<Filled<RelayOptions, typeof relayTable>, 'topics' | 'logger' | 'onFailed' | 'onSignal' | OldName> {
  readonly onExhausted: 'skip' | 'block'
  readonly topics: readonly string[] | null
  readonly isRetentionExplicit: boolean
  readonly random: () => number
  readonly logger?: Logger | undefined
  readonly onFailed?: RelayOptions['onFailed'] | undefined
  readonly onSignal?: RelayOptions['onSignal'] | undefined
}

export function readRelayOptions(options: RelayOptions, owner = 'outbox.relay'): RelaySettings {
  const problems: Problem[] = optionProblems(options, relayTable)
  if (problems.length === 0) problems.push(...capabilityProblems(options))
  const settings = fillDefaults(options, relayTable)
  problems.push(
    ...tooSmall('pollMaxMs', settings.pollMaxMs, 'pollMinMs', settings.pollMinMs),
    ...backoffProblems(settings, options),
    ...tooSmall('breakerMaxMs', settings.breakerMaxMs, 'breakerMinMs', settings.breakerMinMs),
  )
  refuseProblems(owner, problems)
  return {
    ...settings,
    topics: settings.topics ?? null,
    onExhausted: exhaustedChoices[settings.onExhausted],
    isRetentionExplicit: options.retainPublishedMs !== undefined,
    random: settings.random ?? Math.random,
  }
}

/**
 * How long a healthy relay with these options may go without a poll, in ms: it may run a statement, wait while idle, wait for
 * its slowest publish call when full, and pause after an error.
 */
export function longestPollGapMs(options: Omit<RelayOptions, 'onFailed' | 'onSignal'>): number {
  const { statementTimeoutMs, pollMaxMs, publishTimeoutMs, publishGraceMs } = fillDefaults(options, relayTable)
  return statementTimeoutMs + pollMaxMs + publishTimeoutMs + publishGraceMs + 15_000
}

/** Options of a relay that decide when a rejected event is retried. */
export type RetryRules = Pick<
  RelayOptions,
  'backoffMinMs' | 'backoffMaxMs' | 'maxAttempts' | 'backoffBaseMs' | 'backoffCapMs'
>

export type RetrySettings = Required<Omit<RetryRules, OldName>>

export function readRetryRules(given: RetryRules, suggested?: PublisherDefaults): RetrySettings {
  refuseProblems('retrySchedule', optionProblems(given, retryTable))
  const settings = fillDefaults({ ...given, publisher: { capabilities: { defaults: suggested } } }, relayTable)
  refuseProblems('retrySchedule', backoffProblems(settings, given))
  return settings
}

/** Defaults are filled in before a wrong publisher is refused. */
function capabilitiesOf({
  publisher,
}: {
  readonly publisher?: Partial<Publisher>
}): Partial<Publisher['capabilities']> {
  return publisher?.capabilities ?? {}
}

function suggestions(options: RelayOptions): PublisherDefaults {
  return capabilitiesOf(options).defaults ?? {}
}

function backoffProblems(settings: RetrySettings, given: RetryRules): Problem[] {
  const name = 'backoffCapMs' in Object(given) ? 'backoffCapMs' : 'backoffMaxMs'
  return tooSmall(name, settings.backoffMaxMs, 'backoffMinMs', settings.backoffMinMs)
}

/** A value that is not a number is refused by its own rule, and must not throw before that. */
function atLeast(usual: number, least: unknown): number {
  return typeof least === 'number' ? Math.max(usual, least) : usual
}

function capabilityProblems(options: RelayOptions): Problem[] {
  const { maxEventBytes, maxRun, dedupe, publishTimeoutMs, defaults } = capabilitiesOf(options)
  return optionProblems(
    { maxEventBytes, maxRun, dedupeWindowMs: dedupe?.windowMs, publishTimeoutMs, defaults },
    capabilityTable,
  ).map(({ path, message }) => ({ path: 'publisher', message: `its capability ${path} ${message}` }))
}

/** Only numbers are compared; any other value has its own problem. */
function tooSmall(name: string, value: unknown, other: string, least: unknown): Problem[] {
  return typeof value === 'number' && typeof least === 'number' && value < least
    ? [{ path: name, message: `must not be below ${other} (${String(least)}), got ${String(value)}` }]
    : []
}
