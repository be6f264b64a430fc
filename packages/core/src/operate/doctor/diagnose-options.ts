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
} from '../../kit/option-table.ts'
import type { Publisher } from '../../contract/publisher.ts'
import { type RelayRetention, retentionOptions } from '../../postgres/retention/retention.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { syncFunctionOption, syncResult } from '../../kit/user-functions.ts'
import { kindProblems, type SchemaKind } from '../../postgres/migrations/schema-kind.ts'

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
  /** A transaction is reported when it has been open for this many milliseconds. Default: 1 minute. */
  readonly transactionMs?: number
  /** An open transaction is also reported when this many newer transactions have begun. Default: 100,000. */
  readonly transactions?: number
  /**
   * How many dead rows a table may have before it is reported, besides those that a working autovacuum leaves on purpose. Those
   * are 4 % of the table's rows, plus the share in its `autovacuum_vacuum_scale_factor`. The default is ten times the number at
   * which autovacuum should start on the table of events. Default: 200,000.
   */
  readonly deadRows?: number
  /**
   * How many bytes of WAL an active replication slot may keep before it is reported. An inactive slot is always reported.
   * Default: 1 GiB.
   */
  readonly walBytes?: number
  /** How far this machine's clock may differ from the database's clock, in milliseconds. Default: 1 second. */
  readonly clockMs?: number
  /**
   * How long a published event may stay in the table after it should have been deleted, in milliseconds. Default: 1 hour.
   */
  readonly retentionLagMs?: number
}

/** Options of `diagnose`. */
export interface DiagnoseOptions {
  /** The PostgreSQL client, such as `fromPg(pool)`. Its pool must allow at least two connections. */
  readonly client: SqlConnector
  /** The PostgreSQL schema that holds the tables. Its name can have up to 63 bytes. Default: `'outbox'`. */
  readonly schema?: string
  /**
   * Whether the schema should be an `'outbox'` or an `'inbox'`. If you leave this out, the kind is read from the database. A
   * schema with a name like `inbox_billing` is then expected to be an inbox, unless it has already been used as an outbox.
   * Default: detected.
   */
  readonly kind?: SchemaKind
  /**
   * The publishers whose brokers should be checked. `diagnose` connects each publisher and closes it afterwards, so do not
   * pass a publisher object that a running relay uses. Default: none.
   */
  readonly publishers?: readonly Publisher[]
  /**
   * The consumers that use `createInbox`, each as `{ consumer, retentionMs }` with the values that you pass to
   * `inbox.purge`. List them to check that they remember event ids long enough. Default: none.
   */
  readonly inboxes?: readonly InboxUse[]
  /**
   * The database roles whose permissions should be checked, such as `[{ role: 'shop', use: 'writer' }]`. The `use` is `'writer'`,
   * `'relay'`, `'consumer'` or `'operator'`. Default: the role of the connection.
   */
  readonly roles?: readonly RoleUse[]
  /**
   * Clients for your other databases that have an outbox or an inbox. If such a database is on the same server, the check
   * `connections` also counts its relays and consumers. Default: none.
   */
  readonly otherDatabases?: readonly SqlConnector[]
  /**
   * How long you expect published events to be kept, in milliseconds. `Infinity` means that they are never deleted. If the
   * relays of a topic have a longer `retainPublishedMs`, their value applies. Default: the retention that the relays have
   * stored, or else 7 days.
   */
  readonly retainPublishedMs?: number
  /**
   * The `group`, `topics` and `retainPublishedMs` of your relay. Pass them if the relay may never have run, because the
   * database learns a relay's retention only when the relay starts. Default: none.
   */
  readonly relay?: RelayRetention
  /**
   * How long to wait for one SQL statement, or for the answer of a broker, in milliseconds, up to 1 hour.
   * Default: 5 seconds.
   */
  readonly statementTimeoutMs?: number
  /**
   * The thresholds at which checks report a problem, such as `{ transactionMs: 300_000 }`. Raise a threshold if what it
   * reports is normal for your database.
   */
  readonly limits?: DiagnoseLimits
  /**
   * Returns the time of this machine, in milliseconds since 1970. Replace it in a test to simulate a wrong clock.
   * Default: `Date.now`.
   */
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
  otherDatabases: emptyOr(connectorOption()),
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
    otherDatabases: given.otherDatabases ?? [],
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
