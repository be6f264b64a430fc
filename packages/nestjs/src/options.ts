import {
  checkOptions,
  functionOption,
  numberOption,
  objectOption,
  type OptionTable,
  type Outbox,
  type RelayOptions,
  required,
} from '@inorder/core'

/** The outbox of any database library. `Db` is what begins its transactions. */
export interface AnyOutbox<Db> extends Pick<Outbox<never, Db>, 'relay' | 'close'> {
  enqueue(...given: never[]): unknown
  transaction(db: Db, ...given: never[]): unknown
}

/** Options of the module. */
export interface InorderModuleOptions<Db = unknown> {
  /** The outbox, from `createOutbox`. The module closes it when the application shuts down. */
  readonly outbox: AnyOutbox<Db>
  /** What begins a transaction: the first argument of `outbox.transaction`, such as the pool or the data source. */
  readonly db: Db
  /** Options of the relay, with its publisher. Default: none, for a process that only writes events. */
  readonly relay?: RelayOptions | undefined
}

const table: OptionTable = {
  outbox: required(objectOption('enqueue', 'transaction', 'relay', 'close')),
  // The outbox knows what it needs, and says it.
  db: required({ check: () => undefined }),
  relay: objectOption('publisher'),
}

/** @throws OutboxError OPTIONS_INVALID */
export function checkModuleOptions(given: object): void {
  checkOptions('InorderModule', given, table)
}

/** @throws OutboxError OPTIONS_INVALID */
export function checkFactoryOptions(owner: string, given: object): void {
  // A timer of Node.js fires immediately above this maximum.
  checkOptions(owner, given, {
    useFactory: required(functionOption()),
    timeoutMs: numberOption({ min: 1, max: 2 ** 31 - 1 }),
  })
}

/** @throws OutboxError OPTIONS_INVALID */
export function checkTestOptions(given: object): void {
  checkOptions('testOutbox', given, { tx: { check: () => undefined }, name: { check: () => undefined } })
}
