import Postgres from 'postgres'
import older from 'postgres-3'
import { fromPostgresJs } from '../../../src/index.ts'
import type { OpenLibrary } from './library.ts'

export const postgres3 = older as unknown as typeof Postgres

/** The majors of postgres.js that we support, with their names. */
export const postgresJsMajors = [
  ['postgres.js 3', postgres3],
  ['postgres.js 4', Postgres],
] as const

export const inside = (tx: unknown): Postgres.TransactionSql => tx as Postgres.TransactionSql

export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<unknown> =>
  inside(tx).savepoint((inner) => work(inner))

/** Opens version 3 or 4 of postgres.js. */
export function postgresJsLibrary(postgres: typeof Postgres, options: { prepare?: boolean } = {}): OpenLibrary {
  return (url, max) => {
    const sql = postgres(url, { max, onnotice: () => undefined, transform: postgres.camel, ...options })
    return Promise.resolve({
      client: fromPostgresJs(sql, postgres),
      alone: fromPostgresJs(sql),
      db: sql,
      begin: (work) => sql.begin((tx) => work(tx)),
      insertOrder: (tx, id) => inside(tx)`insert into orders values (${id})`,
      run: (tx, text) => inside(tx).unsafe(text),
      outside: { sql: ['NOT_A_TRANSACTION', sql] },
      close: () => sql.end({ timeout: 1 }),
    })
  }
}
