import { PrismaPg } from '@prisma/adapter-pg'
import type pg from 'pg'
import { fromPg, fromPrisma } from '../../../src/index.ts'
import type { GeneratedPrisma, PrismaClient, Transaction } from './generated-prisma.ts'
import { type Library, type OpenLibrary, patientPool } from './library.ts'

export const inside = (tx: unknown): Transaction => tx as Transaction

export function libraryOf(db: PrismaClient, pool: pg.Pool): Library {
  return {
    client: fromPrisma(db, fromPg(pool)),
    alone: fromPrisma(db),
    db,
    begin: (work) => db.$transaction((tx) => work(tx)),
    insertOrder: async (tx, id) => inside(tx).orders.create({ data: { id: BigInt(id) } }),
    run: async (tx, text) => inside(tx).$queryRawUnsafe(text),
    outside: {
      prisma: ['NOT_A_TRANSACTION', db],
      'an extended prisma': ['NOT_A_TRANSACTION', db.$extends({ client: { hello: () => 1 } })],
    },
    async close() {
      await db.$disconnect()
      await pool.end()
    },
  }
}

/** Opens a generated client of Prisma 7, with or without a query extension. */
export function prismaLibrary(prisma: GeneratedPrisma) {
  function open(url: string, max: number): Promise<Library> {
    const db = prisma.open({ adapter: new PrismaPg({ connectionString: url, max }) })
    return Promise.resolve(libraryOf(db, patientPool(url, max)))
  }

  const withHook =
    (hook: () => Promise<unknown>): OpenLibrary =>
    (url, max) => {
      const $allOperations = ({ args, query }: { args: unknown; query: (args: unknown) => unknown }) =>
        hook().then(() => query(args))
      const db = prisma.open({ adapter: new PrismaPg({ connectionString: url, max }) })
      return Promise.resolve(libraryOf(db.$extends({ query: { $allOperations } }), patientPool(url, max)))
    }

  return { open, withHook }
}

export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<unknown> =>
  inside(tx).$transaction((inner) => work(inner))
