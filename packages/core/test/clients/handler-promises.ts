import { expect, it } from 'vitest'
import { createConsumer } from '../../src/consumer/consumer.ts'
import type { ConsumerHandler, ConsumerOptions } from '../../src/consumer/consumer-options.ts'
import { handReceiver, labelOf, message } from '../support/consumer-fixture.ts'
import { gate } from '../support/gate.ts'
import { event, type Features, type OpenLibrary, openShop, type Shop } from './library.ts'

/** A started consumer that has received messages with these labels. */
async function consume(
  { library: { client, db } }: Shop,
  labels: readonly string[],
  orders: ConsumerHandler<unknown>,
  options: Partial<ConsumerOptions<unknown, unknown, unknown>> = {},
) {
  const receiver = handReceiver()
  const handlers = { orders }
  const consumer = createConsumer({ name: 'billing', client, db, receiver, handlers, backoffMinMs: 1, ...options })
  await consumer.migrate()
  await consumer.start()
  await receiver.store(labels.map((label) => message(label)))
  return consumer
}

async function orderIds({ admin }: Shop): Promise<number[]> {
  return (await admin.query<{ id: number }>('select id::int from orders order by id')).rows.map(({ id }) => id)
}

/** What a handler writes commits with its event, or not at all. */
export function handlerPromises(
  open: OpenLibrary,
  { ends, isUnguarded, unseenRollback, detour, savepoints }: Features,
): void {
  it.each(['times out', 'fails', 'fails while it writes'])('writes nothing later if it %s', async (how) => {
    await using shop = await openShop(open, 8)
    const { library } = shop
    const [retried, tried] = [gate(), gate()]
    let calls = 0
    await using consumer = await consume(
      shop,
      ['1', '2', '3', '4'].map((id) => `a${id}`),
      async (received, { tx }) => {
        calls += 1
        if (calls > 1) return library.insertOrder(tx, Number(labelOf(received).slice(1)))
        await library.insertOrder(tx, 98)
        async function write(): Promise<void> {
          if (how !== 'fails while it writes') await retried.opened
          for (let id = 99; id < 200; id++) await library.insertOrder(tx, id)
        }
        const later = write().finally(tried.open)
        return how === 'times out' ? later : Promise.all([later, Promise.reject(new Error('no stock'))])
      },
      { eventsPerTransaction: 2, handlerTimeoutMs: 1000 },
    )
    await expect.poll(() => consumer.counts().handled).toBe(4)
    retried.open()
    await tried.opened
    await consumer.stop()
    expect(await orderIds(shop)).toEqual([1, 2, 3, 4])
  })

  it('enqueues nothing later, although its connection is in the next transaction', async () => {
    await using shop = await openShop(open, 8)
    const handles: unknown[] = []
    await using consumer = await consume(shop, ['a1', 'a2', 'a3', 'a4', 'a5', 'a6', 'a7', 'a8'], async (_, { tx }) => {
      for (const old of handles) await shop.outbox.enqueue(old, event).catch(() => undefined)
      await shop.outbox.enqueue(tx, event)
      handles.push(tx)
    })
    await consumer.drain()
    expect(await shop.take()).toMatchObject({ events: 8 })
  })

  if (detour !== undefined)
    it('writes nothing later by a detour', async () => {
      await using shop = await openShop(open, 8)
      let send = (): PromiseLike<unknown> => Promise.resolve()
      await using consumer = await consume(shop, ['a1'], (_, { tx }) => void (send = detour(tx)))
      await consumer.drain()
      await expect(async () => send()).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
      expect(await orderIds(shop)).toEqual([])
    })

  it('has no effect and blocks its key if it ends its transaction', async () => {
    await using shop = await openShop(open, 8)
    const { library } = shop
    const run = (sql: string) => async (tx: unknown) => library.run(tx, sql)
    const ways = Object.entries({
      commit: run('commit'),
      chain: run('commit and chain'),
      comment: run('/* a /* nested */ comment */ end'),
      prepare: run(`prepare transaction 'own'`),
      rollback: run('rollback'),
      last: run('rollback'),
      caught: (tx: unknown) => run('commit')(tx).catch(() => undefined),
      ...(savepoints && {
        savepoint: (tx: unknown) => savepoints(tx, (inner) => run('commit')(inner).then(() => undefined)),
      }),
      ...ends,
    })
    let id = 0
    await using consumer = await consume(
      shop,
      ways.flatMap(([key]) => [`${key}1`, `${key}2`]),
      async ({ key }, { tx }) => {
        await library.insertOrder(tx, ++id)
        await ways.find(([name]) => name === key)?.[1](tx)
        if (isUnguarded !== true && key !== 'last') await library.insertOrder(tx, ++id)
      },
      { maxAttempts: 1 },
    )
    await consumer.drain()
    const { rows } = await shop.admin.query(
      `select key, array_agg(status order by id) statuses, min(last_error) error from inbox_billing.events group by key`,
    )
    const error = expect.stringMatching(
      /handler (cannot run|ran) |Do not release|cannot PREPARE|ROLLBACK TO SAVEPOINT/,
    ) as string
    expect(new Set(rows)).toEqual(new Set(ways.map(([key]) => ({ key, statuses: ['held', 'pending'], error }))))
    expect(await orderIds(shop)).toEqual([])
  })

  if (isUnguarded === true || unseenRollback !== undefined)
    it('is not repeated if it writes after a ROLLBACK', async () => {
      await using shop = await openShop(open, 8)
      let id = 0
      await using consumer = await consume(shop, ['a1'], async (_, { tx }) => {
        await (unseenRollback?.(tx) ?? shop.library.run(tx, 'rollback'))
        await shop.library.insertOrder(tx, ++id)
      })
      await expect.poll(() => consumer.counts()).toMatchObject({ failed: 1, handled: 0 })
      expect(await orderIds(shop)).toEqual([1])
    })
}
