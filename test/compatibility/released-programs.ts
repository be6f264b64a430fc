import type { Outbox } from '@inorder/core'
import type { ConsumerOptions } from '@inorder/core/consumer'
import type pg from 'pg'

// Programs of earlier releases, which the check of types compiles and nothing runs. They rely on what the compiler infers, and a
// comparison of two declarations cannot see that. Never adapt them to a change.

type Transactions = Pick<Outbox<pg.PoolClient, pg.Pool>, 'transaction'>
type Work<T> = (tx: pg.PoolClient) => Promise<T>
type Options = ConsumerOptions<pg.PoolClient, pg.Pool>
declare const outbox: Transactions
declare const pool: pg.Pool
declare const connection: pg.PoolClient
declare const options: Options

// In 0.1, `transaction` always had two arguments, and a consumer had one receiver.
export const fake: Transactions = { transaction: (_db, work) => work(connection) }
export const wrapper: Transactions = { transaction: (db, work) => outbox.transaction(db, work) }
export class Fake implements Transactions {
  async transaction<T>(db: pg.Pool, work: Work<T>): Promise<T> {
    return work(await db.connect())
  }
}
export const broker: string | undefined = options.receiver.name

// In 0.2, both `transaction` and a consumer can do without `db`, and a consumer can have several receivers.
export const count: Promise<number | null> = outbox.transaction(async (tx) => (await tx.query('select')).rowCount)
export const generic = <T>(work: Work<T>): Promise<T>[] => [outbox.transaction(work), outbox.transaction(pool, work)]
export const first = (...given: Parameters<Transactions['transaction']>): pg.Pool => given[0]
export const either: Transactions = {
  transaction: <T>(...given: [Work<T>] | [pg.Pool, Work<T>]) => (given.length === 1 ? given[0] : given[1])(connection),
}
export const several: Options = {
  name: 'billing',
  client: options.client,
  receiver: [options.receiver].flat(),
  handlers: {},
}
export const picked: Pick<Options, 'name' | 'db'> = { name: 'billing' }
export const rows = options.db?.query<{ id: number }>('select')

// @ts-expect-error -- The work is missing.
void outbox.transaction(pool)
// @ts-expect-error -- A text is not a pool.
void outbox.transaction('pool', () => Promise.resolve(1))
