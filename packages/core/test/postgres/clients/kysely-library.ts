import * as newer from 'kysely'
import * as older from 'kysely-0.28'
import type { Transaction } from 'kysely-0.28'
import * as lenient from 'kysely-0.28.10'
import Cursor from 'pg-cursor'
import { fromKysely, fromPg } from '../../../src/index.ts'
import { type OpenLibrary, patientPool } from './library.ts'

export interface Tables {
  orders: { id: number }
}
export const inside = (tx: unknown): Transaction<Tables> => tx as Transaction<Tables>

export const kyselyVersions = [
  // This version sends a late statement into the next transaction on its connection, where the other two refuse it.
  ['Kysely 0.28.10', lenient as unknown as typeof older],
  ['Kysely 0.28', older],
  ['Kysely 0.29', newer as unknown as typeof older],
] as const

export function kyselyLibrary(kysely: typeof older): OpenLibrary {
  const { CamelCasePlugin, PostgresDialect, sql } = kysely
  return (url, max) => {
    const pool = patientPool(url, max)
    const db = new kysely.Kysely<Tables>({
      dialect: new PostgresDialect({ pool, cursor: Cursor }),
      plugins: [new CamelCasePlugin()],
    })
    return Promise.resolve({
      client: fromKysely(db, fromPg(pool)),
      alone: fromKysely(db),
      db,
      begin: (work) => db.transaction().execute((trx) => work(trx)),
      insertOrder: (tx, id) => inside(tx).insertInto('orders').values({ id }).execute(),
      run: (tx, text) => sql.raw(text).execute(inside(tx)),
      outside: { db: ['NOT_A_TRANSACTION', db] },
      close: () => db.destroy(),
    })
  }
}
