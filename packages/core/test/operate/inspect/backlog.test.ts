import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { readBacklog } from '../../../src/entries/watch.ts'
import { fromPg, type SqlConnector } from '../../../src/index.ts'
import { samplerChannel } from '../../../src/relay/index.ts'
import { describe, expect, it } from 'vitest'
import { failed, insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'

const none = { ready: 0, scheduled: 0, retrying: 0, blocked: 0, in_flight: 0, held: 0, failed: 0 }

describe('the backlog', () => {
  it('is empty for an empty outbox', async () => {
    await using fixture = await outboxFixture()
    expect(await readBacklog({ client: fromPg(fixture.pool) })).toEqual({
      events: none,
      oldestPendingAgeSeconds: 0,
      oldestUnpausedAgeSeconds: 0,
      blockedLanes: 0,
      oldestBlockedLaneAgeSeconds: 0,
      retentionOverdueSeconds: 0,
      oldestTransactionAgeSeconds: 0,
      relaysAlive: 0,
    })
  })

  it('counts the events in each state, and the blocked keys with their age', async () => {
    await using fixture = await outboxFixture()
    const { pool } = fixture
    await insertEvents(pool, 3, { key: `'free'`, ready_at: `now() - n * interval '1 minute'` })
    const [retried = ''] = await insertEvents(pool, 4, {
      key: `'retrying'`,
      attempts: '(n = 1)::int',
      available_at: `case when n = 1 then now() + interval '1 hour' end`,
    })
    await pool.query(
      `insert into outbox.failures values ($1, now() - interval '10 minutes', 0, 1, 'r', 'rejected', 'no'), ($1, now(), 0, 2, 'r', 'rejected', 'no')`,
      [retried],
    )
    await insertEvents(pool, 3, {
      key: `'parked'`,
      status: `case when n = 2 then 'held' else 'pending' end`,
      failed_at: `case when n = 2 then now() - interval '2 minutes' end`,
    })
    await insertEvents(pool, 2, { key: `'stopped'`, topic: `'bills'` })
    await insertEvents(pool, 5, { status: `'scheduled'`, available_at: `now() + interval '1 hour'`, topic: `'bills'` })
    await insertEvents(pool, 7, failed)
    await insertEvents(pool, 11, published)
    await fixture.operator.pause({ topic: 'bills', key: 'stopped' }, { reason: 'the test' })
    await fixture.operator.pause({ topic: 'bills', key: 'empty' }, { reason: 'the test' })
    const backlog = await readBacklog({ client: fromPg(pool) })
    expect(backlog?.events).toEqual({ ...none, ready: 4, retrying: 1, blocked: 6, scheduled: 5, held: 1, failed: 7 })
    expect(backlog?.blockedLanes).toBe(3)
    expect(backlog?.oldestPendingAgeSeconds).toBeCloseTo(180, -1)
    expect(backlog?.oldestBlockedLaneAgeSeconds).toBeCloseTo(600, -1)
  })

  it.each([{ topic: 'bills' }, { topic: 'bills', key: 'k' }])('has an age without the paused %o', async (paused) => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, { topic: `'bills'`, ready_at: `now() - interval '1 hour'` })
    await insertEvents(fixture.pool, 1, { ready_at: `now() - interval '3 minutes'` })
    await fixture.operator.pause(paused, { reason: 'the test' })
    const backlog = await readBacklog({ client: fromPg(fixture.pool) })
    expect(backlog?.oldestPendingAgeSeconds).toBeCloseTo(3600, -2)
    expect(backlog?.oldestUnpausedAgeSeconds).toBeCloseTo(180, -2)
  })

  it('is estimated above the counting limit, with the share of blocked events', async () => {
    await using fixture = await outboxFixture()
    const { pool } = fixture
    const [blocked, free] = [6000, 6000]
    await insertEvents(pool, blocked, {
      key: `'blocked-' || (n - 1) / 10`,
      attempts: `(n % 10 = 1)::int`,
      available_at: `case when n % 10 = 1 then now() + interval '1 hour' end`,
    })
    await insertEvents(pool, free, { key: `'free-' || n / 10` })
    await pool.query('vacuum (analyze) outbox.events')
    const { events = none, blockedLanes } = (await readBacklog({ client: fromPg(pool) })) ?? {}
    const { ready = 0, blocked: standing = 0 } = events
    expect(events.retrying).toBe(600)
    expect(blockedLanes).toBe(600)
    expect(ready + standing).toBeGreaterThan(10_800)
    expect(ready + standing).toBeLessThan(12_000)
    expect(standing / ready).toBeGreaterThan(0.6)
    expect(standing / ready).toBeLessThan(1.4)
  })

  it('shows a key blocked behind more failed and scheduled events than the limit', async () => {
    await using fixture = await outboxFixture()
    const { pool, operator } = fixture
    const many = 12_000
    await insertEvents(pool, many, { ...failed, failed_at: `now() - interval '1 day'` })
    await insertEvents(pool, many, { status: `'scheduled'`, available_at: `now() + interval '1 minute'` })
    await insertEvents(pool, 1, { key: `'held'`, status: `'held'`, failed_at: `now() - interval '10 minutes'` })
    await insertEvents(pool, 1, { key: `'retried'`, attempts: '1', available_at: `now() + interval '1 hour'` })
    const backlog = await readBacklog({ client: fromPg(pool) })
    expect(backlog).toMatchObject({ blockedLanes: 2, events: { held: 1, retrying: 1 } })
    expect(backlog?.oldestBlockedLaneAgeSeconds).toBeCloseTo(600, -1)
    const { keys } = await operator.blockedKeys()
    expect(keys.map(({ blockedBy }) => blockedBy.key)).toEqual(['held', 'retried'])
  })

  it('shows what blocks keys and who holds vacuum back, even when counting times out', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, { key: `'held'`, status: `'held'`, failed_at: `now() - interval '10 minutes'` })
    const client = fromPg(fixture.pool)
    const busy: SqlConnector = {
      ...client,
      async connect() {
        const connection = await client.connect()
        const sleep = { text: 'select pg_sleep(60)', values: [] }
        return {
          ...connection,
          run: (statement) => connection.run(statement.text.includes('unpublished_events') ? sleep : statement),
        }
      },
    }
    expect(await readBacklog({ client: busy, statementTimeoutMs: 2000 })).toMatchObject({
      events: { held: 1, retrying: 0 },
      blockedLanes: 1,
      oldestPendingAgeSeconds: undefined,
      oldestTransactionAgeSeconds: 0,
    })
  })

  it('judges each topic by its own retention', async () => {
    await using fixture = await outboxFixture()
    await fixture.relay({ group: 'orders', topics: ['orders'], retainPublishedMs: Infinity }).drain()
    await using mails = fixture.relay({ group: 'mails', topics: ['mails'], retainPublishedMs: 3_600_000 })
    await mails.start()
    await insertEvents(fixture.pool, 1, { ...published, published_at: `now() - interval '30 days'` })
    expect(await readBacklog(fixture.watched)).toMatchObject({ retentionOverdueSeconds: 0 })
    await insertEvents(fixture.pool, 1, { ...published, topic: `'mails'`, published_at: `now() - interval '2 hours'` })
    expect((await readBacklog(fixture.watched))?.retentionOverdueSeconds).toBeCloseTo(3600, -2)
  })

  it('shows published events past the retention of all live relays, and who holds vacuum back', async () => {
    await using fixture = await outboxFixture()
    const { pool } = fixture
    const client = fromPg(pool)
    await using relay = fixture.relay({ retainPublishedMs: 3_600_000, sweepIntervalMs: 3_600_000 })
    await relay.start()
    const writer = await pool.connect()
    try {
      await writer.query('begin')
      await writer.query(`select pg_current_xact_id()`)
      await insertEvents(pool, 1, { ...published, published_at: `now() - interval '59 minutes'` })
      await expect.poll(() => readBacklog({ client })).toMatchObject({ retentionOverdueSeconds: 0, relaysAlive: 1 })
      await insertEvents(pool, 1, { ...published, published_at: `now() - interval '70 minutes'` })
      // The relay's own purge may be quicker; it is not before its first turn.
      const backlog = await readBacklog({ client })
      expect(backlog?.retentionOverdueSeconds).toBeCloseTo(600, -1)
      expect(backlog?.oldestTransactionAgeSeconds).toBeGreaterThan(0)
    } finally {
      await writer.query('rollback')
      writer.release()
    }
    // A running relay may have a statement in flight.
    await relay.stop()
    expect((await readBacklog({ client }))?.oldestTransactionAgeSeconds).toBe(0)
  })

  it('is read only by the oldest process that samples it', async () => {
    await using fixture = await outboxFixture()
    const client = fromPg(fixture.pool)
    const asked = async (relays: string[]): Promise<boolean> => (await readBacklog({ client, relays })) !== undefined
    await using sampling = fixture.relay({ leaseMs: 3000 })
    await sampling.start()
    const [first = { relay: '' }] = await fixture.operator.relays()
    expect(await asked([first.relay])).toBe(false)
    const listen = (): void => undefined
    subscribe(samplerChannel('outbox').name, listen)
    try {
      await expect.poll(() => asked([first.relay]), { timeout: 20_000 }).toBe(true)
      await using second = fixture.relay({ leaseMs: 3000 })
      await second.start()
      const other = (await fixture.operator.relays()).map(({ relay }) => relay).filter((name) => name !== first.relay)
      expect(await asked(other)).toBe(false)
      await sampling.stop()
      expect(await asked(other)).toBe(true)
    } finally {
      unsubscribe(samplerChannel('outbox').name, listen)
    }
  })
})
