import { describe, expect, it } from 'vitest'
import { follow, recent } from '../../../src/entries/watch.ts'
import type { SqlConnector } from '../../../src/index.ts'
import { failed, insertEvents, type OutboxFixture, outboxFixture, published } from '../../support/outbox-fixture.ts'

const fast = { intervalMs: 100 }

describe('follow', () => {
  it('reports each written, published, held and failed event once, as it happens', async () => {
    await using fixture = await outboxFixture()
    const before = `now() - interval '1 hour'`
    await insertEvents(fixture.pool, 3, { key: `'before'`, created_at: before, ready_at: before })
    const stop = new AbortController()
    const told: string[] = []
    const all = follow(fixture.watched, {}, { ...fast, since: await now(fixture), signal: stop.signal })
    await insertEvents(fixture.pool, 1, { key: `'new'` })
    for await (const { what, event } of all) {
      told.push(`${what} ${event.key ?? ''}`)
      const ended = { ...failed, failed_at: 'clock_timestamp()' }
      if (told.length === 1) {
        await fixture.pool.query(
          `update outbox.events set status = 'published', published_at = clock_timestamp() where key = 'new'`,
        )
        await insertEvents(fixture.pool, 1, { ...ended, key: `'bad'` })
      }
      // Later looks read the same again, because what ended is read with an overlap.
      if (told.length === 3) await insertEvents(fixture.pool, 1, { ...ended, status: `'held'`, key: `'stopped'` })
      if (told.length === 4) await insertEvents(fixture.pool, 1, { key: `'last'` })
      if (event.key === 'last') stop.abort()
    }
    expect(told).toEqual(['enqueued new', 'published new', 'failed bad', 'held stopped', 'enqueued last'])
  })

  it('reports no event restored from a server with a higher transaction counter', async () => {
    await using fixture = await outboxFixture()
    const restored = { xid: `'1000000000000'`, created_at: `now() - interval '1 hour'`, key: `'restored'` }
    await insertEvents(fixture.pool, 1, restored)
    await insertEvents(fixture.pool, 1, { ...published, ...restored, published_at: `now() - interval '1 hour'` })
    const since = await now(fixture)
    await insertEvents(fixture.pool, 1, { key: `'first'` })
    const stop = new AbortController()
    const told: (string | null)[] = []
    for await (const { event } of follow(fixture.watched, {}, { ...fast, since, signal: stop.signal })) {
      told.push(event.key)
      if (event.key === 'first') await insertEvents(fixture.pool, 1, { key: `'second'` })
      else stop.abort()
    }
    expect(told).toEqual(['first', 'second'])
  })

  it('reports an event whose transaction committed after later ids were reported', async () => {
    await using fixture = await outboxFixture()
    const since = await now(fixture)
    const late = await fixture.pool.connect()
    await late.query('begin')
    await late.query(`insert into outbox.events (topic, key) values ('orders', 'late')`)
    await insertEvents(fixture.pool, 1, { key: `'early'` })
    await insertEvents(fixture.pool, 1, { topic: `'bills'`, key: `'of another topic'` })
    const stop = new AbortController()
    const told: (string | null)[] = []
    for await (const { event } of follow(
      fixture.watched,
      { topic: 'orders' },
      { ...fast, since, signal: stop.signal },
    )) {
      told.push(event.key)
      if (event.key === 'early') await late.query('commit')
      else stop.abort()
    }
    late.release()
    expect(told).toEqual(['early', 'late'])
  })

  it('starts with all events since a given time, in order of time, however many', async () => {
    await using fixture = await outboxFixture()
    const age = `interval '1 minute' * (3000 - n)`
    const times = { created_at: `now() - ${age}`, ready_at: `now() - ${age}`, published_at: `now() - ${age}` }
    await insertEvents(fixture.pool, 3000, { ...published, ...times })
    const stop = new AbortController()
    const { rows } = await fixture.pool.query<{ since: Date }>(`select now() - interval '2400.5 minutes' since`)
    const told: string[] = []
    for await (const { what, event } of follow(
      fixture.watched,
      {},
      { ...fast, since: rows[0]?.since ?? new Date(), signal: stop.signal },
    )) {
      if (what === 'published') told.push(event.id)
      if (told.length === 2401) stop.abort()
    }
    expect(told).toEqual(Array.from({ length: 2401 }, (_, index) => String(600 + index)))
  })

  it('reports a requeued event behind more newer events than it searches', async () => {
    await using fixture = await outboxFixture()
    const [requeued = ''] = await insertEvents(fixture.pool, 1, { ...failed, key: `'old'` })
    await insertEvents(fixture.pool, 11_000, published)
    const stop = new AbortController()
    let looks = 0
    const watched = { ...fixture.watched, client: counting(fixture.watched.client, () => (looks += 1)) }
    const told: string[] = []
    const all = follow(watched, {}, { ...fast, signal: stop.signal })
    const requeue = async (): Promise<void> => {
      await expect.poll(() => looks).toBeGreaterThan(0)
      await fixture.operator.requeue({ ids: [requeued] })
    }
    const requeuing = requeue()
    for await (const { what, event } of all) {
      told.push(`${what} ${event.key ?? ''}`)
      stop.abort()
    }
    await requeuing
    expect(told).toEqual(['ready old'])
  })

  it('reports that more events were written than it reads', async () => {
    await using fixture = await outboxFixture()
    const stop = new AbortController()
    let skipped = 0
    let told = 0
    const options = { ...fast, since: await now(fixture), signal: stop.signal, onSkipped: () => (skipped += 1) }
    await insertEvents(fixture.pool, 12_000, { key: `'k' || n` })
    for await (const { event } of follow(fixture.watched, {}, options)) {
      told += 1
      if (event.key === 'k12000') stop.abort()
    }
    expect([skipped, told]).toEqual([1, 10_000])
  })

  it('refuses unknown options before it reads anything', async () => {
    await using fixture = await outboxFixture()
    expect(() => follow(fixture.watched, {}, { intervalMs: 1 })).toThrow(/intervalMs must be/)
    expect(() => follow(fixture.watched, { lane: '1' } as object)).toThrow(/lane is not an option/)
  })
})

describe('recent', () => {
  it('counts only what happened within the window', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 5, { created_at: `now() - interval '1 hour'` })
    await insertEvents(fixture.pool, 4, {})
    await insertEvents(fixture.pool, 3, {
      ...published,
      published_at: 'now()',
      created_at: `now() - interval '1 hour'`,
    })
    await insertEvents(fixture.pool, 2, { ...failed, created_at: `now() - interval '1 hour'` })
    expect(await recent(fixture.watched, { windowMs: 60_000 })).toEqual({
      windowMs: 60_000,
      enqueued: { count: 4, more: false },
      published: { count: 3, more: false },
      failed: { count: 2, more: false },
    })
  })

  it('never counts skipped events as published, also if they fill its scan', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 20_000, { status: `'published'`, published_at: 'now()', failed_at: 'now()' })
    const { published } = await recent(fixture.watched, { windowMs: 600_000, statementTimeoutMs: 30_000 })
    expect(published).toEqual({ count: 0, more: true })
  })
})

/** A client that reports when each of its connections is closed. */
function counting(client: SqlConnector, closed: () => void): SqlConnector {
  return {
    ...client,
    async connect() {
      const connection = await client.connect()
      return {
        ...connection,
        async close() {
          await connection.close()
          closed()
        },
      }
    },
  }
}

async function now({ pool }: OutboxFixture): Promise<Date> {
  const { rows } = await pool.query<{ now: Date }>('select now()')
  return rows[0]?.now ?? new Date()
}
