import 'reflect-metadata'
import { DataSource, type EntityManager } from 'typeorm'
import { fromTypeOrm } from '../../../src/index.ts'
import type { Library, OpenLibrary } from './library.ts'

export const inside = (tx: unknown): EntityManager => tx as EntityManager

export async function open(url: string, max: number): Promise<Library & { readonly db: DataSource }> {
  const extra = { max }
  const db = new DataSource({ type: 'postgres', url, extra, poolErrorHandler: () => undefined })
  await db.initialize()
  const runner = db.createQueryRunner()
  return {
    client: fromTypeOrm(db),
    db,
    begin: (work) => db.transaction((manager) => work(manager)),
    insertOrder: (tx, id) => inside(tx).query('insert into orders values ($1)', [id]),
    run: (tx, text) => inside(tx).query(text),
    outside: {
      'the data source': ['NOT_A_TRANSACTION', db],
      'its entity manager': ['NOT_A_TRANSACTION', db.manager],
      'a query runner': ['NOT_IN_TRANSACTION', runner],
      'the entity manager of a query runner': ['NOT_IN_TRANSACTION', runner.manager],
    },
    async close() {
      await runner.release()
      await db.destroy()
    },
  }
}

export const withHook =
  (hook: () => Promise<unknown>): OpenLibrary =>
  async (url, max) => {
    const library = await open(url, max)
    library.db.subscribers.push({ beforeQuery: hook })
    return library
  }

export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<unknown> =>
  inside(tx).transaction((inner) => work(inner))
