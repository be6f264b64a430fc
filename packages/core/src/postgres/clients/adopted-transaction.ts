import type { PgPool } from './pg-pool.ts'
import type { PgTransaction } from './pg-transaction.ts'

/** Begins a transaction on a client of the pool, in place of the library's own BEGIN. */
export type OpenOnPool = (pool: PgPool) => Promise<Pick<PgTransaction, 'client' | 'commit' | 'rollBack'>>

/**
 * Does what `transaction` of a client does, but in a transaction that `open` begins and ends. If that is not possible on this `db`,
 * it runs an ordinary transaction, and never calls `open`.
 */
export type AdoptTransaction<Db, Tx> = <T>(db: Db, work: (tx: Tx) => Promise<T>, open: OpenOnPool) => Promise<T>

interface WithTransaction {
  readonly transaction: object
}

/**
 * The key is the method `transaction`, and not its client. An application may have replaced that method, for example to set a role
 * in each transaction, and its method must then be called.
 */
const adopters = new WeakMap<object, unknown>()

export function allowAdoption<Db, Tx>({ transaction }: WithTransaction, adopt: AdoptTransaction<Db, Tx>): void {
  adopters.set(transaction, adopt)
}

export function adopterOf({ transaction }: WithTransaction): AdoptTransaction<unknown, unknown> | undefined {
  return adopters.get(transaction) as AdoptTransaction<unknown, unknown> | undefined
}
