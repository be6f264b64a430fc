import { available } from '@inorder/harness'
import type { NodePgDatabase } from 'drizzle-orm/node-postgres'
import postgres from 'postgres'
import { describe, expect, it } from 'vitest'
import { justChecked } from '../../../src/postgres/clients/library-transaction.ts'
import { drizzleOnPg, drizzleOnPostgresJs } from './drizzle-libraries.ts'
import { event, type OpenLibrary, openShop } from './library.ts'
import { inside, postgres3, postgresJsLibrary, postgresJsMajors } from './postgres-js-library.ts'
import { stackPromise, startForgetfulPooler } from './stack-promises.ts'

// These rows of the table of stacks have each found a fault. The rows of pg are in from-pg.test.ts, and the release run has all rows.

/** The application counts its queries, with a wrapper that calls the bound original. */
const withWrappedSession: OpenLibrary = async (url, max) => {
  const library = await drizzleOnPg(url, max)
  const { session } = (library.db as NodePgDatabase)._
  session.prepareQuery = session.prepareQuery.bind(session)
  return library
}

/** The application has an object of its own around Drizzle, for example to set a tenant. */
const wrapperOf = (db: unknown): Pick<NodePgDatabase, 'execute' | 'transaction'> => ({
  execute: (query) => (db as NodePgDatabase).execute(query),
  transaction: (work) => (db as NodePgDatabase).transaction(work),
})

for (const [name, major] of postgresJsMajors) {
  stackPromise(name, 'behind PgBouncer with four server connections', postgresJsLibrary(major))
  stackPromise(`Drizzle on ${name}`, 'behind PgBouncer with four server connections', drizzleOnPostgresJs(major))
}
stackPromise('Drizzle on pg', 'behind Pgpool-II with a lagging standby', drizzleOnPg)
stackPromise('Drizzle with a wrapper on its session', 'on a direct connection', withWrappedSession)

describe.skipIf(!available('pgbouncer'))('a writer', () => {
  /** Opens a shop whose one client alternates between two sessions of the server. */
  async function behindPooler(open: OpenLibrary) {
    let pooler: Awaited<ReturnType<typeof startForgetfulPooler>> | undefined
    const shop = await openShop(async (url, max) => {
      pooler = await startForgetfulPooler(url, 2)
      const pooled = pooler.url(new URL(url).pathname.slice(1))
      const sql = postgres(pooled, { max: 2, fetch_types: false })
      await Promise.all([1, 2].map(() => sql.unsafe('select pg_sleep(0.2)')))
      await sql.end()
      return open(pooled, max)
    }, 1)
    return { ...shop, [Symbol.asyncDispose]: async () => (await shop[Symbol.asyncDispose](), pooler?.stop()) }
  }

  it('on postgres.js 3 commits through a pooler whose next session does not know its statements', async () => {
    await using shop = await behindPooler(postgresJsLibrary(postgres3))
    for (let round = 0; round < 8; round++) {
      const [end] = await Promise.allSettled([shop.outbox.transaction((tx) => shop.outbox.enqueue(tx, event))])
      expect(end).toMatchObject({ status: 'fulfilled' })
    }
    expect(await shop.take()).toMatchObject({ events: 8 })
  })

  it('with an object of its own around Drizzle commits through such a pooler too', async () => {
    await using shop = await behindPooler(drizzleOnPostgresJs(postgres3))
    for (let round = 0; round < 8; round++)
      await shop.outbox.transaction(wrapperOf(shop.library.db), (tx) => shop.outbox.enqueue(tx, event))
    expect(await shop.take()).toMatchObject({ events: 8 })
  })

  it.each([
    [true, /does not exist.*prepare: false/],
    [false, undefined],
  ])('whose own queries have prepare: %s is told the cure if one of them fails', async (prepare, refusal) => {
    await using shop = await behindPooler(postgresJsLibrary(postgres3, { prepare }))
    const errors: unknown[] = []
    for (let id = 0; id < 8; id++)
      await shop.outbox
        .transaction((tx) => shop.library.insertOrder(tx, id))
        .catch((error: unknown) => errors.push(error))
    expect(await shop.take()).toMatchObject({ orders: 8 - errors.length })
    expect(errors.length > 0).toBe(refusal !== undefined)
    for (const error of errors)
      expect(error).toMatchObject({ code: '26000', message: expect.stringMatching(refusal ?? '') as string })
  })
})

it.each(postgresJsMajors)(
  'an object around an open transaction of Drizzle on %s leaves the commit to that transaction',
  async (_, major) => {
    await using shop = await openShop(drizzleOnPostgresJs(major))
    await shop.library.begin(async (outer) => {
      await shop.outbox.transaction(wrapperOf(outer), (tx) => shop.outbox.enqueue(tx, event))
    })
    expect(await shop.take()).toMatchObject({ events: 1 })
  },
)

it('a user of Drizzle on pg gets no advice about postgres.js', async () => {
  await using shop = await openShop(drizzleOnPg)
  const unknown = Object.assign(new Error('no such statement'), { code: '26000', severity: 'ERROR' })
  const ended = shop.outbox.transaction(wrapperOf(shop.library.db), () => Promise.reject(unknown))
  await expect(ended).rejects.toThrow(/^no such statement$/)
})

type WorkOnPostgresJs = (tx: unknown) => Promise<unknown>

it('on postgres.js 4, a test can turn each transaction into a savepoint of its own transaction', async () => {
  await using shop = await openShop(postgresJsLibrary(postgres))
  await shop.library.begin(async (outer) => {
    const db = { options: {}, begin: (work: WorkOnPostgresJs) => inside(outer).savepoint(work) }
    await shop.outbox.transaction(db, (tx) => shop.outbox.enqueue(tx, event))
  })
  expect(await shop.take()).toMatchObject({ events: 1 })
})

describe.each([
  ...postgresJsMajors.map(
    ([name, major]) =>
      [
        `a savepoint of ${name}`,
        major,
        (tx: unknown, work: WorkOnPostgresJs) =>
          inside(tx)
            .savepoint(async (inner) => (await work(inner), inner`select 1 / 0`))
            .catch(() => undefined),
      ] as const,
  ),
  [
    'tx.rollback of postgres.js 4',
    postgres,
    (tx: unknown, work: WorkOnPostgresJs) => work(tx).then(() => inside(tx).rollback()),
  ] as const,
])('a wrapper of begin that undoes the work with %s', (_, major, undo) => {
  it.each([
    ["a writer's call", undefined],
    ["a consumer's transaction, which sends no further check,", justChecked],
  ])('makes %s reject', async (__, result) => {
    await using shop = await openShop(postgresJsLibrary(major))
    const { client, db } = shop.library
    const wrapper = {
      begin: (work: WorkOnPostgresJs) =>
        shop.library.begin(async (tx) => {
          await undo(tx, work)
        }),
    }
    const ended = client.transaction(Object.assign(Object.create(db as object) as object, wrapper), (tx) =>
      shop.outbox.enqueue(tx, event).then(() => result),
    )
    await expect(ended).rejects.toThrow('rolled back after it had ended')
    expect(await shop.take()).toMatchObject({ events: 0 })
  })
})

describe.each<readonly [string, OpenLibrary]>([
  ['pg', drizzleOnPg],
  ...postgresJsMajors.map(([name, major]) => [name, drizzleOnPostgresJs(major)] as const),
])("a wrapper of Drizzle's transaction on %s that ignores an error", (_, open) => {
  type Tx = Pick<NodePgDatabase, 'transaction' | 'execute'>
  type Work = (tx: Tx) => Promise<unknown>
  const failAfter = (tx: Tx, work?: Work): Promise<unknown> =>
    tx.transaction(async (inner) => (await work?.(inner), inner.execute('select 1 / 0'))).catch(() => undefined)

  async function wrappedShop(wrapper: (transaction: (work: Work) => Promise<unknown>, work: Work) => Promise<unknown>) {
    const shop = await openShop(open)
    const db = shop.library.db as NodePgDatabase
    const transaction = db.transaction.bind(db)
    Object.assign(db, { transaction: (work: Work) => wrapper(transaction, work) })
    return shop
  }

  it.each<[string, (tx: Tx, work: Work) => Promise<unknown>, string, number]>([
    [
      'makes the call reject if the work was in the savepoint that failed',
      failAfter,
      'rolled back after it had ended',
      0,
    ],
    [
      'lets the call resolve if the savepoint that failed came after the work',
      (tx, work) => work(tx).then(() => failAfter(tx)),
      'resolved',
      1,
    ],
  ])('%s', async (_, around, outcome, events) => {
    await using shop = await wrappedShop((transaction, work) => transaction((tx) => around(tx, work)))
    expect(
      await shop.outbox.transaction((tx) => shop.outbox.enqueue(tx, event)).then(() => 'resolved', String),
    ).toContain(outcome)
    expect(await shop.take()).toMatchObject({ events })
  })

  it('makes the call reject with the error of the work, if that is the ignored error', async () => {
    await using shop = await wrappedShop((transaction, work) => transaction((tx) => failAfter(tx, work)))
    const ended = shop.outbox.transaction(() => Promise.reject(new Error('out of stock')))
    expect(await ended.then(() => 'resolved', String)).toContain('out of stock')
  })

  it('lets the call resolve if it runs the work again after a rollback, and then commits', async () => {
    await using shop = await wrappedShop((transaction, work) =>
      transaction((tx) => work(tx).then(() => tx.execute('select 1 / 0'))).catch(() => transaction(work)),
    )
    const ended = shop.outbox.transaction((tx) => shop.outbox.enqueue(tx, event))
    expect(await ended.then(() => 'resolved', String)).toBe('resolved')
    expect(await shop.take()).toMatchObject({ events: 1 })
  })
})
