import { OutboxError, type Problem } from '../../contract/errors.ts'
import {
  choiceOption,
  clientOption,
  fillDefaults,
  functionOption,
  numberOption,
  optionProblems,
  refuseProblems,
  required,
  schemaOption,
  type TableOf,
  textOption,
} from '../../kit/option-table.ts'
import type { RelaySignal, SignalEvent } from '../../contract/signals.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { longestTimerMs } from '../../kit/waits.ts'
import { readRelayOptions, type RelayOptions, type RelaySettings } from '../relay-options.ts'

/** An outbox that `relayMany` serves. */
export interface ListedOutbox {
  /**
   * The PostgreSQL client for the outbox's database, such as `fromPg(pool)`. Outboxes in one database should share a pool.
   * Create the pool once, outside the function that returns the list, because that function is called repeatedly.
   */
  readonly client: SqlConnector
  /** The PostgreSQL schema that holds the tables. Its name can have up to 63 bytes. Default: `'outbox'`. */
  readonly schema?: string
  /**
   * The name of the outbox in health reports and callbacks. Names must be unique, so set it if two databases use the same
   * schema name. Default: the name of the schema.
   */
  readonly name?: string
}

/** A change of whether an outbox can be served. */
export interface OutboxChange {
  /** Name of the outbox. Undefined if the function `outboxes` failed. */
  readonly outbox: string | undefined
  readonly ok: boolean
  readonly cause: unknown
}

/** Options of `relayMany`. It also takes the options of a relay, and uses them for each outbox. */
export interface RelayManyOptions extends Omit<RelayOptions, 'onFailed' | 'onSignal'> {
  /**
   * The list of outboxes to publish. If outboxes come and go, as with one for each tenant, pass a function that returns the
   * current list.
   */
  readonly outboxes: readonly ListedOutbox[] | (() => readonly ListedOutbox[] | Promise<readonly ListedOutbox[]>)
  /**
   * How often the function in `outboxes` is called, in milliseconds. A new outbox waits up to this long for its relay. The
   * minimum is 100. Default: 10 seconds.
   */
  readonly refreshMs?: number
  /**
   * How long the relay of an outbox keeps running after its last event, in milliseconds. The relay then stops, and starts
   * again when new events arrive. Each start costs about 20 SQL statements, so raise this time if relays stop and start
   * often. Default: 10 seconds.
   */
  readonly idleMs?: number
  /**
   * With `'shared'`, `maxPerSecond` limits all outboxes together. With `'each'`, it limits each outbox separately.
   * Default: `'shared'`.
   */
  readonly maxPerSecondScope?: 'shared' | 'each'
  /**
   * Called when an outbox can no longer be published, for example because its database is down, and again when the outbox
   * recovers. If the function throws, only its first error is reported, as a Node.js process warning.
   * Default: the problem is logged.
   */
  readonly onOutbox?: (change: OutboxChange) => void
  /** Works like the `onFailed` of a single relay, and also receives the name of the outbox. */
  readonly onFailed?: (event: SignalEvent, cause: unknown, outbox: string) => void | Promise<void>
  /** Works like the `onSignal` of a single relay, and also receives the name of the outbox. */
  readonly onSignal?: (signal: RelaySignal, outbox: string) => void
}

export const manyTable: TableOf<Omit<RelayManyOptions, Exclude<keyof RelayOptions, 'onFailed' | 'onSignal'>>> = {
  outboxes: required({
    check: (value) =>
      typeof value === 'function' || Array.isArray(value) ? undefined : 'must be a list or a function',
  }),
  refreshMs: { ...numberOption({ min: 100, max: longestTimerMs }), default: 10_000 },
  idleMs: { ...numberOption({ min: 0, max: longestTimerMs }), default: 10_000 },
  maxPerSecondScope: { ...choiceOption('shared', 'each'), default: 'shared' },
  onOutbox: functionOption(),
  onFailed: functionOption(),
  onSignal: functionOption(),
}

export const listedTable: TableOf<ListedOutbox, 'name'> = {
  client: required(clientOption()),
  schema: { ...schemaOption(), default: 'outbox' },
  name: textOption({ maxBytes: 255 }),
}

export interface ManySettings extends Pick<RelayManyOptions, 'outboxes'> {
  readonly onOutbox: RelayManyOptions['onOutbox'] | undefined
  readonly refreshMs: number
  readonly idleMs: number
  readonly maxPerSecondScope: 'shared' | 'each'
  /** The settings of the relay of an outbox. */
  readonly relayOf: (outbox: string) => RelaySettings
}

/** @throws OutboxError OPTIONS_INVALID */
export function readManyOptions(given: RelayManyOptions): ManySettings {
  const { outboxes, refreshMs, idleMs, maxPerSecondScope, onOutbox, onFailed, onSignal, ...relay } = given
  const own = { outboxes, refreshMs, idleMs, maxPerSecondScope, onOutbox, onFailed, onSignal }
  refuseProblems('relayMany', optionProblems(own, manyTable))
  const settings = readRelayOptions(relay)
  return {
    ...fillDefaults(own, manyTable),
    relayOf: (outbox) => ({
      ...settings,
      onFailed: onFailed && ((event, cause) => onFailed(event, cause, outbox)),
      onSignal: onSignal && ((signal) => onSignal(signal, outbox)),
    }),
  }
}

/** The least max of a pool: for the search for work, for `findOutboxes` and for the relays. */
const fewestSessions = 3

export interface NamedOutbox extends Required<ListedOutbox> {
  /** Outboxes with the same pool are in one database. */
  readonly pool: object
}

/** @throws OutboxError OPTIONS_INVALID with every problem of the list. */
export function readList(given: readonly ListedOutbox[]): ReadonlyMap<string, NamedOutbox> {
  if (!Array.isArray(given))
    throw new OutboxError(
      'OPTIONS_INVALID',
      `relayMany: the function outboxes returned ${typeof given}. Return a list of outboxes.`,
    )
  const problems: Problem[] = []
  const named = new Map<string, NamedOutbox>()
  for (const [place, outbox] of (given as readonly ListedOutbox[]).entries()) {
    const wrong = optionProblems(outbox, listedTable)
    for (const { path, message } of wrong) problems.push({ path: `outboxes[${String(place)}].${path}`, message })
    if (wrong.length > 0) continue
    const { client, schema, name = schema } = fillDefaults(outbox, listedTable)
    const { maxSessions = Infinity } = client
    if (maxSessions < fewestSessions) {
      const message = `needs a pool with a max of at least ${String(fewestSessions)}, got ${String(maxSessions)}`
      problems.push({ path: `outboxes[${String(place)}].client`, message })
    }
    if (named.has(name))
      problems.push({ path: `outboxes[${String(place)}].name`, message: `must be unique, got '${name}' again` })
    named.set(name, { client, pool: client.pool ?? client, schema, name })
  }
  refuseProblems('relayMany', problems)
  return named
}
