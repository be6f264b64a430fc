import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { relayMany } from '../../src/entries/many.ts'
import { createOutbox, fromPg } from '../../src/index.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'
import { createWatch } from '../support/watch.ts'

describe('a pool of one connection', () => {
  it('is enough for drain, also with large, failing and deleted events', async () => {
    await using fixture = await outboxFixture()
    const pool = new pg.Pool({ connectionString: fixture.url, max: 1 })
    await using outbox = createOutbox({ client: fromPg(pool) })
    const payloads = ['bad', 'x'.repeat(100_000), 'y'].map((payload) => Buffer.from(payload))
    await outbox.transaction(pool, (tx) =>
      outbox.enqueue(
        tx,
        payloads.map((payload) => ({ topic: 'orders', key: 'k', payload })),
      ),
    )
    const sizes: (number | undefined)[] = []
    const relay = outbox.relay({
      publisher: testPublisher(([event]) => {
        if (String(event?.payload) === 'bad')
          return { acknowledged: 0, failure: { kind: 'permanent', cause: new Error('no') } }
        sizes.push(event?.payload?.byteLength)
        return { acknowledged: 1 }
      }, {}),
      batchSize: 1,
      onExhausted: 'skip',
      retainPublishedMs: 0,
    })
    await expect(relay.start()).rejects.toMatchObject({ code: 'OPTIONS_INVALID' })
    expect(await relay.drain()).toMatchObject({ published: 2, failedAttempts: 1, failed: 1 })
    expect(sizes).toEqual([100_000, 1])
    expect(await fixture.states()).toEqual({ failed: 1 })
    await outbox.close()
    await pool.end()
  })
})

describe('a pool that is closed before the outbox', () => {
  it('is reported by the relay that waits for it', async () => {
    await using fixture = await outboxFixture()
    const relay = fixture.relay()
    await relay.start()
    const ended = fixture.pool.end()
    expect(await fixture.signal((signal) => signal.kind === 'database' && !signal.ok)).toMatchObject({
      cause: { code: 'RELAY_STATE', message: expect.stringContaining('outbox.close()') as string },
    })
    expect(relay.health().database.ok).toBe(false)
    await fixture.outbox.close()
    await ended
    // The fixture ends its pool too.
    fixture.pool.end = () => Promise.resolve()
  })
})

describe('one pool of ten for the application and its relays', () => {
  const taken = (pool: pg.Pool): number => pool.totalCount - pool.idleCount

  function poolOfTen(url: string): pg.Pool {
    const pool = new pg.Pool({ connectionString: url, max: 10 }).on('error', () => undefined)
    onTestFinished(() => pool.end())
    return pool
  }

  /** An outbox with its own client and a running relay. Its payloads are too large to come with a poll. */
  async function serve(pool: pg.Pool, schema: string, topic: string) {
    const outbox = createOutbox({ client: fromPg(pool), schema })
    await outbox.migrate()
    const { changed, until } = createWatch()
    const faults: unknown[] = []
    const relay = outbox.relay({
      group: topic,
      topics: [topic],
      publisher: testPublisher((run) => ({ acknowledged: run.length })),
      onSignal(signal) {
        if ((signal.kind === 'database' && !signal.ok) || signal.kind === 'lease-lost') faults.push(signal)
        changed()
      },
    })
    await relay.start()
    return {
      faults,
      stop: () => outbox.close(),
      [Symbol.asyncDispose]: () => outbox.close(),
      async publishOne(): Promise<void> {
        const before = relay.counts().published
        await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic, key: 'k', payload: Buffer.alloc(10_000) }))
        await until(() => relay.counts().published > before || undefined)
      },
    }
  }

  it('keeps no connection for outboxes that are never closed, and opens none for their wake-ups', async () => {
    await using fixture = await outboxFixture()
    const pool = poolOfTen(fixture.url)
    let opened = 0
    pool.on('connect', () => (opened += 1))
    for (let request = 0; request < 25; request++) {
      const outbox = createOutbox({ client: fromPg(pool) })
      await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'k', payload: request }))
      await expect.poll(() => taken(pool), { interval: 2 }).toBe(0)
    }
    // A wake-up may overlap the next request.
    expect(opened).toBeLessThanOrEqual(3)
  })

  it('gives eight relay groups five connections, and each group stops without disturbing another', async () => {
    await using fixture = await outboxFixture()
    const pool = poolOfTen(fixture.url)
    const groups = await Promise.all(Array.from({ length: 8 }, (_, number) => serve(pool, 'outbox', `topic-${number}`)))
    for (const [index, group] of groups.entries()) {
      await Promise.all(groups.slice(index).map((each) => each.publishOne()))
      await expect.poll(() => taken(pool)).toBeLessThanOrEqual(5)
      expect(group.faults).toEqual([])
      await group.stop()
    }
    expect(taken(pool)).toBe(0)
  })

  it('lets other relays publish while all tables of one outbox are locked', async () => {
    await using fixture = await outboxFixture()
    const pool = poolOfTen(fixture.url)
    await using locked = await serve(pool, 'locked', 'orders')
    await using second = await serve(pool, 'second', 'orders')
    await using third = await serve(pool, 'third', 'orders')
    await Promise.all([locked, second, third].map((each) => each.publishOne()))
    const locker = await fixture.pool.connect()
    await locker.query('begin; lock table locked.settings, locked.events, locked.relays')
    const waiting = `select from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()`
    // Its poll and its heartbeat.
    await expect.poll(async () => (await fixture.pool.query(waiting)).rowCount).toBe(2)
    for (let round = 0; round < 3; round++) await Promise.all([second.publishOne(), third.publishOne()])
    expect((await fixture.pool.query(waiting)).rowCount).toBeGreaterThan(0)
    await locker.query('rollback')
    locker.release()
    await locked.publishOne()
  })

  it.each(['start', 'drain'] as const)('lets a relay %s while one of a locked outbox waits to', async (how) => {
    await using fixture = await outboxFixture()
    const pool = poolOfTen(fixture.url)
    await using locked = createOutbox({ client: fromPg(pool), schema: 'locked' })
    await using healthy = createOutbox({ client: fromPg(pool) })
    await locked.migrate()
    const locker = await fixture.pool.connect()
    await locker.query('begin; lock table locked.events')
    // Only the lock's end lets the first one continue.
    const options = {
      publisher: testPublisher(() => ({ acknowledged: 0 })),
      leaseMs: 3_600_000,
      statementTimeoutMs: 3_600_000,
    }
    const waiting = locked.relay(options)[how]()
    await healthy.relay(options)[how]()
    await locker.query('rollback')
    locker.release()
    await waiting
  })

  it('leaves two connections next to relays and relayMany, and refuses what does not fit', async () => {
    await using fixture = await outboxFixture()
    const pool = poolOfTen(fixture.url)
    const groups = await Promise.all(['a', 'b', 'c'].map((topic) => serve(pool, 'outbox', topic)))
    const schemas = ['one', 'two', 'three', 'four', 'five', 'six']
    for (const schema of schemas) {
      await createOutbox({ client: fromPg(fixture.pool), schema }).migrate()
      await fixture.pool.query(`select ${schema}.enqueue('orders')`)
    }
    let published = 0
    const many = () =>
      relayMany({
        outboxes: schemas.map((schema) => ({ client: fromPg(pool), schema })),
        publisher: testPublisher(() => ({ acknowledged: Math.min(1, ++published) })),
      })
    const first = many()
    await first.start()
    await Promise.all(groups.map((group) => group.publishOne()))
    await expect.poll(() => published).toBe(6)
    await expect.poll(() => taken(pool)).toBeLessThanOrEqual(8)
    await using second = many()
    await expect(second.start()).rejects.toThrow('may already keep 7 connections of this pool, whose max is 10')
    await first.stop()
    await second.start()
    await Promise.all(groups.map((group) => group.stop()))
  })

  it('serves two groups of tenants with five connections, and leaves one', async () => {
    await using fixture = await outboxFixture()
    const pool = new pg.Pool({ connectionString: fixture.url, max: 5 })
    onTestFinished(() => pool.end())
    let published = 0
    const many = (topic: string) =>
      relayMany({
        outboxes: [{ client: fromPg(pool) }],
        publisher: testPublisher(() => ({ acknowledged: Math.min(1, ++published) })),
        group: topic,
        topics: [topic],
      })
    await using first = many('a')
    await using second = many('b')
    for (const [place, relays] of [first, second].entries()) {
      await fixture.enqueue({ topic: 'ab'.charAt(place), payload: {} })
      await relays.start()
      await expect.poll(() => published).toBe(place + 1)
    }
    await expect.poll(() => taken(pool)).toBeLessThanOrEqual(4)
  })

  it('does not make a relay wait for logins that are never answered', async () => {
    await using fixture = await outboxFixture()
    const client = fromPg(poolOfTen(fixture.url))
    let lost = 6
    const connect = () => (lost-- > 0 ? new Promise<never>(() => undefined) : client.connect())
    await using outbox = createOutbox({ client: { ...client, connect } })
    const relay = outbox.relay({ publisher: testPublisher(() => ({ acknowledged: 0 })), statementTimeoutMs: 1000 })
    const start = () => relay.start().catch((error: unknown) => error)
    await expect.poll(start, { timeout: 60_000 }).toBeUndefined()
  })

  it('gives relays new connections after the server ended theirs', async () => {
    await using fixture = await outboxFixture()
    const pool = poolOfTen(`${fixture.url}?application_name=shared`)
    const groups = await Promise.all(['a', 'b', 'c'].map((topic) => serve(pool, 'outbox', topic)))
    await Promise.all(groups.map((group) => group.publishOne()))
    await fixture.pool.query(
      `select pg_terminate_backend(pid, 5000) from pg_stat_activity where application_name = 'shared' and datname = current_database()`,
    )
    await expect.poll(() => pool.idleCount).toBe(0)
    await Promise.all(groups.map((group) => group.publishOne()))
    await Promise.all(groups.map((group) => group.stop()))
    expect(taken(pool)).toBe(0)
  })
})
