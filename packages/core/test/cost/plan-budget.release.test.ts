import { type PostgresServer, startPostgres } from '@inorder/harness'
import { drizzle } from 'drizzle-orm/node-postgres'
import type pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createOutbox, fromDrizzle, fromPg, type SqlClient } from '../../src/index.ts'
import { consumerFixture, consumerSql, message, type Options } from '../support/consumer-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

const events = 80
/** PostgreSQL plans a prepared statement six times on each connection before it keeps the plan. */
const mostPlans = events / 2
const soon = { interval: 5, timeout: 30_000 }

let server: PostgresServer
beforeAll(async () => {
  server = await startPostgres({
    settings: {
      shared_preload_libraries: 'pg_stat_statements',
      'pg_stat_statements.track_planning': 'on',
      // Statements inside functions and triggers count too.
      'pg_stat_statements.track': 'all',
      // New statistics would discard the kept plans.
      autovacuum: 'off',
    },
  })
})
afterAll(() => server.stop())

/**
 * Sends events one at a time, and lists the statements that were planned too often. Only statements on the tables of events
 * count, because a statement without a table, such as the call of a function, is cheap to plan.
 */
async function plannedTooOften(pool: pg.Pool, send: (number: number) => Promise<unknown>): Promise<string[]> {
  await pool.query('create extension pg_stat_statements; select pg_stat_statements_reset()')
  for (let number = 1; number <= events; number++) await send(number)
  const { rows } = await pool.query<{ query: string; calls: number; plans: number }>(
    'select query, calls::int, plans::int from pg_stat_statements where query ~ $1',
    [String.raw`\."?(processed_)?events\M`],
  )
  // Each event is at least inserted and read. With fewer calls, the filter above has missed a statement.
  expect(rows.reduce((sum, { calls }) => sum + calls, 0)).toBeGreaterThanOrEqual(2 * events)
  return rows.filter(({ plans }) => plans > mostPlans).map(({ query, plans }) => `${plans} plans of ${query}`)
}

const clients: [string, (pool: pg.Pool) => SqlClient<object>][] = [
  ['pg', (pool) => fromPg(pool)],
  ['Drizzle', (pool) => fromDrizzle(drizzle(pool))],
]

// With `lowLatency` the tests do not wait between events. The option changes no statement.
describe('when events arrive one by one', { timeout: 60_000 }, () => {
  // Through an ORM, the insert is planned each time, because it must pass the hooks of the ORM.
  test('an outbox on pg and its relay keep the plans of their frequent statements', async () => {
    await using fixture = await consumerFixture(await server.createDatabase())
    await using outbox = createOutbox({ client: fromPg(fixture.pool), lowLatency: true })
    await outbox.migrate()
    let sent = 0
    const publisher = testPublisher((batch) => {
      sent += batch.length
      return { acknowledged: batch.length }
    })
    await using relay = outbox.relay({ publisher })
    await relay.start()
    const statements = await plannedTooOften(fixture.pool, async (number) => {
      await outbox.transaction(fixture.pool, (tx) =>
        outbox.enqueue(tx, { topic: 'orders', key: `key-${number}`, payload: {} }),
      )
      await expect.poll(() => sent, soon).toBe(number)
    })
    expect(statements).toEqual([])
  })

  test.each(clients)('a consumer on %s keeps the plans of its frequent statements', async (_, clientOf) => {
    await using fixture = await consumerFixture(await server.createDatabase())
    await fixture.pool.query(consumerSql)
    const client = clientOf(fixture.pool)
    const options = { client, db: client.db, handlers: { orders: () => undefined }, lowLatency: true }
    const consumer = await fixture.started(options as Options)
    const statements = await plannedTooOften(fixture.pool, async (number) => {
      await consumer.store([message(`key-${number}-1`)])
      await expect.poll(() => consumer.counts().handled, soon).toBe(number)
    })
    expect(statements).toEqual([])
  })
})
