import pg from 'pg'
import { expect, it, onTestFinished, vi } from 'vitest'
import { findOutboxes } from '../../../src/entries/many.ts'
import { overview, readBacklog } from '../../../src/entries/watch.ts'
import { createInbox, fromPg, type SqlConnector } from '../../../src/index.ts'
import { freshOutbox } from '../../support/fresh-outbox.ts'

async function openPool(): Promise<pg.Pool> {
  const pool = new pg.Pool({ connectionString: await freshOutbox(), max: 1 })
  onTestFinished(() => pool.end())
  return pool
}

/** Reads what the application sees of its session. */
async function sessionOf(pool: pg.Pool): Promise<unknown> {
  const { rows } = await pool.query(`select pg_backend_pid(), now() = statement_timestamp() is_idle,
    (select jsonb_object_agg(name, setting) from pg_settings) settings`)
  return rows[0]
}

const clientOf = (pool: pg.Pool): { client: SqlConnector } => ({ client: fromPg(pool) })

it.each<[string, (pool: pg.Pool) => Promise<unknown>]>([
  ['a sample of telemetry', (pool) => readBacklog(clientOf(pool))],
  ['the overview of a probe or a dashboard', (pool) => overview(clientOf(pool))],
  ['the search for outboxes', (pool) => findOutboxes({ ...clientOf(pool), schemas: ['out*'] })],
  [
    'the purge of processed event ids',
    (pool) => createInbox({ client: fromPg(pool) }).purge({ consumer: 'billing', retentionMs: 1000 }),
  ],
])('%s returns its connection to the pool, without a transaction or a changed setting', async (_, work) => {
  const pool = await openPool()
  const before = await sessionOf(pool)
  await work(pool)
  expect(await sessionOf(pool)).toEqual(before)
})

it('a reading that fails closes its connection', async () => {
  const pool = await openPool()
  const before = await sessionOf(pool)
  await expect(readBacklog({ ...clientOf(pool), schema: 'absent' })).rejects.toMatchObject({ code: 'SCHEMA_MISSING' })
  expect(await sessionOf(pool)).not.toEqual(before)
})

it('a reading closes a read-only connection, which may belong to the old primary of a switchover', async () => {
  const pool = await openPool()
  await pool.query('set default_transaction_read_only = on')
  await overview(clientOf(pool))
  expect(pool.totalCount).toBe(0)
})

it('readings keep a connection for only a minute, because after a switchover it may still look writable', async () => {
  const pool = await openPool()
  const kept = []
  for (const now of [0, 59_000, 60_000, 61_000]) {
    using _clock = vi.spyOn(performance, 'now').mockReturnValue(now)
    await readBacklog(clientOf(pool))
    kept.push(pool.totalCount)
  }
  expect(kept).toEqual([1, 1, 0, 1])
})
