import postgres, { type PostgresOptionsBase } from '@prisma/orm-postgres/runtime'
import { expectTypeOf } from 'vitest'
import { fromPg, fromPrisma, type TransactionFor } from '../../../src/index.ts'
import { type OpenLibrary, patientPool } from './library.ts'
import { contract } from './prisma-8-contract.ts'

type Transaction = Parameters<Parameters<ReturnType<typeof postgres<typeof contract>>['transaction']>[0]>[0]

export const inside = (tx: unknown): Transaction => tx as Transaction
const raw = (tx: unknown, text: string) => inside(tx).raw.sql(Object.assign([text], { raw: [text] }))

export function opener(options: PostgresOptionsBase = {}, pools: 'separate' | 'shared' = 'separate'): OpenLibrary {
  return (url, max) => {
    const pool = patientPool(url, max)
    const db = postgres({
      contract,
      ...(pools === 'shared' ? { pg: pool } : { url, poolOptions: { max } }),
      ...options,
    })
    const client = fromPrisma(db, fromPg(pool))
    expectTypeOf<TransactionFor<typeof client>>().toEqualTypeOf<Transaction>()
    expectTypeOf(db).not.toExtend<Parameters<typeof client.session>[0]>()
    return Promise.resolve({
      client,
      alone: fromPrisma(db),
      db,
      begin: (work) => db.transaction(work),
      insertOrder: (tx, id) => inside(tx).orm.public.Order.create({ id: BigInt(id) }),
      run: async (tx, text) => inside(tx).query(raw(tx, text).affectedCount().build()),
      outside: { db: ['NOT_A_TRANSACTION', db] },
      async close() {
        await db.close()
        await pool.end()
      },
    })
  }
}

export const withHook = (hook: () => Promise<unknown>): OpenLibrary =>
  opener({ middleware: [{ name: 'hook', beforeEncode: () => hook().then(() => undefined) }] })

export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<unknown> =>
  inside(tx).transaction(work)
