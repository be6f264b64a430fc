import { isDate } from 'node:util/types'
import { sessionsOfAConsumer } from '../connection/pool-budget.ts'
import type { Problem } from '../contract/errors.ts'
import type { OutboxEvent } from '../contract/event.ts'
import type { EventRegistry, EventSchemas, NamedEvent, SchemasOf } from '../contract/event-registry.ts'
import type { HandlerSet } from '../contract/handler-set.ts'
import type { Logger } from '../contract/logger.ts'
import {
  choiceOption,
  clientOption,
  fillDefaults,
  type Filled,
  functionOption,
  listOption,
  numberOption,
  objectOption,
  optionProblems,
  refuseProblems,
  required,
  rulesOf,
  type TableOf,
  textOption,
} from '../contract/option-table.ts'
import type { Receiver } from '../contract/receiver.ts'
import { retainOption } from '../contract/retention.ts'
import type { SignalEvent } from '../contract/signals.ts'
import type { SqlClient, TransactionFor } from '../contract/sql-client.ts'
import { syncFunctionOption } from '../contract/user-functions.ts'
import { handlerProblems } from '../handlers/named-handlers.ts'
import { relayTable } from '../options.ts'
import type { Decoder } from './decode/decoder.ts'
import { decoders } from './decode/foreign-event.ts'
import type { ConsumerSignal } from './signals.ts'

/** What a handler of a consumer receives next to its event. */
export interface ConsumerContext<Tx> {
  /** A transaction of your database library. Its writes commit once for each event. Do not commit or roll back yourself. */
  readonly tx: Tx
  /** Aborts at `handlerTimeoutMs`, or when the grace of a stop ends. Pass it on to every call that waits. */
  readonly signal: AbortSignal
}

/**
 * Applies an event. When it resolves, its transaction commits. When it throws, the transaction rolls back, and the error decides
 * what happens: `retryIn(ms)`, `retryAt(date)`, `transient(error)`, `permanent(error)`, or anything else, which is a failed
 * attempt. Effects outside `tx` happen at least once.
 */
export type ConsumerHandler<Tx, Event = OutboxEvent> = (event: Event, context: ConsumerContext<Tx>) => unknown

/** With a registry, each handler receives its own payload, decoded. Without one, payloads are bytes. */
export type ConsumerHandlers<Tx, Schemas extends EventSchemas = never> = [Schemas] extends [never]
  ? Readonly<Record<string, ConsumerHandler<Tx>>>
  : {
      readonly [Name in keyof Schemas & string]?: ConsumerHandler<Tx, NamedEvent<Schemas, Name>>
    }

/** The type of handlers in their own file: `HandlersFor<typeof client, typeof events>`. */
export type HandlersFor<Client, Events = never> = ConsumerHandlers<TransactionFor<Client>, SchemasOf<Events>>

export interface HandlerCall {
  readonly consumer: string
  /** The name of the handler, or the topic for `otherwise`. */
  readonly handler: string
  readonly event: OutboxEvent
}

/**
 * Calls `run` before its first `await`. That starts the handler, and rejects with the cause if its transaction does not commit.
 * Its own result and errors change no outcome.
 */
export type TraceHandler = (call: HandlerCall, run: () => Promise<void>) => unknown

export interface ConsumerOptions<Tx, Db, Given extends Tx = Tx, Schemas extends EventSchemas = never> {
  /**
   * The name that all replicas share: up to 57 lower-case letters, digits, underscores or hyphens. Their inbox is the
   * schema `inbox_` with this name.
   */
  readonly name: string
  /** The PostgreSQL client: `fromPg(pool)`. */
  readonly client: SqlClient<Tx, Db, Given>
  /** What begins the transactions of handlers, in the same database as `client`. Default: the pool or ORM of `client`. */
  readonly db?: NoInfer<Db>
  /** The broker side: a receiver of an adapter, or a list of them for several queues. */
  readonly receiver: Receiver | readonly Receiver[]
  /** The consumer group on Kafka and Redis, which no other consumer may use. Default: `name`. */
  readonly group?: string
  /**
   * Where a new group begins on Kafka and Redis: at a past time, or with `now` at the consumer's first start, which the inbox remembers. A group
   * that has a position continues there. Default: at the oldest message.
   */
  readonly startAt?: 'now' | Date
  /** Reads other producers: `cloudevents`, `debezium` or your function. Messages of Inorder are always read. Default: others are held as unreadable. */
  readonly decode?: 'cloudevents' | 'debezium' | Decoder
  /** An event goes to the handler of its type, or else of its topic. */
  readonly handlers: NoInfer<ConsumerHandlers<Given, Schemas>>
  /** For events without a named handler. Default: the inbox records them as skipped, and keeps them for a replay. */
  readonly otherwise?: NoInfer<ConsumerHandler<Given>>
  /** Decodes and types payloads, from `defineEvents`. A payload that its schema refuses is held immediately. Default: bytes. */
  readonly events?: EventRegistry<Schemas>
  /**
   * Handlers that run at the same time in this replica, each with a connection. Default 10, or what the pool has room for.
   * Minimum 1. While slow handlers take all room, each other handler may still run once.
   */
  readonly concurrency?: number
  /**
   * Waiting events of one key and one handler that share a transaction. Default 1, at most 100. More are quicker after a
   * backlog. If one fails or they take longer than `handlerTimeoutMs`, all roll back and run again, one at a time. That repeats
   * their effects outside `tx`.
   */
  readonly eventsPerTransaction?: number
  /**
   * Keys of one handler that share a transaction when more are ready than `concurrency`. Default 1, at most 100. More are quicker
   * after a backlog. Row locks and `SET LOCAL` of a handler then reach other keys, and they wait for each other. If one fails or
   * they take longer than `handlerTimeoutMs`, all roll back and run again, one at a time. That repeats their effects outside `tx`.
   */
  readonly keysPerTransaction?: number
  /**
   * How long a handler may take with its transaction, in ms. Default 5,000, minimum 1, at most a day. Then the transaction
   * rolls back, and the attempt counts.
   */
  readonly handlerTimeoutMs?: number
  /** Of the transactions of handlers. A serialization failure is retried, and counts no attempt. Default: that of `db`. */
  readonly isolationLevel?: 'read committed' | 'repeatable read' | 'serializable'
  /**
   * Unhandled events in the inbox at which a replica stops receiving, as long as keys wait for a free handler. Default 100,000,
   * minimum 1. So the events of a blocked or slow key never stop others, and have no limit.
   */
  readonly maxBacklog?: number
  /** Counted failures until an event is held. Default 10, minimum 1. Infinity retries without a limit. */
  readonly maxAttempts?: number
  /** First wait after a counted failure, in ms. Default 1,000. It doubles up to `backoffMaxMs`. */
  readonly backoffMinMs?: number
  /** Longest wait after a counted failure, in ms. Default 60,000. */
  readonly backoffMaxMs?: number
  /**
   * What happens to the key of an event whose attempts ran out. Default `block`: the event is held until an operator acts.
   * With `skip` the event fails and its key continues.
   */
  readonly onExhausted?: 'block' | 'skip'
  /** Events a second over all replicas, for each handler or for the named ones. Default: no limit. */
  readonly maxPerSecond?: number | Readonly<Record<string, number>>
  /**
   * How long a handled event stays in the inbox, in ms. Default 14 days, twice that of an outbox. Must be above 0. A duplicate
   * that arrives later takes effect again. Infinity keeps everything.
   */
  readonly retainPublishedMs?: number
  /** How long a frozen replica keeps its keys, in ms. Default 10,000, minimum 300. */
  readonly leaseMs?: number
  /** Longest wait between two polls of the inbox, in ms. Default 200, minimum 10. */
  readonly pollMaxMs?: number
  /** How long a statement of the consumer itself may take, in ms. Default 30,000, minimum 100. */
  readonly statementTimeoutMs?: number
  /** Whether to listen for wake-ups of other replicas. Default true. */
  readonly listen?: boolean
  /** Runs around each handler: `traceHandler` of `@inorder/telemetry`. Default: none. */
  readonly traceHandler?: TraceHandler
  /** Called when an event becomes `held` or `failed`: alert someone. Errors it throws are reported, not raised. */
  readonly onFailed?: (event: SignalEvent, cause: unknown) => void | Promise<void>
  /**
   * Gets what needs a person, such as the error of a handler with its stack, at a bounded rate: pino, or `console`. Default:
   * process warnings, unless `onSignal` is set.
   */
  readonly logger?: Logger
  /** Called with every signal of the consumer. Must be quick and must not throw. */
  readonly onSignal?: (signal: ConsumerSignal) => void
}

/** Only the compiler knows the types of the transaction and of each event. */
export type AnyConsumerOptions = ConsumerOptions<unknown, unknown>

export type ConsumerSettings = Filled<AnyConsumerOptions, typeof consumerTable> & {
  readonly receivers: readonly Receiver[]
}

/** Options that a consumer passes to its relay. */
export const relayOptionNames = [
  'maxAttempts',
  'backoffMinMs',
  'backoffMaxMs',
  'onExhausted',
  'maxPerSecond',
  'retainPublishedMs',
  'leaseMs',
  'pollMaxMs',
  'statementTimeoutMs',
  'listen',
  'onFailed',
  'logger',
] as const

const dayMs = 24 * 3600 * 1000

export const consumerTable: TableOf<
  AnyConsumerOptions,
  | 'group'
  | 'startAt'
  | 'decode'
  | 'isolationLevel'
  | Exclude<(typeof relayOptionNames)[number], 'onExhausted' | 'retainPublishedMs'>
> = {
  ...rulesOf(relayTable, relayOptionNames),
  onExhausted: { ...relayTable.onExhausted, default: 'block' },
  name: required({
    // Lower case, so that the schema has the same name in SQL without quotes as on the command line.
    check: (value) =>
      typeof value === 'string' && /^[a-z0-9_-]{1,57}$/.test(value)
        ? undefined
        : 'must be 1 to 57 lower-case letters, digits, underscores or hyphens',
  }),
  client: required(clientOption()),
  db: required({
    // On a single client of pg, the transactions of handlers would be savepoints of each other.
    check: (value) =>
      value === Object(value) && !('processID' in (value as object))
        ? undefined
        : 'must be your pool, or the database object of your ORM',
  }),
  receiver: required({
    check: (value) =>
      listOption(objectOption('receive')).check([value].flat()) &&
      'must be the receiver of an adapter, as in redisStreamsReceiver(…), or a list with at least one',
  }),
  group: textOption({ maxBytes: 2000 }),
  startAt: {
    check: (value) =>
      value === 'now' || (isDate(value) && value.getTime() >= 0 && value.getTime() <= Date.now())
        ? undefined
        : "must be 'now', or a Date from 1970 until now",
  },
  decode: {
    check: (value) =>
      typeof value === 'function'
        ? syncFunctionOption().check(value)
        : choiceOption(...Object.keys(decoders))
            .check(value)
            ?.concat(', or a function'),
  },
  isolationLevel: choiceOption('read committed', 'repeatable read', 'serializable'),
  handlers: required(objectOption()),
  otherwise: functionOption(),
  events: objectOption('definitions', 'parse', 'decode'),
  // One connection is left for the application.
  concurrency: {
    ...numberOption({ min: 1, max: 1000 }),
    default: ({ client }) => Math.max(1, Math.min(10, (client.maxSessions ?? Infinity) - sessionsOfAConsumer - 1)),
  },
  eventsPerTransaction: { ...numberOption({ min: 1, max: 100 }), default: 1 },
  keysPerTransaction: { ...numberOption({ min: 1, max: 100 }), default: 1 },
  handlerTimeoutMs: { ...numberOption({ min: 1, max: dayMs, integer: false }), default: 5000 },
  maxBacklog: { ...numberOption({ min: 1, max: 100_000_000 }), default: 100_000 },
  retainPublishedMs: {
    check: (value) =>
      value === 0 ? 'must be above 0, because the inbox recognises duplicates that long' : retainOption().check(value),
    default: 14 * dayMs,
  },
  pollMaxMs: numberOption({ min: 10, max: dayMs, integer: false }),
  traceHandler: functionOption(),
  onSignal: functionOption(),
}

/** @throws OutboxError OPTIONS_INVALID with every problem in one error. */
export function readConsumerOptions(options: AnyConsumerOptions, owner = 'createConsumer'): ConsumerSettings {
  const given = withDb(options)
  const problems: Problem[] = optionProblems(given, consumerTable)
  const isValid = (name: string): boolean => !problems.some(({ path }) => path === name || path === 'options')
  if (isValid('handlers') && isValid('events')) problems.push(...handlerProblems(given.handlers, given))
  if (isValid('receiver')) problems.push(...receiverProblems(given))
  refuseProblems(owner, problems)
  return { ...fillDefaults(given, consumerTable), receivers: [given.receiver].flat() }
}

/** An undefined `db` stays, and is refused: it is usually one that is not ready yet. */
function withDb(options: AnyConsumerOptions): AnyConsumerOptions {
  const { client } = Object(options) as Partial<AnyConsumerOptions>
  return client?.db === undefined ? options : { db: client.db, ...options }
}

function receiverProblems({ receiver, decode, startAt }: AnyConsumerOptions): Problem[] {
  const problems: Problem[] = []
  for (const each of [receiver].flat()) {
    const refusal = `does not work with ${each.name ?? 'this receiver'}`
    if (decode !== undefined && each.messageOf === undefined)
      problems.push({ path: 'decode', message: `${refusal}, which has no messageOf. Upgrade its adapter` })
    if (startAt !== undefined && each.hasHistory !== true)
      problems.push({ path: 'startAt', message: `${refusal}, which has no history to skip. A new queue starts now` })
  }
  return problems
}

/** Without names that no event can have, because the database could not store them. */
export function handlerSetOf({ handlers, events, otherwise }: ConsumerSettings): HandlerSet {
  const registry: EventRegistry | undefined = events
  const names = Object.keys(registry?.definitions ?? handlers).filter(
    (name) => name.isWellFormed() && !name.includes('\0'),
  )
  return {
    named: Object.fromEntries(names.map((name) => [name, Object.hasOwn(handlers, name)])),
    otherwise: otherwise !== undefined,
  }
}
