import pg from 'pg'
import { fromPg } from '../../../src/index.ts'
import { type Library, type OpenLibrary, patientPool } from './library.ts'

export const inside = (tx: unknown): pg.PoolClient => tx as pg.PoolClient

async function between(tx: unknown, work: (tx: unknown) => Promise<void>, [begin, commit, rollback]: Bounds) {
  await inside(tx).query(begin)
  try {
    await work(tx)
  } catch (error) {
    await inside(tx).query(rollback)
    throw error
  }
  await inside(tx).query(commit)
}

type Bounds = readonly [begin: string, commit: string, rollback: string]

export const open: OpenLibrary = (url, max) => libraryOn(patientPool(url, max))

/** In this mode, pg sends each statement without waiting for the answer to the previous statement. */
export const openPipelined: OpenLibrary = (connectionString, max) =>
  libraryOn(new pg.Pool({ connectionString, max, pipeline: true }))

function libraryOn(pool: pg.Pool): Promise<Library> {
  return Promise.resolve({
    client: fromPg(pool),
    db: pool,
    async begin(work) {
      const client = await pool.connect()
      try {
        await between(client, work, ['begin', 'commit', 'rollback'])
      } finally {
        client.release()
      }
    },
    insertOrder: (tx, id) => inside(tx).query('insert into orders values ($1)', [id]),
    run: (tx, sql) => inside(tx).query(sql),
    outside: { 'the pool': ['NOT_A_TRANSACTION', pool] },
    close: () => pool.end(),
  })
}

export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<unknown> =>
  between(tx, work, ['savepoint s', 'release savepoint s', 'rollback to savepoint s'])
