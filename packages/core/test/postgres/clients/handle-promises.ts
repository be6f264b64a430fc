import { startProxy } from '@inorder/harness'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import { createInbox, createOutbox, type Inbox } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { event, type Features, type OpenLibrary, openShop, orderIds, type Shop } from './library.ts'

const reason = new Error('no stock')

/** A handle works as long as its transaction or savepoint, and no longer. */
export function handlePromises(
  open: OpenLibrary,
  { savepoints, sharesHandle, detour, lazyInsert, refusesDuringSavepoint }: Features,
): void {
  let shop: Shop
  let inbox: Inbox<unknown>
  beforeAll(async () => {
    // With one connection, a late statement would reach the next transaction.
    shop = await openShop(open, 1)
    inbox = createInbox({ client: shop.library.client })
    await inbox.migrate()
  })
  beforeEach(async () => {
    await shop.take()
  })
  afterAll(() => shop[Symbol.asyncDispose]())

  const transaction = <T>(work: (tx: unknown) => Promise<T>): Promise<T> =>
    shop.outbox.transaction(shop.library.db, work)

  async function expectEnded(tx: unknown): Promise<void> {
    await expect(async () => shop.library.insertOrder(tx, 99)).rejects.toThrow()
    await expect(shop.outbox.enqueue(tx, event)).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    await expect(shop.outbox.transaction(tx, (inner) => shop.library.insertOrder(inner, 98))).rejects.toThrow()
  }

  it.each(['commit', 'rollback'])('neither writes in the next transaction nor fails it after a %s', async (end) => {
    let kept: unknown
    await transaction((tx) => {
      kept = tx
      return end === 'commit' ? Promise.resolve() : Promise.reject(reason)
    }).catch(() => undefined)
    await transaction(async (tx) => {
      await shop.outbox.enqueue(tx, event)
      await expectEnded(kept)
      await shop.library.insertOrder(tx, 1)
    })
    expect(await shop.take()).toEqual({ orders: 1, events: 1 })
  })

  it('writes nothing from a step that continues during the rollback', async () => {
    let step: Promise<unknown> | undefined
    async function write(tx: unknown): Promise<void> {
      for (let id = 1; id < 50; id++) await shop.library.insertOrder(tx, id)
    }
    await expect(transaction((tx) => Promise.all([(step = write(tx)), Promise.reject(reason)]))).rejects.toBe(reason)
    await expect(step).rejects.toThrow()
    expect(await orderIds(shop)).toEqual([])
  })

  it('writes nothing through a session that was opened in time', async () => {
    const session = await transaction(async (tx) => shop.library.client.session(tx))
    await transaction(async (tx) => {
      await shop.outbox.enqueue(tx, event)
      await expect(async () =>
        session.run({ text: 'insert into orders values (1)', values: [] }),
      ).rejects.toMatchObject({
        code: 'NOT_IN_TRANSACTION',
      })
    })
    expect(await shop.take()).toEqual({ orders: 0, events: 1 })
  })

  it('reports no commit if a step that was not awaited fails at the last moment', async () => {
    const { library } = shop
    let step: Promise<unknown> | undefined
    const outcome = transaction(async (tx) => {
      await shop.outbox.enqueue(tx, event)
      const slow = library.run(tx, 'select 1 from pg_sleep(0.02)')
      step = slow.then(() => library.run(tx, 'select 1 / 0')).catch(() => undefined)
    })
    const events = await outcome.then(
      () => 1,
      () => 0,
    )
    await step
    expect(await shop.take()).toEqual({ orders: 0, events })
  })

  it('rejects if its work rejects without an error', async () => {
    // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors
    const [outcome] = await Promise.allSettled([transaction(() => Promise.reject(undefined))])
    expect(outcome.status).toBe('rejected')
  })

  if (savepoints !== undefined) {
    it('keeps the work of savepoints that were started together, if one of them fails', async () => {
      async function insert(inner: unknown, id: number): Promise<void> {
        await shop.library.insertOrder(inner, id)
        await shop.outbox.transaction(inner, (innermost) => shop.library.insertOrder(innermost, 10 + id))
        if (id === 2) throw reason
      }
      await transaction((tx) =>
        Promise.allSettled([1, 2, 3].map((id) => shop.outbox.transaction(tx, (inner) => insert(inner, id)))),
      )
      expect(await orderIds(shop)).toEqual([1, 3, 11, 13])
    })

    it.each(['an enqueue', 'a statement', ...(lazyInsert === undefined ? [] : ['a lazy query'])])(
      'fails if the rollback of a savepoint has undone %s of another step',
      async (step) => {
        const [opened, written] = [gate(), gate()]
        const done = shop.outbox.transaction(shop.library.db, async (tx) => {
          const built = step === 'a lazy query' ? lazyInsert?.(tx, 1) : undefined
          const savepoint = shop.outbox.transaction(tx, async () => {
            opened.open()
            await written.opened
            throw new Error('no')
          })
          await opened.opened
          await Promise.resolve(
            step === 'an enqueue' ? shop.outbox.enqueue(tx, event) : (built ?? shop.library.insertOrder(tx, 1)),
          ).finally(async () => {
            written.open()
            await savepoint.catch(() => undefined)
          })
        })
        await expect(done).rejects.toThrow(refusesDuringSavepoint ? /savepoint.* is open/i : 'undid that work too')
      },
    )

    it.each([0, 1, 5])(
      'commits a statement that began %i ticks before a savepoint that fails, or rejects',
      async (ticks) => {
        const [outcome] = await Promise.allSettled([
          transaction(async (tx) => {
            const step = shop.library.insertOrder(tx, 1)
            for (let tick = 0; tick < ticks; tick++) await Promise.resolve()
            await Promise.all([step, shop.outbox.transaction(tx, () => Promise.reject(reason)).catch(() => undefined)])
          }),
        ])
        expect(await orderIds(shop)).toEqual(outcome.status === 'fulfilled' ? [1] : [])
      },
    )

    it('keeps an enqueue that was started just before a savepoint that fails', async () => {
      await shop.outbox.transaction(shop.library.db, (tx) =>
        Promise.allSettled([
          shop.outbox.enqueue(tx, event),
          shop.outbox.transaction(tx, () => Promise.reject(new Error('no'))),
        ]),
      )
      expect(await shop.take()).toMatchObject({ events: 1 })
    })

    it('commits all of a savepoint that was not awaited', async () => {
      const entered = gate()
      let nested: Promise<unknown> | undefined
      await transaction(async (tx) => {
        nested = shop.outbox.transaction(tx, async (inner) => {
          entered.open()
          for (const id of [1, 2, 3]) await shop.library.insertOrder(inner, id)
        })
        await entered.opened
      })
      await nested
      expect(await orderIds(shop)).toEqual([1, 2, 3])
    })
  }

  it('is accepted by a second outbox and by an inbox', async () => {
    await using second = createOutbox({ client: shop.library.client })
    const claim = { consumer: 'billing', eventId: crypto.randomUUID() }
    await transaction((tx) => inbox.processOnce(tx, claim, () => second.enqueue(tx, event)))
    expect(await shop.take()).toMatchObject({ events: 1 })
  })

  it('returns promises that wait for the commit', async () => {
    const committed = gate()
    const [kept] = await transaction(() => Promise.resolve([committed.opened]))
    expect(kept).toBe(committed.opened)
  })

  it('lets a writer run its own COMMIT', async () => {
    await transaction(async (tx) => {
      await shop.library.insertOrder(tx, 1)
      await shop.library.run(tx, 'commit and chain')
      throw reason
    }).catch((error: unknown) => expect(error).toBe(reason))
    expect(await orderIds(shop)).toEqual([1])
  })

  if (detour !== undefined)
    it('writes nothing later by a detour', async () => {
      const send = await transaction((tx) => Promise.resolve(detour(tx)))
      await expect(async () => send()).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
      expect(await orderIds(shop)).toEqual([])
    })

  if (lazyInsert !== undefined)
    it('runs the queries of an array that the work or an effect returns', async () => {
      await transaction((tx) => Promise.resolve([lazyInsert(tx, 1), lazyInsert(tx, 2)]))
      const claim = { consumer: 'billing', eventId: crypto.randomUUID() }
      await transaction((tx) => inbox.processOnce(tx, claim, () => Promise.resolve([lazyInsert(tx, 3)])))
      expect(await orderIds(shop)).toEqual([1, 2, 3])
    })

  const nestings: [string, NonNullable<Features['savepoints']>][] = []
  if (savepoints !== undefined) nestings.push(['outbox.transaction', (tx, work) => shop.outbox.transaction(tx, work)])
  if (savepoints !== undefined && sharesHandle !== true) nestings.push(['the library', savepoints])
  for (const [name, nest] of nestings) {
    it(`ends with a savepoint of ${name}, while its transaction continues`, async () => {
      await transaction(async (tx) => {
        for (const id of [1, 2]) {
          let kept: unknown
          await nest(tx, async (inner) => {
            await shop.library.insertOrder((kept = inner), id)
            if (id === 2) throw reason
          }).catch((error: unknown) => expect(error).toBe(reason))
          await expectEnded(kept)
        }
        await shop.library.insertOrder(tx, 3)
      })
      expect(await orderIds(shop)).toEqual([1, 3])
    })

    it(`undoes all of a savepoint of ${name} in which another one has failed`, async () => {
      const failing = (tx: unknown, id: number, more?: (inner: unknown) => Promise<void>): Promise<void> =>
        expect(
          nest(tx, async (inner) => {
            await shop.library.insertOrder(inner, id)
            await more?.(inner)
            throw reason
          }),
        ).rejects.toBe(reason)
      await transaction(async (tx) => {
        await shop.library.insertOrder(tx, 1)
        await failing(tx, 2, (inner) => failing(inner, 3))
      })
      expect(await orderIds(shop)).toEqual([1])
    })

    it(`ends in a savepoint of ${name} that outlives its transaction`, async () => {
      const [entered, next] = [gate(), gate()]
      let nested: Promise<unknown> | undefined
      const failed = transaction(async (tx) => {
        nested = nest(tx, async (inner) => {
          entered.open()
          await next.opened
          await shop.library.insertOrder(inner, 99)
        })
        await entered.opened
        throw reason
      })
      await expect(failed).rejects.toBe(reason)
      await transaction(async (tx) => {
        next.open()
        await expect(nested).rejects.toThrow()
        await shop.library.insertOrder(tx, 1)
      })
      expect(await orderIds(shop)).toEqual([1])
    })
  }

  it('leaves no place of the pool taken if the connection breaks at BEGIN', async () => {
    const url = new URL(shop.url)
    await using proxy = await startProxy(Number(url.port))
    url.port = String(proxy.port)
    const library = await open(url.href, 1)
    const write = (id: number): Promise<unknown> =>
      library.client.transaction(library.db, (tx) => library.insertOrder(tx, id))
    await write(1)
    proxy.dropReplies = true
    const refused = expect(write(2)).rejects.toThrow()
    const begun = `select from pg_stat_activity where datname = current_database() and state = 'idle in transaction'`
    await expect.poll(async () => (await shop.admin.query(begun)).rowCount).toBe(1)
    proxy.reset()
    proxy.dropReplies = false
    await refused
    await write(3)
    expect(await orderIds(shop)).toEqual([1, 3])
    await library.close()
  })
}
