import { OutboxError, type Problem } from '../contract/errors.ts'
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
} from '../contract/option-table.ts'
import type { RelaySignal, SignalEvent } from '../contract/signals.ts'
import type { SqlConnector } from '../contract/sql-client.ts'
import { longestTimerMs } from '../contract/waits.ts'
import { readRelayOptions, type RelayOptions, type RelaySettings } from '../options.ts'

/** An outbox that `relayMany` serves. */
export interface ListedOutbox {
  /**
   * Client of its database: `fromPg(pool)`. Outboxes with the same pool share its connections.
   * Create one pool for each database, not in the function that returns the list.
   */
  readonly client: SqlConnector
  /** Schema that holds the tables, at most 63 bytes. Default `outbox`. */
  readonly schema?: string
  /** Names the outbox in health and callbacks. Default: the schema. Each outbox of the list needs a different name. */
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
  /** The outboxes, or a function that returns them and is called every `refreshMs`. */
  readonly outboxes: readonly ListedOutbox[] | (() => readonly ListedOutbox[] | Promise<readonly ListedOutbox[]>)
  /** How often the function `outboxes` is called, in ms. Default 10,000, minimum 100. */
  readonly refreshMs?: number
  /**
   * How long the relay of an outbox runs after its last event, in ms. Default 10,000, minimum 0. A shorter time costs more
   * starts, each of some twenty statements.
   */
  readonly idleMs?: number
  /** Whether the outboxes share `maxPerSecond`, or each has the whole limit. Default `shared`. */
  readonly maxPerSecondScope?: 'shared' | 'each'
  /**
   * Called when an outbox can no longer be served, and when it can be again. Default: a process warning. The first error
   * that it throws is one too.
   */
  readonly onOutbox?: (change: OutboxChange) => void
  /** As `onFailed` of a relay, with the name of the outbox. */
  readonly onFailed?: (event: SignalEvent, cause: unknown, outbox: string) => void | Promise<void>
  /** As `onSignal` of a relay, with the name of the outbox. */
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
