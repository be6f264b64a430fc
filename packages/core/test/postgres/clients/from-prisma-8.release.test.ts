import { describe, expect, it } from 'vitest'
import { gate } from '../../support/gate.ts'
import { clientPromises } from './client-promises.ts'
import { cursorPromises } from './cursor-promises.ts'
import { consume, event, openShop, orderIds } from './library.ts'
import { inside, opener, savepoints, withHook } from './prisma-8-library.ts'

clientPromises(
  'Prisma 8',
  {
    sessions: 'lent',
    withHook,
    isUnguarded: true,
    refusesDuringSavepoint: true,
    savepoints,
    lazyInsert: (tx, id) => inside(tx).orm.public.Order.createAll([{ id: BigInt(id) }]),
    failsAtCommit: [
      (tx) => new Promise<void>((entered) => void inside(tx).transaction(() => new Promise(() => entered()))),
      /Await each nested transaction/,
    ],
  },
  opener(),
)

it('Prisma 8: a writer, a handler and an inbox can share one pool of pg', async () => {
  await using shop = await openShop(opener({}, 'shared'), 8)
  await using consumer = await consume(shop, ['a1'], async (_, { tx }) => {
    await shop.library.insertOrder(tx, 1)
    await shop.outbox.enqueue(tx, event)
  })
  await consumer.drain()
  expect(await shop.take()).toEqual({ orders: 1, events: 1 })
})

describe('Prisma 8: a writer that leaves a cursor open', () => {
  cursorPromises(opener({ cursor: { batchSize: 1 } }), (tx) =>
    inside(tx).orm.public.Order.all()[Symbol.asyncIterator]().next(),
  )
})

describe('Prisma 8: a statement that is started as its savepoint fails', () => {
  it.each(['outbox.transaction', 'tx.transaction'])('is undone with a savepoint of %s', async (way) => {
    await using shop = await openShop(opener())
    await shop.outbox.transaction(shop.library.db, async (tx) => {
      for (let ticks = 0; ticks < 60; ticks++) {
        let step: Promise<unknown> | undefined
        async function work(inner: unknown): Promise<void> {
          step = shop.library.insertOrder(inner, ticks).catch(() => undefined)
          for (let tick = 0; tick < ticks; tick++) await Promise.resolve()
          throw new Error('no stock')
        }
        const savepoint = way === 'tx.transaction' ? inside(tx).transaction(work) : shop.outbox.transaction(tx, work)
        await expect(savepoint).rejects.toThrow('no stock')
        await step
      }
    })
    expect(await orderIds(shop)).toEqual([])
  })
})

describe('Prisma 8: a transaction that exceeds its timeout', () => {
  const open = opener({ transactionOptions: { timeout: 1000 } })

  it('writes nothing, and refuses a later event', async () => {
    await using shop = await openShop(open)
    let kept: unknown
    const ended = shop.outbox.transaction(shop.library.db, async (tx) => {
      await shop.library.insertOrder((kept = tx), 1)
      await gate().opened
    })
    await expect(ended).rejects.toMatchObject({ code: 'RUNTIME.TRANSACTION_TIMEOUT' })
    await expect(shop.outbox.enqueue(kept, event)).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    expect(await shop.take()).toEqual({ orders: 0, events: 0 })
  })

  it('costs its handler an attempt', async () => {
    await using shop = await openShop(open, 8)
    await using consumer = await consume(shop, ['a1'], () => gate().opened, {
      maxAttempts: 2,
      handlerTimeoutMs: 30_000,
    })
    await expect.poll(() => consumer.counts().failed).toBe(1)
    const { rows } = await shop.admin.query('select attempts, last_error from inbox_billing.events')
    expect(rows).toEqual([{ attempts: 2, last_error: expect.stringContaining('exceeded its timeout') as string }])
  })
})
