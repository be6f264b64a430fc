import { available, type PostgresServer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { consumerFixture, consumerSql, message } from '../support/consumer-fixture.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'
import { checkPlans } from './check-plans.ts'
import { fillInTransactions } from './plan-database.ts'
import { transactionsOf } from './regimes.ts'

const history = 20_000
const majors = available('postgres-14', { own: true }) ? ([19, 14] as const) : ([19] as const)

/** The rows of `events` that all sessions have read, once they have reported `updates` changed rows. A session reports when it ends. */
async function rowsRead(url: string, updates: number): Promise<number> {
  const pool = new pg.Pool({ connectionString: url, max: 1 })
  const text = `select (idx_tup_fetch + seq_tup_read)::int read from pg_stat_user_tables where relname = 'events' and n_tup_upd >= $1
    and not exists (select from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid())`
  const read = async (): Promise<number | undefined> =>
    (await pool.query<{ read: number }>(text, [updates])).rows[0]?.read
  await expect.poll(read, { timeout: 30_000 }).toBeDefined()
  return (await read().finally(() => pool.end())) ?? Number.NaN
}

describe.each(majors)('on PostgreSQL %i', (major) => {
  let server: PostgresServer
  beforeAll(async () => {
    server = await startPostgres({ major, settings: { autovacuum: 'off' } })
  })
  afterAll(() => server.stop())

  describe.each([1, 20, 1000])('with %i events in each transaction', { timeout: 300_000 }, (size) => {
    checkPlans(transactionsOf(size), () => server.createDatabase())

    // These two tests cover every statement of a backlog, also those that the list of hot statements lacks.
    describe.each(['select', 'analyze'])('after %s', (statistics) => {
      it('a relay reads a few rows for each event of a backlog', async () => {
        const [url, events] = [await server.createDatabase(), 40_000]
        {
          await using fixture = await outboxFixture(undefined, { url })
          await fillInTransactions(fixture.pool, 'outbox', { events: history, size, status: 'published' })
          await fillInTransactions(fixture.pool, 'outbox', { events, size })
          await fixture.pool.query(statistics)
          expect(await fixture.relay().drain()).toMatchObject({ published: events })
        }
        const each = (await rowsRead(url, events)) / events
        expect(each).toBeLessThan(8)
      })

      it('a consumer reads a few rows for each message', async () => {
        const [url, events] = [await server.createDatabase(), 2000]
        {
          await using fixture = await consumerFixture(url)
          await fixture.pool.query(consumerSql)
          await fillInTransactions(fixture.pool, 'inbox_billing', { events: history, size, status: 'published' })
          await fixture.pool.query(statistics)
          const replica = await fixture.started()
          for (let first = 0; first < events; first += size)
            await replica.store(
              Array.from({ length: size }, (_, at) => message('a1', { key: `key-${(first + at) % 100}` })),
            )
          await replica.drain()
          expect(await fixture.effects()).toHaveLength(events)
        }
        const each = (await rowsRead(url, events)) / events
        expect(each).toBeLessThan(history / events)
      })
    })
  })
})
