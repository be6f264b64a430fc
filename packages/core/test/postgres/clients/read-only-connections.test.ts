import { describe, expect, it } from 'vitest'
import { fromPg } from '../../../src/index.ts'
import { drizzleOnPg } from './drizzle-libraries.ts'
import {
  consume,
  event,
  type Library,
  type OpenLibrary,
  openShop,
  orderIds,
  patientPool,
  type Shop,
} from './library.ts'

function plainPg(url: string, max: number): Promise<Library> {
  const pool = patientPool(url, max)
  const run: Library['run'] = (tx, sql) => (tx as typeof pool).query(sql)
  return Promise.resolve({
    client: fromPg(pool),
    db: pool,
    begin: () => Promise.reject(new Error('These tests begin no transaction themselves.')),
    insertOrder: (tx, id) => run(tx, `insert into orders values (${String(id)})`),
    run,
    outside: {},
    close: () => pool.end(),
  })
}

/** The session then behaves like one on the old primary after a switchover: it stays read-only, while new sessions can write. */
const demote = ({ library }: Shop, tx: unknown): Promise<unknown> =>
  library.run(tx, 'set default_transaction_read_only = on')

describe.each<[string, OpenLibrary]>([
  ['pg', plainPg],
  ['Drizzle', drizzleOnPg],
])('with %s, a read-only connection', (_, open) => {
  const works: [string, (shop: Shop, tx: unknown) => Promise<unknown>][] = [
    ['a statement of the application', ({ library }, tx) => library.insertOrder(tx, 1)],
    ['an enqueue', ({ outbox }, tx) => outbox.enqueue(tx, event)],
    [
      'a statement whose error the application replaces',
      async ({ library }, tx) => {
        try {
          await library.insertOrder(tx, 1)
        } catch {
          throw new Error('The order could not be saved.')
        }
      },
    ],
  ]

  it.each(works)('fails only one transaction with %s', async (_name, work) => {
    await using shop = await openShop(open, 1)
    const { client, db } = shop.library
    await client.transaction(db, (tx) => demote(shop, tx))
    await expect(shop.outbox.transaction(db, async (tx) => work(shop, tx))).rejects.toThrow()
    await client.transaction(db, async (tx) => shop.library.insertOrder(tx, 2))
    expect(await orderIds(shop)).toEqual([2])
  })

  it('does not keep a handler from its next event', async () => {
    await using shop = await openShop(open, 10)
    const own = await open(shop.url, 1)
    let calls = 0
    const consumer = await consume(
      shop,
      ['a1', 'a2'],
      async (_event, { tx }) => (++calls === 1 ? demote(shop, tx) : shop.library.insertOrder(tx, calls)),
      { db: own.db },
    )
    await expect
      .poll(() => orderIds(shop))
      .toEqual([2])
      .finally(async () => {
        await consumer.stop()
        await own.close()
      })
  })
})
