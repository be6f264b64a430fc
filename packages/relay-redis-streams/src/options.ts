import type { OutboxEvent } from '@inorder/core'
import {
  choiceOption,
  fillDefaults,
  type Filled,
  flagOption,
  longestTimerMs,
  nameOption,
  numberOption,
  optionProblems,
  type OptionRule,
  type OptionTable,
  refuseProblems,
  required,
  routing,
  syncFunctionOption,
  type TableOf,
  warnOfIgnored,
} from '@inorder/core/adapter'
import { cloudEventsOption, type CloudEventsOptions, type Envelope, envelopeFor } from '@inorder/core/cloudevents'
import { addressTable, whereOf, type WithUrl } from './address.ts'
import type { Connection, Where } from './connection.ts'
import type { Trim } from './record.ts'

export interface RedisStreamsOptions {
  /** Address of Redis. Required, unless you give `url`. Options that change order or delivery are set by the publisher and refused here. */
  readonly connection: Connection
  /** Name of the publisher in logs and in `CLIENT LIST`: letters, digits, `.`, `_` and `-`. Default `redis-streams`. */
  readonly name?: string
  /**
   * The stream of an event before sharding. Must be pure and cheap. Default: the topic. Events of one key in different
   * streams have no order between them for consumers.
   */
  readonly stream?: (event: OutboxEvent) => string
  /**
   * Number of streams over which a stream is spread by key. Default 1, minimum 1, maximum 16,384 (the slots of a Redis
   * cluster). Receivers need the same number. To change it, first drain the outbox and the streams.
   */
  readonly shards?: number
  /** Removes old entries at each append, read or not. Default: never. */
  readonly trim?: Trim
  /**
   * Acknowledges only after `count` replicas have the entries: WAIT after each append. Default: does not wait. `count`
   * from 1, `timeoutMs` from 1; choose it below the relay's publish timeout. Costs a round trip to the replicas. With
   * too few replicas the outcome is unknown, so the events are appended again.
   */
  readonly waitReplicas?: { readonly count: number; readonly timeoutMs: number }
  /**
   * Acknowledges only after the entries are in the append-only file, synced to disk: WAITAOF after each append, instead
   * of `waitReplicas`. `local` is 1 for the primary's own file or 0, `replicas` how many replicas must have them in
   * theirs. Default: does not wait. Needs Redis 7.2 or Valkey, and `appendonly yes` on the server; otherwise `connect`
   * rejects. Costs the same as `waitReplicas`, plus the time until the next sync.
   */
  readonly waitAof?: { readonly local: 0 | 1; readonly replicas: number; readonly timeoutMs: number }
  /**
   * Largest payload in bytes. Default 64 MiB, the limit of the outbox table. Minimum 1, maximum 512 MiB, the default of
   * Redis's proto-max-bulk-len. A larger event fails immediately.
   */
  readonly maxEventBytes?: number
  /**
   * Most events of a key in one call. Default 1,000, minimum 1, maximum 1,000: from 100 to 1,000 the throughput grew by
   * less than a third, and Redis serves no other client while the script runs.
   */
  readonly maxRun?: number
  /**
   * Makes every event a CloudEvent 1.0: attributes as fields with the prefix `ce_` next to the others, and an unchanged
   * payload. Default: off. An event then fails immediately if it has its own header with the prefix `ce_`, or if its
   * key or type has a character that no attribute may contain.
   */
  readonly cloudEvents?: CloudEventsOptions
  /** How long opening a connection may take until it is usable, in milliseconds. Default 5,000, minimum 1. */
  readonly connectTimeoutMs?: number
  /**
   * `same-relay` ensures that a publish call that timed out cannot arrive after its successors, and needs the
   * permission for CLIENT LIST and CLIENT KILL. `none` needs neither. Default `same-relay`.
   */
  readonly fence?: 'same-relay' | 'none'
  /**
   * How long a publish call that timed out waits for the fence before it answers, in milliseconds. Default 500, minimum
   * 1; keep it below the relay's grace of 1,000. Later calls wait for the fence without a limit.
   */
  readonly fenceTimeoutMs?: number
}

/** What an acknowledgement waits for after the append. */
export type Wait =
  | ({ readonly option: 'waitReplicas' } & NonNullable<RedisStreamsOptions['waitReplicas']>)
  | ({ readonly option: 'waitAof' } & NonNullable<RedisStreamsOptions['waitAof']>)

/** The options with their defaults. */
export interface Settings extends Filled<Omit<RedisStreamsOptions, 'connection'>, typeof redisPublisherTable> {
  readonly where: Where
  readonly stream: (event: OutboxEvent) => string
  readonly wait: Wait | undefined
  readonly envelope: Envelope
}

/**
 * Checks the options and fills in the defaults. Opens nothing.
 *
 * @throws OutboxError OPTIONS_INVALID with one problem per option.
 */
export function settingsOf(options: RedisStreamsOptions | WithUrl<RedisStreamsOptions>): Settings {
  const problems = optionProblems(options, redisPublisherTable)
  const where = whereOf(options, problems, 'connection')
  if (options.waitReplicas !== undefined && options.waitAof !== undefined)
    problems.push({ path: 'waitAof', message: 'waits for replicas too: leave out waitReplicas' })
  refuseProblems('redisStreamsPublisher', problems)
  warnOfIgnored('redisStreamsPublisher', where.ignored)
  return {
    ...fillDefaults(options, redisPublisherTable),
    where,
    stream: options.stream === undefined ? (event) => event.topic : routing('The option stream', options.stream),
    wait: waitOf(options),
    envelope: envelopeFor(options.cloudEvents),
  }
}

function waitOf({ waitReplicas, waitAof }: Partial<RedisStreamsOptions>): Wait | undefined {
  if (waitAof !== undefined) return { option: 'waitAof', ...waitAof }
  return waitReplicas === undefined ? undefined : { option: 'waitReplicas', ...waitReplicas }
}

export const duration: OptionRule = numberOption({ min: 1, max: longestTimerMs })

/** At most the number of slots in a cluster. */
export const shardCount: OptionRule = numberOption({ min: 1, max: 16_384 })

export const redisPublisherTable: TableOf<RedisStreamsOptions> = {
  ...addressTable,
  name: { ...nameOption(), default: 'redis-streams' },
  stream: syncFunctionOption(),
  shards: { ...shardCount, default: 1 },
  trim: {
    check(value) {
      const wrong = partsOf(
        value,
        'olderThanMs' in Object(value) ? { olderThanMs: duration } : { maxLength: duration, approximate: flagOption() },
        ['approximate'],
      )
      return wrong === undefined ? undefined : `must be { maxLength, approximate? } or { olderThanMs }: ${wrong}`
    },
  },
  waitReplicas: {
    check(value) {
      const wrong = partsOf(value, { count: numberOption({ min: 1 }), timeoutMs: duration }, [])
      return wrong === undefined ? undefined : `must be { count, timeoutMs }: ${wrong}`
    },
  },
  waitAof: {
    check(value) {
      const parts = { local: numberOption({ min: 0, max: 1 }), replicas: numberOption({ min: 0 }), timeoutMs: duration }
      const { local, replicas } = Object(value) as { local?: unknown; replicas?: unknown }
      const wrong = partsOf(value, parts, []) ?? (local === 0 && replicas === 0 ? 'nothing to wait for' : undefined)
      return wrong === undefined ? undefined : `must be { local, replicas, timeoutMs }: ${wrong}`
    },
  },
  maxEventBytes: { ...numberOption({ min: 1, max: 512 * 1024 * 1024 }), default: 64 * 1024 * 1024 },
  maxRun: { ...numberOption({ min: 1, max: 1000 }), default: 1000 },
  cloudEvents: cloudEventsOption(),
  connectTimeoutMs: { ...duration, default: 5000 },
  fence: { ...choiceOption('same-relay', 'none'), default: 'same-relay' },
  fenceTimeoutMs: { ...duration, default: 500 },
}

/** The problems of an option with parts, all of which are required unless they are optional. */
function partsOf(value: unknown, parts: OptionTable, optional: readonly string[]): string | undefined {
  if (typeof value !== 'object' || value === null) return 'is not an object'
  const rules = Object.entries(parts).map(
    ([name, rule]) => [name, optional.includes(name) ? rule : required(rule)] as const,
  )
  const problems = optionProblems(value, Object.fromEntries(rules))
  return problems.length === 0 ? undefined : problems.map(({ path, message }) => `${path} ${message}`).join(', ')
}
