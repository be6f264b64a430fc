import {
  checkOptions,
  choiceOption,
  connectorOption,
  fillDefaults,
  listOption,
  numberOption,
  objectOption,
  optionProblems,
  type OptionRule,
  type OptionTable,
  refuseProblems,
  required,
  schemaOption,
  type TableOf,
  textOption,
} from '../contract/option-table.ts'
import type { Publisher } from '../contract/publisher.ts'
import { type RelayRetention, retentionOptions } from '../contract/retention.ts'
import type { SqlConnector } from '../contract/sql-client.ts'
import { syncFunctionOption, syncResult } from '../contract/user-functions.ts'
import { kindProblems, type SchemaKind } from '../migrations/schema-kind.ts'

/** A database role and its purpose. */
export interface RoleUse {
  readonly role: string
  readonly use: 'writer' | 'relay' | 'consumer' | 'operator'
}

/** How long a consumer remembers event ids: the value that it passes to `inbox.purge`. */
export interface InboxUse {
  readonly consumer: string
  readonly retentionMs: number
}

/** Thresholds of findings. */
export interface DiagnoseLimits {
  /** How long a transaction may be open, in ms. Default 60,000, minimum 0. */
  readonly transactionMs?: number
  /** How many transactions may begin while another one is open. Default 100,000, minimum 0. */
  readonly transactions?: number
  /** Dead rows of one table. Default 200,000, minimum 0. The default is ten times the threshold at which autovacuum starts. */
  readonly deadRows?: number
  /** WAL that an active slot may keep, in bytes. Default 1 GiB, minimum 0. An inactive one is always a finding. */
  readonly walBytes?: number
  /** How far this machine's clock may be from that of the database, in ms. Default 1,000, minimum 0. */
  readonly clockMs?: number
  /** How late retention may be, in ms. Default an hour, minimum 0. */
  readonly retentionLagMs?: number
}

/** Options of `diagnose`. */
export interface DiagnoseOptions {
  /** The PostgreSQL client: `fromPg(pool)`. It needs two connections at a time for one of the checks. */
  readonly client: SqlConnector
  /** Schema that holds the tables, at most 63 bytes. Default `outbox`. */
  readonly schema?: string
  /**
   * What the schema is meant to be. Default: what it is. A schema named `inbox_NAME` counts as an inbox, unless it is an
   * outbox that has events, or had a relay.
   */
  readonly kind?: SchemaKind
  /**
   * Publishers whose brokers are checked, as relays get them. Default: none. Each is connected, checked and closed, so
   * do not pass one that a relay of this process uses.
   */
  readonly publishers?: readonly Publisher[]
  /** Consumers, and how long they remember event ids. Default: none. */
  readonly inboxes?: readonly InboxUse[]
  /** Roles whose rights are checked. Default: the current one, as an operator. */
  readonly roles?: readonly RoleUse[]
  /**
   * The retention of published events, in ms; minimum 0, Infinity is none. Default: what the relay groups of each topic
   * asked for, or 7 days. A longer `retainPublishedMs` of a relay group wins.
   */
  readonly retainPublishedMs?: number
  /** Options of a relay that may not have run yet. Its `retainPublishedMs` counts like a stored one. Default: none. */
  readonly relay?: RelayRetention
  /** How long one statement, or the answer of a broker, may take, in ms. Default 5,000, minimum 1, at most an hour. */
  readonly statementTimeoutMs?: number
  /** Thresholds of findings. Default: see each. */
  readonly limits?: DiagnoseLimits
  /** The clock of this machine in ms, for tests with a wrong one. Default Date.now. */
  readonly now?: () => number
}

export type DiagnoseSettings = Required<Omit<DiagnoseOptions, 'kind' | 'limits' | 'retainPublishedMs'>> & {
  readonly kind: SchemaKind | undefined
  readonly limits: Required<DiagnoseLimits>
  /** Undefined: use the wishes of the relay groups. */
  readonly retainPublishedMs: number | undefined
}

const longestMs = 3_600_000
const limit = (): OptionRule => numberOption({ min: 0, integer: false, infinite: true })

export const limitTable: TableOf<DiagnoseLimits> = {
  transactionMs: { ...limit(), default: 60_000 },
  transactions: { ...limit(), default: 100_000 },
  deadRows: { ...limit(), default: 200_000 },
  walBytes: { ...limit(), default: 1024 ** 3 },
  clockMs: { ...limit(), default: 1000 },
  retentionLagMs: { ...limit(), default: longestMs },
}

const inboxTable: OptionTable = {
  consumer: required(textOption({ maxBytes: 1024 })),
  retentionMs: required(numberOption({ min: 0, integer: false, infinite: true })),
}

const roleTable: OptionTable = {
  role: required(textOption({ maxBytes: 63 })),
  use: required(choiceOption('writer', 'relay', 'consumer', 'operator')),
}

export const diagnoseTable: TableOf<DiagnoseOptions, 'kind' | 'retainPublishedMs'> = {
  client: required(connectorOption()),
  schema: { ...schemaOption(), default: 'outbox' },
  kind: choiceOption('inbox', 'outbox'),
  publishers: emptyOr(objectOption('name', 'connect', 'check', 'close')),
  inboxes: emptyOr(fields(inboxTable)),
  roles: emptyOr(fields(roleTable)),
  retainPublishedMs: limit(),
  relay: retentionOptions(),
  statementTimeoutMs: { ...numberOption({ min: 1, max: longestMs }), default: 5000 },
  limits: fields(limitTable),
  now: syncFunctionOption(),
}

/** @throws OutboxError OPTIONS_INVALID with every problem in one error. */
export function readDiagnoseOptions(given: DiagnoseOptions): DiagnoseSettings {
  checkOptions('diagnose', given, diagnoseTable)
  const { schema, kind, statementTimeoutMs, limits = {}, now = Date.now } = fillDefaults(given, diagnoseTable)
  refuseProblems('diagnose', kindProblems(schema, kind))
  return {
    client: given.client,
    schema,
    kind,
    publishers: given.publishers ?? [],
    inboxes: given.inboxes ?? [],
    roles: given.roles ?? [],
    retainPublishedMs: given.retainPublishedMs,
    relay: given.relay ?? {},
    statementTimeoutMs,
    limits: fillDefaults(limits, limitTable),
    now: () => syncResult('now', now()),
  }
}

/** An object with these fields and no others. */
function fields(table: OptionTable): OptionRule {
  return {
    check(value) {
      const problems = optionProblems(value as object, table)
      return problems.length === 0
        ? undefined
        : `is wrong: ${problems.map(({ path, message }) => `${path} ${message}`).join('; ')}`
    },
  }
}

function emptyOr(element: OptionRule): OptionRule {
  const list = listOption(element)
  return { check: (value) => (Array.isArray(value) && value.length === 0 ? undefined : list.check(value)) }
}
