import { createOperator, type Operator, type OperatorOptions } from '../operate/operator.ts'
import { logPoolErrorsTo } from '../postgres/clients/pg-pool-errors.ts'
import { inboxHistory } from '../postgres/migrations/history.ts'
import { migrate, type MigrateOptions, type MigrationResult, migrationSql } from '../postgres/migrations/migrate.ts'
import { namesOf } from '../postgres/schema/names.ts'
import type { EventSchemas } from '../write/event-registry.ts'
import { type AnyConsumerOptions, type ConsumerOptions, readConsumerOptions } from '../consumer/consumer-options.ts'
import { type ConsumerCounts, type ConsumerHealth, Replica } from '../consumer/replica.ts'

/** One replica of a consumer. */
export interface Consumer extends AsyncDisposable {
  readonly name: string
  /** The schema of its inbox, for the command line and the dashboard. */
  readonly schema: string
  /** Creates the inbox, or brings it up to date. Safe at every start and from many replicas at the same time. */
  migrate(options?: MigrateOptions): Promise<MigrationResult>
  /** The same as text, for your own migration tool. */
  migrationSql(): string
  /**
   * Checks the settings of the broker, and begins to receive and to run handlers. It also starts while the broker is down,
   * after at most 10 s: see `health().receiver`.
   *
   * @throws OutboxError QUEUE_UNSAFE, and what `start` of a relay throws.
   */
  start(): Promise<void>
  /**
   * Stops receiving, and resolves when no handler runs and other replicas can take its keys. After `graceMs` (default 10,000)
   * handlers are aborted and rolled back. The pool stays open.
   */
  stop(options?: { readonly graceMs?: number }): Promise<void>
  /** Resolves when the inbox has no event that is due, or when `signal` aborts. It does not wait for messages at the broker. */
  drain(options?: { readonly signal?: AbortSignal }): Promise<ConsumerCounts>
  counts(): ConsumerCounts
  health(): ConsumerHealth
  /** Operator actions for the inbox: `why`, `requeue`, `discard`, `replay`, `erase` and the others. */
  operator(options: OperatorOptions): Operator
}

/**
 * Each event takes effect once in your database, in the order of its key, with any number of replicas. A failing event blocks
 * only its key. A receiver stores messages in an inbox, and a relay of that inbox runs each handler in a transaction.
 *
 * @example
 * const billing = createConsumer({
 *   name: 'billing',
 *   client: fromPg(pool),
 *   receiver,
 *   handlers: {
 *     'order.placed': (event, { tx }) => tx.query('insert into invoices values ($1)', [event.key]),
 *   },
 * })
 * await billing.migrate()
 * await billing.start()
 * closeOnSignal(billing, pool)
 *
 * @throws OutboxError OPTIONS_INVALID with every problem in one error.
 */
export function createConsumer<Tx, Db, Given extends Tx = Tx, Schemas extends EventSchemas = never>(
  options: ConsumerOptions<Tx, Db, Given, Schemas>,
): Consumer {
  const settings = readConsumerOptions(options as unknown as AnyConsumerOptions)
  const { name, client } = settings
  const names = namesOf(`inbox_${name}`)
  const replica = new Replica(settings, names)
  logPoolErrorsTo(settings.logger, client)
  return {
    name,
    schema: names.schema,
    migrate: (given = {}) => migrate(client, names, given, { steps: inboxHistory, logger: settings.logger }),
    migrationSql: () => migrationSql(names, inboxHistory),
    start: () => replica.start(),
    stop: ({ graceMs } = {}) => replica.stop(graceMs),
    drain: (given) => replica.drain(given?.signal ?? new AbortController().signal),
    counts: () => replica.counts(),
    health: () => replica.health(),
    operator: (given) => createOperator({ client, names, wake: () => replica.wake() }, given),
    [Symbol.asyncDispose]: () => replica.stop(),
  }
}
