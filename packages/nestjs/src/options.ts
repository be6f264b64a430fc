import type { Outbox, RelayOptions } from '@inorder/core'
import {
  checkOptions,
  flagOption,
  functionOption,
  numberOption,
  objectOption,
  type OptionTable,
  required,
  textOption,
} from '@inorder/core/adapter'
import { longestTimerMs } from '@inorder/core/internal/kit'
import type { Abstract } from '@nestjs/common'

/** The outbox of any database library. `Db` is what begins its transactions. */
export interface AnyOutbox<Db> extends Pick<Outbox<never, Db>, 'db' | 'relay' | 'close'> {
  enqueue(...given: never[]): unknown
  transaction(db: Db, ...given: never[]): unknown
}

/** Options of the module. */
export interface InorderModuleOptions<Db = unknown> {
  /** The outbox, from `createOutbox`. The module closes it when the application shuts down. */
  readonly outbox: AnyOutbox<Db>
  /**
   * The pool or data source on which the module begins transactions. Default: the pool or data source of the outbox's
   * `client`.
   */
  readonly db?: Db
  /**
   * The options of the relay that the module runs, including its `publisher`. Leave it out in a process that only writes
   * events. Default: no relay.
   */
  readonly relay?: RelayOptions | undefined
}

/** Options of `forConsumer`, next to `imports`, `inject` and `useFactory`. */
export interface InorderConsumerOptions {
  /** The name of the consumer, as in `createConsumer`. To inject the consumer, use `consumerToken(name)`. */
  readonly name: string
  /**
   * If true, the module creates or updates the inbox at startup, before the lifecycle hooks of your modules run.
   * Default: `false`.
   */
  readonly migrate?: boolean
  /**
   * Which outboxes a handler can enqueue into, as part of its transaction. Pass their injection tokens, such as
   * `[InorderOutbox]`. They must use the same database and database library as the consumer. You need the option only if the
   * consumer uses a different pool or ORM object than your outboxes. The application then refuses to start without it. Default:
   * the outboxes on the consumer's pool or ORM object.
   */
  readonly outboxes?: readonly (Abstract<unknown> | string)[]
}

const table: OptionTable = {
  outbox: required(objectOption('enqueue', 'transaction', 'relay', 'close')),
  // The outbox knows what it needs, and says it.
  db: required({ check: () => undefined }),
  relay: objectOption('publisher'),
}

const factoryTable: OptionTable = {
  useFactory: required(functionOption()),
  // A timer of Node.js fires immediately above this maximum.
  timeoutMs: numberOption({ min: 1, max: longestTimerMs }),
}

/** @throws OutboxError OPTIONS_INVALID */
export function checkModuleOptions(given: object): void {
  checkOptions('InorderModule', given, table)
}

/** @throws OutboxError OPTIONS_INVALID */
export function checkFactoryOptions(owner: string, given: object): void {
  checkOptions(owner, given, factoryTable)
}

/** @throws OutboxError OPTIONS_INVALID */
export function checkConsumerOptions(given: object): void {
  const isToken = (each: unknown): boolean => typeof each === 'string' || typeof each === 'function'
  checkOptions('InorderModule.forConsumer', given, {
    // `createConsumer` has the rule for the name.
    name: required(textOption({ maxBytes: 255 })),
    migrate: flagOption(),
    outboxes: {
      check: (value) =>
        Array.isArray(value) && value.every(isToken) ? undefined : 'must be a list, as in [InorderOutbox]',
    },
    imports: objectOption(),
    inject: objectOption(),
    ...factoryTable,
  })
}

/** @throws OutboxError OPTIONS_INVALID */
export function checkTestOptions(given: object): void {
  checkOptions('testOutbox', given, { tx: { check: () => undefined }, name: { check: () => undefined } })
}
