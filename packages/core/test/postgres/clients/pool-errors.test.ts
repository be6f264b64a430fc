import { drizzle } from 'drizzle-orm/node-postgres'
import knex from 'knex'
import { Kysely, PostgresDialect } from 'kysely'
import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { createConsumer } from '../../../src/entries/consumer.ts'
import { createOutbox, fromDrizzle, fromKnex, fromKysely, fromPg, type SqlClient } from '../../../src/index.ts'
import { handReceiver } from '../../support/consumer-fixture.ts'
import { freshOutbox } from '../../support/fresh-outbox.ts'
import { collectWarnings } from '../../support/process-warnings.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import { event } from './library.ts'

// An error that finds no listener is an uncaught exception, which fails the run of this file.

const terminated: unknown = expect.stringMatching(/connection.*57P01.*administrator command/)

/** Opens a pool without any listener. `endSessions` does to its connections what a restart of the database does. */
async function barePool() {
  const connectionString = await freshOutbox()
  const pool = new pg.Pool({ connectionString, application_name: 'shop' })
  const admin = new pg.Pool({ connectionString })
  onTestFinished(() => pool.end().then(() => admin.end()))
  const lines: string[] = []
  const log = (line: string): number => lines.push(line)
  const endSessions = (): Promise<unknown> =>
    admin.query(`select pg_terminate_backend(pid, 5000) from pg_stat_activity
      where datname = current_database() and application_name = 'shop'`)
  async function breakIdleConnections(): Promise<void> {
    await Promise.all([1, 2, 3].map(() => pool.query('select')))
    await endSessions()
    await expect.poll(() => pool.totalCount).toBe(0)
  }
  return { pool, lines, logger: { warn: log, error: log }, endSessions, breakIdleConnections }
}

/** Applications use such a proxy to create their pool only at its first use. */
const proxyOf = (pool: pg.Pool): pg.Pool =>
  new Proxy({} as pg.Pool, {
    has: (_, name) => name in pool,
    get(_, name): unknown {
      const member: unknown = Reflect.get(pool, name)
      return typeof member === 'function' ? member.bind(pool) : member
    },
  })

it.each<[string, (pool: pg.Pool) => SqlClient<unknown, unknown>]>([
  ['pg', (pool) => fromPg(pool)],
  ['pg behind a lazy proxy', (pool) => fromPg(proxyOf(pool))],
  ['Drizzle', (pool) => fromDrizzle(drizzle({ client: pool }))],
  ['Kysely', (pool) => fromKysely(new Kysely({ dialect: new PostgresDialect({ pool }) }), fromPg(pool))],
  ['Knex', (pool) => fromKnex(knex({ client: 'pg', connectionPool: pool }))],
])('with %s, a pool without a listener survives a restart, and the logger gets one line', async (_, clientOf) => {
  const { pool, lines, logger, breakIdleConnections } = await barePool()
  await using outbox = createOutbox({ client: clientOf(pool), logger })
  await breakIdleConnections()
  expect(lines).toEqual([terminated])
  expect(await outbox.transaction((tx) => outbox.enqueue(tx, event))).toMatchObject({ duplicate: false })
})

it("a consumer's logger gets the errors of a pool without a listener", async () => {
  const { pool, lines, logger, breakIdleConnections } = await barePool()
  const handlers = { orders: () => undefined }
  createConsumer({ name: 'billing', client: fromPg(pool), receiver: handReceiver(), handlers, logger })
  await breakIdleConnections()
  expect(lines).toEqual([terminated])
})

it("a relay's own logger gets the errors of a pool without a listener", async () => {
  const { pool, lines, logger, breakIdleConnections } = await barePool()
  createOutbox({ client: fromPg(pool) }).relay({ publisher: testPublisher(() => ({ acknowledged: 0 })), logger })
  await breakIdleConnections()
  expect(lines).toEqual([terminated])
})

it('without a logger, the error of a pool becomes a process warning', async () => {
  const { pool, breakIdleConnections } = await barePool()
  const warnings = collectWarnings()
  fromPg(pool)
  await breakIdleConnections()
  await expect.poll(() => warnings).toEqual([terminated])
})

it('a second pool on which the outbox has begun a transaction survives a restart', async () => {
  const [first, second] = [await barePool(), await barePool()]
  const warnings = collectWarnings()
  await using outbox = createOutbox({ client: fromPg(first.pool) })
  await outbox.transaction(second.pool, () => Promise.resolve())
  await second.breakIdleConnections()
  await expect.poll(() => warnings).toEqual([terminated])
})

it.each(['before', 'after'])(
  'a listener that the application adds %s the outbox gets the errors alone',
  async (when) => {
    const { pool, lines, logger, breakIdleConnections } = await barePool()
    const heard: Error[] = []
    if (when === 'before') pool.on('error', (error) => heard.push(error))
    createOutbox({ client: fromPg(pool), logger })
    if (when === 'after') pool.on('error', (error) => heard.push(error))
    await breakIdleConnections()
    expect([heard.length, lines]).toEqual([3, []])
  },
)

it('many outboxes on one pool share one listener, and a restart is logged once', async () => {
  const { pool, lines, logger, breakIdleConnections } = await barePool()
  for (let tenant = 0; tenant < 30; tenant++) {
    createOutbox({ client: fromPg(pool), ...(tenant % 2 === 0 && { logger }) })
    await pool.query('select')
  }
  const connection = await pool.connect()
  const counts = [pool.listenerCount('error'), connection.listenerCount('error')]
  connection.release()
  expect(counts).toEqual([1, 1])
  await breakIdleConnections()
  expect(lines).toEqual([terminated])
})

it("a connection that breaks between the statements of the application's transaction is logged, and fails the commit", async () => {
  const { pool, lines, logger, endSessions } = await barePool()
  createOutbox({ client: fromPg(pool), logger })
  const connection = await pool.connect()
  onTestFinished(() => connection.release())
  await connection.query('begin')
  await endSessions()
  await expect.poll(() => lines).toContainEqual(terminated)
  await expect(connection.query('commit')).rejects.toThrow()
})

it('a running query of the application still gets the error of its broken connection', async () => {
  const { pool, logger } = await barePool()
  createOutbox({ client: fromPg(pool), logger })
  const connection = await pool.connect()
  onTestFinished(() => connection.release())
  const ended = new Promise<void>((resolve) => connection.once('end', resolve))
  await expect(connection.query('select pg_terminate_backend(pg_backend_pid())')).rejects.toMatchObject({
    code: '57P01',
  })
  await ended
})
