import { freshDatabase } from '@inorder/harness'
import { sql } from 'drizzle-orm'
import { drizzle, type NodePgDatabase } from 'drizzle-orm/node-postgres'
import { bigint, pgTable } from 'drizzle-orm/pg-core'
import { drizzle as drizzleJs, type PostgresJsDatabase } from 'drizzle-orm/postgres-js'
import pg from 'pg'
import postgres from 'postgres'
import { expect, it } from 'vitest'
import { fromDrizzle, fromPostgresJs } from '../../../src/index.ts'
import { clientPromises } from './client-promises.ts'
import { consume, type Library, openShop, patientPool } from './library.ts'

const orders = pgTable('orders', { id: bigint({ mode: 'number' }).primaryKey() })

type Db = NodePgDatabase | PostgresJsDatabase
const inside = (tx: unknown): NodePgDatabase => tx as NodePgDatabase
const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<void> =>
  inside(tx).transaction((inner) => work(inner))

const lazyInsert = (tx: unknown, id: number) => inside(tx).insert(orders).values({ id })

function usual(db: Db): Pick<Library, 'db' | 'begin' | 'insertOrder' | 'run' | 'outside'> {
  return {
    db,
    begin: (work) => db.transaction((tx) => work(tx)),
    insertOrder: lazyInsert,
    run: (tx, text) => inside(tx).execute(sql.raw(text)),
    outside: { db: ['NOT_A_TRANSACTION', db] },
  }
}

function onPg(url: string, max: number): Promise<Library> {
  const pool = patientPool(url, max)
  const db = drizzle(pool, { schema: { orders } })
  return Promise.resolve({ ...usual(db as unknown as Db), client: fromDrizzle(db), close: () => pool.end() })
}

clientPromises('Drizzle on pg', { sessions: 'own', savepoints, lazyInsert }, onPg)

it('Drizzle: a client whose BEGIN fails on a sound connection leaves the pool', async () => {
  const pool = new pg.Pool({ connectionString: await freshDatabase(), max: 1 })
  const db = drizzle(pool)
  const leaked = await pool.connect()
  await expect(leaked.query('begin; select 1 / 0')).rejects.toThrow('division by zero')
  leaked.release()
  await expect(fromDrizzle(db).transaction(db, () => Promise.resolve())).rejects.toThrow('begin')
  expect(pool.totalCount).toBe(0)
  await pool.end()
})

it.each(['writer', 'handler'])('Drizzle: a %s survives a broken connection of a second pool', async (user) => {
  await using shop = await openShop(onPg, 8)
  const pool = patientPool(shop.url, 2)
  const db = drizzle(pool)
  // If the application has replaced this method, Drizzle itself takes the connection of a handler.
  db.transaction = db.transaction.bind(db)
  let calls = 0
  async function breakOnce(tx: unknown): Promise<void> {
    if (++calls === 1) await shop.library.run(tx, 'select pg_terminate_backend(pg_backend_pid())')
  }
  if (user === 'writer') {
    await expect(shop.outbox.transaction(db, breakOnce)).rejects.toThrow()
    await shop.outbox.transaction(db, breakOnce)
  } else {
    const client = fromDrizzle(db, shop.library.client)
    await using consumer = await consume(shop, ['a1'], (_, { tx }) => breakOnce(tx), { client, db })
    await expect.poll(() => consumer.counts().handled).toBe(1)
  }
  expect(calls).toBe(2)
  await pool.end()
})

it('Drizzle: a relational query ends with its transaction', async () => {
  await using shop = await openShop(onPg)
  const query = await shop.outbox.transaction(shop.library.db, async (tx) => {
    const { query } = tx as NodePgDatabase<{ orders: typeof orders }>
    expect(await query.orders.findMany()).toEqual([])
    return query
  })
  await expect(query.orders.findMany()).rejects.toMatchObject({ cause: { code: 'NOT_IN_TRANSACTION' } })
})

clientPromises('Drizzle on postgres.js', { sessions: 'lent', savepoints, lazyInsert }, (url, max) => {
  const client = postgres(url, { max, onnotice: () => undefined })
  const db = drizzleJs(client)
  return Promise.resolve({
    ...usual(db),
    client: fromDrizzle(db, fromPostgresJs(client, postgres)),
    alone: fromDrizzle(db),
    close: () => client.end({ timeout: 1 }),
  })
})
