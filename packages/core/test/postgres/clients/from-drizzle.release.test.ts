import { freshDatabase } from '@inorder/harness'
import { drizzle, type NodePgDatabase } from 'drizzle-orm/node-postgres'
import pg from 'pg'
import { expect, it } from 'vitest'
import { fromDrizzle } from '../../../src/index.ts'
import { clientPromises } from './client-promises.ts'
import { drizzleOnPg, drizzleOnPostgresJs, lazyInsert, type orders, savepoints } from './drizzle-libraries.ts'
import { postgresJsMajors } from './postgres-js-library.ts'
import { consume, openShop, patientPool } from './library.ts'

clientPromises('Drizzle on pg', { sessions: 'own', savepoints, lazyInsert }, drizzleOnPg)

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
  await using shop = await openShop(drizzleOnPg, 8)
  const pool = patientPool(shop.url, 2)
  const db = drizzle(pool)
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
  await using shop = await openShop(drizzleOnPg)
  const query = await shop.outbox.transaction(shop.library.db, async (tx) => {
    const { query } = tx as NodePgDatabase<{ orders: typeof orders }>
    expect(await query.orders.findMany()).toEqual([])
    return query
  })
  await expect(query.orders.findMany()).rejects.toMatchObject({ cause: { code: 'NOT_IN_TRANSACTION' } })
})

for (const [name, postgres] of postgresJsMajors)
  clientPromises(`Drizzle on ${name}`, { sessions: 'lent', savepoints, lazyInsert }, drizzleOnPostgresJs(postgres))
