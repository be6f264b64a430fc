import type pg from 'pg'
import { DataSource, type EntityManager, type QueryRunner } from 'typeorm'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { enqueued } from '../../../src/entries/testing.ts'
import { createOutbox, fromTypeOrm } from '../../../src/index.ts'
import { clientPromises } from './client-promises.ts'
import { event, openShop, orderIds, type Shop } from './library.ts'
import { inside, open, savepoints, withHook } from './typeorm-library.ts'

const runnerOf = (tx: unknown): QueryRunner => (tx as { queryRunner: QueryRunner }).queryRunner

clientPromises(
  'TypeORM',
  {
    sessions: 'own',
    withHook,
    openStream: async (tx) =>
      (await runnerOf(tx).stream('select generate_series(1, 5000)'))[Symbol.asyncIterator]().next(),
    savepoints,
    ends: {
      committed: (tx) => runnerOf(tx).commitTransaction(),
      undone: (tx) => runnerOf(tx).rollbackTransaction(),
      released: (tx) => runnerOf(tx).release(),
    },
    sharesHandle: true,
    failsAtCommit: [(tx) => runnerOf(tx).startTransaction(), /nested transaction/],
    detour: (tx) => async () => ((await runnerOf(tx).connect()) as pg.Client).query('insert into orders values (1)'),
  },
  open,
)

it.each([
  ['a hook', withHook(() => Promise.resolve()), [1, 2, 3]],
  ['no hook', open, [1]],
])(
  'TypeORM: with %s and serializeWrites, a wrapper of query may delay the first statement',
  async (_, opener, payloads) => {
    await using shop = await openShop(opener)
    await using outbox = createOutbox({ client: shop.library.client, serializeWrites: true })
    await shop.library.begin(async (tx) => {
      const runner = runnerOf(tx)
      const query = runner.query.bind(runner) as (...given: unknown[]) => Promise<never>
      const delays = [new Promise((resolve) => setImmediate(resolve))]
      runner.query = async (...given: unknown[]) => {
        await delays.shift()
        return query(...given)
      }
      await Promise.all(payloads.map((payload) => outbox.enqueue(tx, { ...event, payload })))
    })
    expect((await enqueued(outbox)).map(({ payload }) => payload)).toEqual(payloads)
  },
)

describe('TypeORM: outbox.transaction', () => {
  const select = (manager: EntityManager): Promise<unknown> => manager.query('select 1')
  const noStock = (): Promise<never> => Promise.reject(new Error('no stock'))

  it.each<[string, (runner: QueryRunner) => Promise<unknown>, RegExp | undefined]>([
    ['ends a savepoint', ({ manager }) => manager.transaction(select), undefined],
    ['leaves a savepoint open', (runner) => runner.startTransaction(), /nested transaction/],
    [
      'does not await a nested transaction',
      ({ manager }) => Promise.resolve(void manager.transaction(select).catch(() => undefined)),
      /nested transaction|savepoint/,
    ],
    ['nests two at once', ({ manager }) => Promise.all([1, 2].map(() => manager.transaction(select))), /savepoint/],
    ['throws in a savepoint', (runner) => runner.startTransaction().then(noStock), /no stock/],
    ['releases its query runner', async (runner) => runner.release(), /Do not release/],
  ])('ends as it reports, if the work %s', async (_, misuse, error) => {
    await using shop = await openShop(open, 1)
    const ended = shop.outbox.transaction(shop.library.db, async (tx) => {
      await shop.outbox.enqueue(tx, event)
      await misuse(runnerOf(tx))
    })
    await (error === undefined ? ended : expect(ended).rejects.toThrow(error))
    const leftOpen = `select from pg_stat_activity where datname = current_database() and state like 'idle in transaction%'`
    expect((await shop.admin.query(leftOpen)).rowCount).toBe(0)
    expect(await shop.take()).toMatchObject({ events: error === undefined ? 1 : 0 })
  })
})

it('TypeORM: outbox.transaction resolves after its commit, although a subscriber has begun the next one', async () => {
  await using shop = await openShop(open)
  const db = shop.library.db as DataSource
  db.subscribers.push({ afterTransactionCommit: ({ queryRunner }) => void queryRunner.startTransaction() })
  await shop.outbox.transaction(db, (tx) => shop.outbox.enqueue(tx, event))
  expect(await shop.take()).toMatchObject({ events: 1 })
})

it('TypeORM: subscribers get the query runner of a writer, and can use it before and after the commit', async () => {
  await using shop = await openShop(open)
  const db = shop.library.db as DataSource
  const ids = new Map<QueryRunner, number[]>()
  const write = ({ queryRunner }: { queryRunner: QueryRunner }) =>
    shop.library.insertOrder(queryRunner.manager, ids.get(queryRunner)?.pop() ?? 0)
  db.subscribers.push({ beforeTransactionCommit: write, afterTransactionCommit: write })
  await shop.outbox.transaction(db, (tx) => Promise.resolve(ids.set(runnerOf(tx), [1, 2])))
  expect(await orderIds(shop)).toEqual([1, 2])
})

it('TypeORM: a repository lasts as long as the savepoint or transaction that gave it', async () => {
  await using shop = await openShop(open)
  await shop.outbox.transaction(shop.library.db, async (tx) => {
    const inner = await shop.outbox.transaction(tx, (nested) => Promise.resolve(inside(nested).getRepository('orders')))
    await expect(inner.query('select 1')).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    expect(await inside(tx).getRepository('orders').query('select 1 one')).toEqual([{ one: 1 }])
  })
})

it('TypeORM: subscribers get the data that the handler of a consumer gives its query runner', async () => {
  await using shop = await openShop(open)
  await shop.library.begin((tx) => {
    runnerOf(shop.library.client.revocable?.(tx, () => false)).data = { user: 7 }
    expect(runnerOf(tx).data).toEqual({ user: 7 })
    return Promise.resolve()
  })
})

describe('TypeORM: a query runner with its own transaction', () => {
  let shop: Shop
  beforeAll(async () => {
    shop = await openShop(open)
  })
  afterAll(() => shop[Symbol.asyncDispose]())

  it('accepts events like its entity manager, until it ends the transaction or is released', async () => {
    const runner = (shop.library.db as DataSource).createQueryRunner()
    await runner.startTransaction()
    await shop.outbox.enqueue(runner, event)
    await shop.outbox.enqueue(runner.manager, event)
    await runner.commitTransaction()
    await expect(shop.outbox.enqueue(runner, event)).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    await runner.startTransaction()
    await shop.outbox.enqueue(runner, event)
    await runner.rollbackTransaction()
    await runner.release()
    await expect(shop.outbox.enqueue(runner, event)).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    expect(await shop.take()).toMatchObject({ events: 2 })
  })

  it('is named in the error when the data source is not initialised', async () => {
    const client = fromTypeOrm(new DataSource({ type: 'postgres', url: shop.url }))
    await expect(client.connect()).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
      message: expect.stringContaining('dataSource.initialize()') as string,
    })
  })
})

it('TypeORM: a wrapper of the application that repeats a failed transaction keeps no connection', async () => {
  await using shop = await openShop(open)
  const { library } = shop
  const transaction = (work: (tx: unknown) => Promise<void>) => library.begin(work).catch(() => library.begin(work))
  let runs = 0
  await library.client.transaction({ transaction }, async (tx) => {
    await library.insertOrder(tx, ++runs)
    if (runs === 1) throw new Error('conflict')
  })
  const { master: pool } = (library.db as DataSource).driver as unknown as { master: pg.Pool }
  expect([await orderIds(shop), pool.totalCount - pool.idleCount]).toEqual([[2], 0])
})
