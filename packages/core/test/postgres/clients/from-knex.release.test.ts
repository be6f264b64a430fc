import type { Knex } from 'knex'
import { describe, expect, it } from 'vitest'
import { clientPromises } from './client-promises.ts'
import { cursorPromises } from './cursor-promises.ts'
import { inside, open, savepoints } from './knex-library.ts'
import { event, openShop } from './library.ts'

/** Renames columns as the usual helper does, which takes any row for an object. */
function camelCased(result: unknown): unknown {
  const { rows } = result as { rows?: object[] }
  return rows === undefined ? result : { ...(result as object), rows: rows.map((row) => ({ ...row })) }
}

clientPromises(
  'Knex',
  {
    sessions: 'own',
    openStream: (tx) => inside(tx).raw('select generate_series(1, 5000)').stream()[Symbol.asyncIterator]().next(),
    savepoints,
    ends: { committed: (tx) => inside(tx).commit(), undone: (tx) => inside(tx).rollback() },
    lazyInsert: (tx, id) => inside(tx)('orders').insert({ id }),
    isUnguarded: true,
  },
  open,
)

describe('Knex: a transaction that the application ends itself', () => {
  it('accepts events until it ends', async () => {
    await using shop = await openShop(open)
    const trx = await (shop.library.db as Knex).transaction()
    await shop.outbox.enqueue(trx, event)
    await trx.commit()
    await expect(shop.outbox.enqueue(trx, event)).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    expect(await shop.take()).toMatchObject({ events: 1 })
  })

  it('is rolled back by outbox.transaction without an error', async () => {
    await using shop = await openShop(open)
    await shop.outbox.transaction(shop.library.db, async (tx) => {
      await shop.outbox.enqueue(tx, event)
      await inside(tx).rollback()
    })
    expect(await shop.take()).toMatchObject({ events: 0 })
  })

  it("reads rows whatever the application's postProcessResponse does", async () => {
    await using shop = await openShop((url, max) => open(url, max, (result) => camelCased(result)))
    const enqueued = await shop.outbox.transaction(shop.library.db, (tx) => shop.outbox.enqueue(tx, [event, event]))
    expect(enqueued).toEqual([
      { id: expect.stringMatching(/^\d+$/) as string, eventId: expect.any(String) as string, duplicate: false },
      { id: expect.stringMatching(/^\d+$/) as string, eventId: expect.any(String) as string, duplicate: false },
    ])
  })
})

describe('Knex: a writer that leaves a stream open without ever reading it', () => {
  cursorPromises(open, (tx) => inside(tx).raw('select generate_series(1, 5000)').stream())
})
