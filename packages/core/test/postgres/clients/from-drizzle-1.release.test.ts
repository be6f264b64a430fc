import { freshDatabase } from '@inorder/harness'
import { sql } from 'drizzle-orm-1'
import { drizzle as onPg } from 'drizzle-orm-1/node-postgres'
import { drizzle as onOwnDriver } from 'drizzle-orm-1/postgres'
import { drizzle as onPostgresJs } from 'drizzle-orm-1/postgres-js'
import pg from 'pg'
import postgres from 'postgres'
import { expect, it, onTestFinished } from 'vitest'
import { fromDrizzle, fromPg, fromPostgresJs } from '../../../src/index.ts'
import { clientPromises } from './client-promises.ts'
import type { Library } from './library.ts'

type Db = ReturnType<typeof onPg>
const inside = (tx: unknown): Db => tx as Db
const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<void> =>
  inside(tx).transaction((inner) => work(inner))

function usual(db: unknown): Omit<Library, 'client' | 'close'> {
  return {
    db,
    begin: (work) => savepoints(db, work),
    insertOrder: (tx, id) => inside(tx).execute(sql`insert into orders values (${id})`),
    run: (tx, text) => inside(tx).execute(sql.raw(text)),
    outside: { db: ['NOT_A_TRANSACTION', db] },
  }
}

clientPromises('Drizzle 1 on pg', { sessions: 'own', savepoints }, (connectionString, max) => {
  const client = new pg.Pool({ connectionString, max })
  const db = onPg({ client })
  return Promise.resolve({ ...usual(db), client: fromDrizzle(db), close: () => client.end() })
})

clientPromises('Drizzle 1 on postgres.js 4', { sessions: 'lent', savepoints }, (url, max) => {
  const client = postgres(url, { max, onnotice: () => undefined })
  const db = onPostgresJs({ client })
  return Promise.resolve({
    ...usual(db),
    client: fromDrizzle(db, fromPostgresJs(client, postgres)),
    alone: fromDrizzle(db),
    close: () => client.end({ timeout: 1 }),
  })
})

it('Drizzle 1: the driver drizzle-orm/postgres is refused with an error that names the drivers that work', async () => {
  const connectionString = await freshDatabase()
  const [db, pool] = [onOwnDriver(connectionString), new pg.Pool({ connectionString })]
  onTestFinished(() => db.$client.end().then(() => pool.end()))
  const refusal: unknown = expect.objectContaining({
    code: 'OPTIONS_INVALID',
    message: expect.stringMatching(/drizzle-orm\/node-postgres.*drizzle-orm\/postgres-js/) as string,
  })
  expect(() => fromDrizzle(db)).toThrow(refusal)
  expect(() => fromDrizzle(db, fromPg(pool))).toThrow(refusal)
  await expect(db.transaction((tx) => Promise.resolve(fromDrizzle(tx)))).rejects.toThrow(refusal)
  const other = fromDrizzle(onPg({ client: pool }))
  await expect(async () => other.transaction(db, () => Promise.resolve())).rejects.toThrow(refusal)
})
