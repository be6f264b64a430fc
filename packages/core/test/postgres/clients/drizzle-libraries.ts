import { sql } from 'drizzle-orm'
import { drizzle, type NodePgDatabase } from 'drizzle-orm/node-postgres'
import { bigint, pgTable } from 'drizzle-orm/pg-core'
import { drizzle as drizzleJs, type PostgresJsDatabase } from 'drizzle-orm/postgres-js'
import type Postgres from 'postgres'
import { fromDrizzle, fromPostgresJs } from '../../../src/index.ts'
import { type Library, type OpenLibrary, patientPool } from './library.ts'

export const orders = pgTable('orders', { id: bigint({ mode: 'number' }).primaryKey() })

type Db = NodePgDatabase | PostgresJsDatabase
const inside = (tx: unknown): NodePgDatabase => tx as NodePgDatabase
export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<void> =>
  inside(tx).transaction((inner) => work(inner))

export const lazyInsert = (tx: unknown, id: number) => inside(tx).insert(orders).values({ id })

function usual(db: Db): Pick<Library, 'db' | 'begin' | 'insertOrder' | 'run' | 'outside'> {
  return {
    db,
    begin: (work) => db.transaction((tx) => work(tx)),
    insertOrder: lazyInsert,
    run: (tx, text) => inside(tx).execute(sql.raw(text)),
    outside: { db: ['NOT_A_TRANSACTION', db] },
  }
}

export function drizzleOnPg(url: string, max: number): Promise<Library> {
  const pool = patientPool(url, max)
  const db = drizzle(pool, { schema: { orders } })
  return Promise.resolve({ ...usual(db as unknown as Db), client: fromDrizzle(db), close: () => pool.end() })
}

export const drizzleOnPostgresJs =
  (postgres: typeof Postgres): OpenLibrary =>
  (url, max) => {
    const client = postgres(url, { max, onnotice: () => undefined })
    const db = drizzleJs(client)
    return Promise.resolve({
      ...usual(db),
      client: fromDrizzle(db, fromPostgresJs(client, postgres)),
      alone: fromDrizzle(db),
      close: () => client.end({ timeout: 1 }),
    })
  }
