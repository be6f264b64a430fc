import pg from 'pg'
import postgres from 'postgres'
import { describe, expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { createConsumer, permanent, type TraceHandler } from '../../../src/entries/consumer.ts'
import { createOutbox, defineEvents, fromPg, fromPostgresJs } from '../../../src/index.ts'
import {
  consumerFixture,
  handReceiver,
  message,
  type Replica,
  skippedIn,
  thenForA1,
} from '../../support/consumer-fixture.ts'
import { gate } from '../../support/gate.ts'
import { testPublisher } from '../../support/test-publisher.ts'

describe('handlers', () => {
  it.each([
    [{}, 40, 10],
    [{}, 10, 4],
    [{ concurrency: 20 }, 40, 20],
    [{ eventsPerTransaction: 5 }, 40, 10],
    [{ handlers: {} }, 40, 10],
  ])('with the options %j and a pool of %i run %i at a time', async (options, maxSessions, expected) => {
    await using fixture = await consumerFixture()
    const release = gate()
    let running = 0
    const wait = (): unknown => ((running += 1), release.opened)
    const consumer = await fixture.started({
      client: { ...fromPg(fixture.pool), maxSessions },
      handlers: { orders: wait },
      otherwise: wait,
      handlerTimeoutMs: 60_000,
      ...options,
    })
    await consumer.store(
      Array.from({ length: 150 }, (_, n) => message(String(n), { key: String(n % 30), type: String(n % 30) })),
    )
    await expect.poll(() => running).toBe(expected)
    expect(consumer.health().lanesInFlight).toBe(expected)
    release.open()
  })

  it.each([
    [{}, [3, 3], false],
    [{ concurrency: 5 }, [2, 5], false],
    [{ concurrency: 10 }, [1, 10], true],
  ])('next to a consumer with %j on a pool of 16 run %j at a time, and warn: %s', async (other, expected, warns) => {
    await using fixture = await consumerFixture()
    const release = gate()
    const client = { ...fromPg(fixture.pool), maxSessions: 16 }
    const options = { client, handlers: { orders: () => release.opened }, handlerTimeoutMs: 60_000 }
    const consumers = [fixture.replica(options), fixture.replica({ ...options, ...other, name: 'mail' })]
    for (const consumer of consumers) await consumer.migrate()
    for (const consumer of consumers) await consumer.start()
    for (const { store } of consumers)
      await store(Array.from({ length: 30 }, (_, n) => message('a', { key: String(n) })))
    try {
      await expect.poll(() => consumers.map((consumer) => consumer.health().lanesInFlight)).toEqual(expected)
    } finally {
      release.open()
    }
    expect(fixture.signals.some((signal) => signal.kind === 'notice' && signal.what.includes('pool'))).toBe(warns)
  })

  /** Idle polls follow each other within 200 ms, and each starts every handler that may start. */
  async function afterPolls(consumer: Replica, polls: number): Promise<void> {
    let [left, last] = [polls, 0]
    await expect
      .poll(() => {
        const { sinceLastFindMs = 0 } = consumer.health()
        if (sinceLastFindMs < last) left -= 1
        last = sinceLastFindMs
        return left
      })
      .toBe(0)
  }

  it.each([
    { max: 10, options: {}, running: 4 },
    { max: 10, options: { keysPerTransaction: 3 }, running: 4 },
    { max: 12, options: {}, running: 5 },
    { max: 16, options: {}, running: 7 },
    { max: 10, options: { concurrency: 3 }, running: 4 },
    { max: 30, options: { concurrency: 3 }, running: 5 },
  ])(
    'of three slow types leave the application a connection next to a relay: %j',
    async ({ max, options, running }) => {
      await using fixture = await consumerFixture()
      const pool = new pg.Pool({ connectionString: fixture.url, max })
      onTestFinished(() => pool.end())
      const client = fromPg(pool)
      await using outbox = createOutbox({ client })
      await outbox.migrate()
      await outbox.relay({ publisher: testPublisher((run) => ({ acknowledged: run.length })) }).start()
      await outbox.transaction((tx) => outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: 1 }))
      let started = 0
      const hang = (): unknown => ((started += 1), gate().opened)
      const handlers = { placed: hang, paid: hang, shipped: hang }
      const consumer = await fixture.started({ client, db: pool, handlers, handlerTimeoutMs: 60_000, ...options })
      for (const type of Object.keys(handlers)) {
        await consumer.store(Array.from({ length: 30 }, (_, n) => message('a', { key: `${type}-${String(n)}`, type })))
        await afterPolls(consumer, 4)
      }
      await expect.poll(() => started).toBe(running)
      expect((await pool.query('select')).rowCount).toBe(1)
    },
  )

  it('leave a connection of the default pool of postgres.js, whose relays connect outside that pool', async () => {
    await using fixture = await consumerFixture()
    const sql = postgres(fixture.url)
    onTestFinished(() => sql.end({ timeout: 0 }))
    const library = { client: fromPostgresJs(sql, postgres) as never, db: sql as never }
    const consumer = await fixture.started({
      ...library,
      handlers: { orders: () => gate().opened },
      handlerTimeoutMs: 60_000,
    })
    await consumer.store(Array.from({ length: 30 }, (_, n) => message('a', { key: String(n) })))
    await expect.poll(() => consumer.health().lanesInFlight).toBe(9)
    expect(await sql`select`).toHaveLength(1)
  })

  it('that time out on a locked inbox count until their connections are back in the pool', async () => {
    await using fixture = await consumerFixture()
    const db = new pg.Pool({ connectionString: fixture.url, max: 30 })
    onTestFinished(() => db.end())
    await fixture.pool.query(`insert into inbox_billing.events (topic, key, payload)
      select 'orders', n, 'a' from generate_series(1, 20) n`)
    const locker = await fixture.pool.connect()
    await locker.query('begin; lock table inbox_billing.events in share mode')
    try {
      const consumer = await fixture.started({ db, concurrency: 2, handlerTimeoutMs: 1000 })
      await expect.poll(() => JSON.stringify(fixture.signals)).toContain('cannot start more handlers')
      await afterPolls(consumer, 4)
      expect(db.totalCount - db.idleCount).toBe(3)
    } finally {
      locker.release(true)
    }
    await expect.poll(() => fixture.effects()).toHaveLength(20)
  })

  it('receive typed payloads from a registry, and a payload that its schema refuses is held', async () => {
    await using fixture = await consumerFixture()
    const events = defineEvents({
      placed: { topic: 'orders', schema: z.object({ total: z.number() }), key: () => 'a' },
      paid: { topic: 'orders', schema: z.null(), key: () => 'a' },
    })
    const receiver = handReceiver()
    await using consumer = createConsumer({
      name: 'billing',
      client: fromPg(fixture.pool),
      db: fixture.pool,
      receiver,
      events,
      maxAttempts: 1,
      handlers: {
        placed: ({ payload }, { tx }) =>
          tx.query('insert into effects (label) values ($1)', [payload.total.toFixed(2)]),
        paid: null,
      },
    })
    await consumer.start()
    const json = { type: 'placed', key: 'a', contentType: 'application/json' }
    await receiver.store([
      message('null', { ...json, type: 'paid' }),
      message('{"total":3}', json),
      message('{}', json),
    ])
    expect(await consumer.drain()).toMatchObject({ handled: 1, failed: 1 })
    expect(await skippedIn(fixture)).toEqual(['null'])
    expect(await fixture.effects()).toEqual(['3.00'])
    expect((await fixture.rows())['{}']).toMatchObject({ status: 'held', error: /total/ })
  })

  it.each<[string, TraceHandler]>([
    ['swallows their errors', (_, run) => run().catch(() => undefined)],
    ['does not call them', () => undefined],
    ['calls them twice', (_, run) => Promise.allSettled([run(), run()])],
    ['calls them late', (_, run) => Promise.resolve().then(run)],
  ])('have the same outcomes with a traceHandler that %s', async (_, traceHandler) => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({ handlers: { orders: thenForA1(() => permanent('no')) }, traceHandler })
    await consumer.store([message('a1'), message('b1')])
    expect(await consumer.drain()).toMatchObject({ handled: 1, failed: 1, failedAttempts: 1 })
    expect(await fixture.effects()).toEqual(['b1'])
  })
})
