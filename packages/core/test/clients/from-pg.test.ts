import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { fromPg } from '../../src/clients/from-pg.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'
import { clientPromises } from './client-promises.ts'
import { event, patientPool } from './library.ts'

const inside = (tx: unknown): pg.PoolClient => tx as pg.PoolClient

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

clientPromises(
  'pg',
  {
    sessions: 'own',
    savepoints: (tx, work) => between(tx, work, ['savepoint s', 'release savepoint s', 'rollback to savepoint s']),
  },
  (url, max) => {
    const pool = patientPool(url, max)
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
  },
)

describe('a client of the pool', () => {
  it('cannot be released by the work of outbox.transaction', async () => {
    await using fixture = await outboxFixture()
    const { outbox, pool } = fixture
    const ended = outbox.transaction(pool, async (tx) => {
      await outbox.enqueue(tx, event)
      inside(tx).release()
    })
    await expect(ended).rejects.toThrow('Do not release')
    expect(await fixture.states()).toEqual({})
  })

  it('that was released in a transaction is rolled back before a relay uses it', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'one' })
    const leaked = await Promise.all([1, 2, 3, 4, 5, 6].map(() => fixture.pool.connect()))
    await Promise.all(leaked.map((client) => client.query('begin')))
    for (const client of leaked) client.release()
    await using relay = fixture.relay()
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'settled')
    const outside = new pg.Client(fixture.url)
    await outside.connect()
    const { rows } = await outside.query('select status from outbox.events').finally(() => outside.end())
    expect(rows).toEqual([{ status: 'published' }])
  })
})
