import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { z } from 'zod'
import { enqueued } from '../../../src/entries/testing.ts'
import { createOutbox, defineEvents } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { event, type Features, type OpenLibrary, openShop, type Shop } from './library.ts'

const reason = new Error('no stock')

/** Whether an event exists follows its transaction, whatever the application does or forgets. */
export function transactionPromises(open: OpenLibrary, { savepoints, isUnguarded }: Features): void {
  let shop: Shop
  beforeAll(async () => {
    shop = await openShop(open)
  })
  afterAll(() => shop[Symbol.asyncDispose]())

  const enqueue = (tx: unknown): Promise<unknown> => shop.outbox.enqueue(tx, event)
  const both = async (tx: unknown): Promise<void> => {
    await shop.library.insertOrder(tx, 1)
    await enqueue(tx)
  }
  const ways: [string, (work: (tx: unknown) => Promise<void>) => Promise<unknown>][] = [
    ["the library's own transaction", (work) => shop.library.begin(work)],
    ['outbox.transaction', (work) => shop.outbox.transaction(shop.library.db, work)],
  ]

  it.each(ways)('commit together in %s, and no other session sees them before', async (_, begin) => {
    await begin(async (tx) => {
      await both(tx)
      const { rows } = await shop.admin.query('select from orders union all select from outbox.events')
      expect(rows).toEqual([])
    })
    expect(await shop.take()).toEqual({ orders: 1, events: 1 })
  })

  it.each(ways)('roll back together in %s, and the error arrives unchanged', async (_, begin) => {
    await expect(
      begin(async (tx) => {
        await both(tx)
        throw reason
      }),
    ).rejects.toBe(reason)
    expect(await shop.take()).toEqual({ orders: 0, events: 0 })
  })

  it.each(ways)('cancel follows the commit and the rollback of %s', async (_, begin) => {
    const eventId = randomUUID()
    await begin(async (tx) => {
      await shop.outbox.enqueue(tx, { ...event, eventId, delayMs: 3_600_000 })
    })
    const results: boolean[] = []
    const cancel = async (tx: unknown): Promise<void> => void results.push(await shop.outbox.cancel(tx, eventId))
    await expect(begin((tx) => cancel(tx).then(() => Promise.reject(reason)))).rejects.toBe(reason)
    for (const [code, handle] of Object.values(shop.library.outside))
      await expect(cancel(handle)).rejects.toMatchObject({ code })
    await begin(cancel)
    await begin(cancel)
    expect([results, await shop.take()]).toEqual([[true, true, false], { orders: 0, events: 0 }])
  })

  it.each(ways)('a test can read what was enqueued in %s, before and after its commit', async (_, begin) => {
    await begin(async (tx) => {
      await shop.outbox.enqueue(tx, event)
      expect(await enqueued(shop.outbox, { key: event.key }, tx)).toMatchObject([event])
    })
    expect(await enqueued(shop.outbox)).toMatchObject([event])
    await shop.take()
  })

  it('concurrent calls in one transaction are all written', async () => {
    const keys = Array.from({ length: 20 }, (_, index) => String(index))
    await shop.library.begin(async (tx) => {
      await Promise.all(keys.map((key) => shop.outbox.enqueue(tx, { ...event, key })))
    })
    expect(await shop.take()).toMatchObject({ events: 20 })
  })

  it.each(ways)('have the order of the calls in %s, however long each check takes', async (_, begin) => {
    const slow = gate()
    const events = defineEvents(
      {
        quick: { key: String, schema: z.number() },
        slow: { key: String, schema: z.number().refine(() => slow.opened.then(() => true)) },
      },
      { topic: 'orders' },
    )
    await using typed = createOutbox({ client: shop.library.client, events })
    const of = (type: 'quick' | 'slow', payload: number) => ({ type, payload })
    await begin(async (tx) => {
      const calls = Promise.allSettled([
        typed.enqueue(tx, [of('quick', 1), of('quick', 2)]),
        typed.enqueue(tx, of('quick', 3)),
        typed.enqueue(tx, of('slow', 4)),
        typed.enqueue(tx, of('quick', 'refused' as never)),
        typed.enqueue(tx, of('quick', 5)),
        shop.outbox.enqueue(tx, { ...event, payload: 6 }),
      ])
      // The calls that do not wait for the slow check have sent their statements before this one.
      await shop.library.run(tx, 'select 1')
      slow.open()
      expect((await calls).filter(({ status }) => status === 'rejected')).toHaveLength(1)
    })
    const { rows } = await shop.admin.query(
      `select array_agg(convert_from(payload, 'UTF8')::int order by id) payloads from outbox.events`,
    )
    await shop.take()
    expect(rows).toEqual([{ payloads: [1, 2, 3, 4, 5, 6] }])
  })

  it('a statement that has started and is not awaited is part of outbox.transaction', async () => {
    await shop.outbox.transaction(shop.library.db, async (tx) => {
      await enqueue(tx)
      shop.library.run(tx, 'insert into orders values (1)').catch(() => undefined)
    })
    expect(await shop.take()).toEqual({ orders: 1, events: 1 })
  })

  if (isUnguarded !== true)
    it('an enqueue that waits behind a ROLLBACK in SQL writes nothing', async () => {
      let refusal: unknown
      const work = shop.library.begin(async (tx) => {
        const ending = shop.library.run(tx, 'rollback').then(() => undefined)
        refusal = await enqueue(tx).catch((error: unknown) => error)
        await ending
      })
      await work.catch(() => undefined)
      expect(refusal).toMatchObject({ code: 'NOT_IN_TRANSACTION' })
      expect(await shop.take()).toMatchObject({ events: 0 })
    })

  it('a COMMIT that fails rejects its own call, and leaves the transactions that wait for its connection whole', async () => {
    await using narrow = await openShop(open, 1)
    await narrow.admin.query('create table seats (seat int unique deferrable initially deferred)')
    const book = (seats: string): Promise<unknown> =>
      narrow.outbox.transaction(narrow.library.db, async (tx) => {
        await narrow.library.run(tx, `insert into seats values ${seats}`)
        await narrow.outbox.enqueue(tx, event)
      })
    const ends = await Promise.allSettled(['(1), (1)', '(2)', '(3), (3)', '(4)'].map(book))
    expect(ends.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'rejected', 'fulfilled'])
    expect((await narrow.admin.query('select seat from seats order by seat')).rows).toEqual([{ seat: 2 }, { seat: 4 }])
    expect(await narrow.take()).toMatchObject({ events: 2 })
  })

  it('a pool with a single connection is enough', async () => {
    await using narrow = await openShop(open, 1)
    for (let round = 0; round < 3; round++) {
      await narrow.outbox.transaction(narrow.library.db, (tx) => narrow.outbox.enqueue(tx, event))
      await narrow.library.begin(async (tx) => {
        await narrow.outbox.enqueue(tx, event)
      })
    }
    expect(await narrow.take()).toMatchObject({ events: 6 })
  })

  it('outbox.transaction returns what its function returns', async () => {
    expect(await shop.outbox.transaction(shop.library.db, () => Promise.resolve(7))).toBe(7)
  })

  it('two concurrent transactions do not mix', async () => {
    const [first, second] = [gate(), gate()]
    const kept = shop.library.begin(async (tx) => {
      await both(tx)
      first.open()
      await second.opened
      await enqueue(tx)
    })
    await first.opened
    await expect(
      shop.library.begin(async (tx) => {
        await shop.library.insertOrder(tx, 2)
        await enqueue(tx)
        throw reason
      }),
    ).rejects.toBe(reason)
    second.open()
    await kept
    expect(await shop.take()).toEqual({ orders: 1, events: 2 })
  })

  if (savepoints !== undefined) {
    it.each(ways)(
      'the rollback of a savepoint in %s keeps the event of an earlier call that was not awaited',
      async (_, begin) => {
        const events = defineEvents({ placed: { key: String, schema: z.number() } }, { topic: 'orders' })
        await using typed = createOutbox({ client: shop.library.client, events })
        await begin(async (tx) => {
          const earlier = typed.enqueue(tx, { type: 'placed', payload: 1 })
          await expect(typed.transaction(tx, () => Promise.reject(reason))).rejects.toBe(reason)
          await earlier
        })
        expect(await shop.take()).toMatchObject({ events: 1 })
      },
    )

    it('a rolled back savepoint removes its own event only', async () => {
      const send = (tx: unknown, key: string): Promise<unknown> => shop.outbox.enqueue(tx, { ...event, key })
      await shop.library.begin(async (tx) => {
        await send(tx, 'outer')
        const inner = savepoints(tx, async (handle) => {
          await send(handle, 'inner')
          throw reason
        })
        await expect(inner).rejects.toBe(reason)
        await savepoints(tx, async (handle) => {
          await send(handle, 'kept')
        })
        await send(tx, 'after')
      })
      const { rows } = await shop.admin.query<{ key: string }>('select key from outbox.events order by id')
      expect(rows.map(({ key }) => key)).toEqual(['outer', 'kept', 'after'])
      await shop.take()
    })

    it('outbox.transaction inside a transaction of the caller is a savepoint', async () => {
      const work = shop.library.begin(async (tx) => {
        await shop.outbox.transaction(tx, both)
        await expect(shop.outbox.transaction(tx, () => Promise.reject(reason))).rejects.toBe(reason)
        await enqueue(tx)
        expect((await shop.admin.query('select from outbox.events')).rowCount).toBe(0)
        throw new Error('the outer one')
      })
      await expect(work).rejects.toThrow('the outer one')
      expect(await shop.take()).toEqual({ orders: 0, events: 0 })
    })
  }

  it('outbox.transaction fails when the commit became a rollback, because the application ignored a failed statement', async () => {
    await expect(
      shop.outbox.transaction(shop.library.db, async (tx) => {
        await both(tx)
        await shop.library.run(tx, 'select 1 / 0').catch(() => undefined)
      }),
    ).rejects.toMatchObject({
      code: 'NOT_IN_TRANSACTION',
      message: expect.stringContaining('nothing can be committed') as string,
    })
    expect(await shop.take()).toEqual({ orders: 0, events: 0 })
  })

  it('connections go back to the pool, however a transaction ends', async () => {
    const wrong = { ...event, topic: '' }
    for (let round = 0; round < 4; round++) {
      await shop.outbox.transaction(shop.library.db, enqueue)
      await expect(shop.library.begin(() => Promise.reject(reason))).rejects.toBe(reason)
      await expect(shop.outbox.transaction(shop.library.db, () => Promise.reject(reason))).rejects.toBe(reason)
      await expect(shop.outbox.transaction(shop.library.db, (tx) => shop.outbox.enqueue(tx, wrong))).rejects.toThrow()
      await expect(
        shop.outbox.transaction(shop.library.db, (tx) => shop.library.run(tx, 'select 1 / 0')),
      ).rejects.toThrow()
    }
    const { rows } = await shop.admin.query<{ state: string }>(
      "select state from pg_stat_activity where datname = current_database() and state like '%in transaction%'",
    )
    expect(rows).toEqual([])
    expect((await shop.take()).events).toBe(4)
  })

  it('an enqueue that is not awaited is part of outbox.transaction', async () => {
    await shop.outbox.transaction(shop.library.db, (tx) => {
      void enqueue(tx)
      return Promise.resolve()
    })
    expect(await shop.take()).toMatchObject({ events: 1 })
    for (let round = 0; round < 10; round++) {
      const work = shop.outbox.transaction(shop.library.db, (tx) => {
        void enqueue(tx)
        throw reason
      })
      await expect(work).rejects.toBe(reason)
    }
    expect(await shop.take()).toMatchObject({ events: 0 })
  })

  it('a failed enqueue that is not awaited makes outbox.transaction fail', async () => {
    const eventId = crypto.randomUUID()
    const work = shop.outbox.transaction(shop.library.db, async (tx) => {
      await shop.library.insertOrder(tx, 1)
      await shop.outbox.enqueue(tx, { ...event, eventId })
      void shop.outbox.enqueue(tx, { ...event, eventId, payload: 'another' })
    })
    await expect(work).rejects.toMatchObject({ code: 'EVENT_ID_CONFLICT' })
    expect(await shop.take()).toEqual({ orders: 0, events: 0 })
  })

  it('an enqueue that is not awaited and fails before the others makes outbox.transaction fail, unless it is caught', async () => {
    const wrong = { ...event, topic: '' }
    const forgotten = shop.outbox.transaction(shop.library.db, async (tx) => {
      void shop.outbox.enqueue(tx, wrong)
      await shop.library.insertOrder(tx, 1)
      await shop.library.insertOrder(tx, 2)
    })
    await expect(forgotten).rejects.toMatchObject({ code: 'EVENT_INVALID' })
    await shop.outbox.transaction(shop.library.db, async (tx) => {
      await expect(shop.outbox.enqueue(tx, wrong)).rejects.toMatchObject({ code: 'EVENT_INVALID' })
      await shop.library.insertOrder(tx, 3)
    })
    expect(await shop.take()).toEqual({ orders: 1, events: 0 })
  })

  if (savepoints !== undefined)
    it('outbox.transaction has committed if it resolves, although a savepoint in it is not awaited', async () => {
      await using own = await openShop(open)
      let nested: Promise<unknown> | undefined
      const ended = own.outbox.transaction(own.library.db, async (tx) => {
        await own.outbox.enqueue(tx, event)
        nested = savepoints(tx, async (inner) => {
          await own.library.run(inner, 'select 1')
        }).catch(() => undefined)
      })
      const events = await ended.then(
        () => 1,
        () => 0,
      )
      await nested
      // Prisma rejects, and the savepoint then commits everything.
      expect((await own.take()).events).toBeGreaterThanOrEqual(events)
    })

  it('a connection that breaks during a transaction discards both, and the library reconnects', async () => {
    const work = shop.outbox.transaction(shop.library.db, async (tx) => {
      await both(tx)
      await shop.admin.query(
        "select pg_terminate_backend(pid, 5000) from pg_stat_activity where datname = current_database() and state = 'idle in transaction'",
      )
      await expect(enqueue(tx)).rejects.toThrow()
      throw reason
    })
    await expect(work).rejects.toThrow()
    expect(await shop.take()).toEqual({ orders: 0, events: 0 })
    await shop.outbox.transaction(shop.library.db, both)
    expect(await shop.take()).toEqual({ orders: 1, events: 1 })
  })
}
