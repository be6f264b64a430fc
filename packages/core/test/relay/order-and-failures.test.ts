import { describe, expect, it } from 'vitest'
import type { Failure } from '../../src/index.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'

const rejected: Failure = { kind: 'rejected', cause: new Error('the broker says no') }
const quick = { backoffMinMs: 20, backoffMaxMs: 40 }

describe('order', () => {
  it('keeps the events of a key behind a retrying head until it is published', async () => {
    await using fixture = await outboxFixture((event, tries) =>
      event.headers['fail'] === 'twice' && tries <= 2 ? rejected : undefined,
    )
    await fixture.enqueue(
      { payload: 'created', headers: { fail: 'twice' } },
      { payload: 'paid' },
      { payload: 'cancelled' },
    )
    const slow = { backoffMinMs: 3_600_000 }
    await fixture.relay(slow).drain()
    expect(fixture.delivered).toEqual([])
    await fixture.pool.query('update outbox.events set available_at = now() where available_at is not null')
    await fixture.relay(slow).drain()
    expect(fixture.delivered).toEqual([])
    await fixture.pool.query('update outbox.events set available_at = now() where available_at is not null')
    await fixture.relay(slow).drain()
    expect(await fixture.deliveries(3)).toEqual(['created', 'paid', 'cancelled'])
  })

  it('lets other keys continue while one waits for its retry', async () => {
    await using fixture = await outboxFixture((event) => (event.key === 'bad' ? rejected : undefined))
    await fixture.enqueue(
      { key: 'bad', payload: 'poison' },
      { key: 'bad', payload: 'behind' },
      { key: 'good', payload: '1' },
      { key: 'good', payload: '2' },
    )
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['1', '2'])
  })

  it('publishes no payment without the order that the broker has refused', async () => {
    await using fixture = await outboxFixture(({ type }) =>
      type === 'placed' ? { kind: 'permanent', cause: 'too large' } : undefined,
    )
    await fixture.enqueue({ type: 'placed', payload: 'placed' }, { payload: 'paid' }, { key: '8', payload: 'other' })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['other'])
    expect(await fixture.states()).toEqual({ held: 1, pending: 1, published: 1 })
  })

  it('lets neither a scheduled nor a failed event block its key', async () => {
    await using fixture = await outboxFixture((event) =>
      event.headers['poison'] === 'true' ? { kind: 'permanent', cause: 'never' } : undefined,
    )
    await fixture.enqueue(
      { payload: 'in an hour', delayMs: 3_600_000 },
      { payload: 'poison', headers: { poison: true } },
      { payload: 'now' },
    )
    await fixture.relay({ onExhausted: 'skip' }).drain()
    expect(fixture.delivered).toEqual(['now'])
    expect(await fixture.states()).toEqual({ scheduled: 1, failed: 1, published: 1 })
  })

  it('publishes all events of total ordering in one sequence, across topics', async () => {
    await using fixture = await outboxFixture()
    const inputs = Array.from({ length: 30 }, (_, n) => ({
      topic: `t${String(n % 3)}`,
      key: `k${String(n % 7)}`,
      ordering: 'total' as const,
      payload: String(n),
    }))
    await fixture.enqueue(...inputs)
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(inputs.map(({ payload }) => payload))
  })

  it('blocks everything behind a failing event with total ordering, and nothing behind one without ordering', async () => {
    await using fixture = await outboxFixture(({ payload }) => (String(payload) === 'bad' ? rejected : undefined))
    await fixture.enqueue(
      { topic: 'a', ordering: 'total', payload: 'bad' },
      { topic: 'b', key: 'other', ordering: 'total', payload: 'behind it' },
      { key: 'k', ordering: 'none', payload: 'bad' },
      { key: 'k', ordering: 'none', payload: '1' },
      { key: null, payload: '2' },
    )
    await using relay = fixture.relay({ backoffMinMs: 60_000 })
    await relay.start()
    await fixture.when(() => relay.counts().published === 2 && relay.counts().failedAttempts === 2)
    await relay.stop()
    expect(fixture.delivered.toSorted()).toEqual(['1', '2'])
  })

  it('publishes one event at a time with batchSize 1', async () => {
    const lengths: number[] = []
    await using fixture = await outboxFixture()
    await fixture.enqueue(...Array.from({ length: 5 }, (_, n) => ({ payload: String(n) })))
    await fixture
      .relay({
        batchSize: 1,
        onSignal(signal) {
          if (signal.kind === 'published') lengths.push(signal.events.length)
        },
      })
      .drain()
    expect(lengths).toEqual([1, 1, 1, 1, 1])
    expect(fixture.delivered).toEqual(['0', '1', '2', '3', '4'])
  })

  it('publishes up to 100 events of a key in one call', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue(...Array.from({ length: 250 }, (_, n) => ({ payload: String(n) })))
    await fixture.relay().drain()
    const lengths = fixture.signals.flatMap((signal) => (signal.kind === 'published' ? [signal.events.length] : []))
    expect(lengths).toEqual([100, 100, 50])
  })

  it('continues with the first unacknowledged event when a batch stops in the middle', async () => {
    await using fixture = await outboxFixture((event, tries) =>
      event.headers['fail'] === 'once' && tries === 1 ? rejected : undefined,
    )
    await fixture.enqueue({ payload: 'a' }, { payload: 'b', headers: { fail: 'once' } }, { payload: 'c' })
    await using relay = fixture.relay(quick)
    await relay.start()
    expect(await fixture.deliveries(3)).toEqual(['a', 'b', 'c'])
    const { rows } = await fixture.pool.query<{ attempts: number }>('select attempts from outbox.events order by id')
    expect(rows.map(({ attempts }) => attempts)).toEqual([0, 1, 0])
  })

  it('limits a batch to batchBytes, and publishes a larger event alone', async () => {
    const lengths: number[] = []
    await using fixture = await outboxFixture()
    await fixture.enqueue(...[3000, 3000, 3000, 20_000, 10].map((bytes) => ({ payload: Buffer.alloc(bytes, 'x') })))
    await fixture
      .relay({
        batchBytes: 7000,
        onSignal(signal) {
          if (signal.kind === 'published') lengths.push(signal.events.length)
        },
      })
      .drain()
    expect(lengths).toEqual([2, 1, 1, 1])
    expect(fixture.delivered.map(({ length }) => length)).toEqual([3000, 3000, 3000, 20_000, 10])
  })
})

describe('failures', () => {
  it('make an event failed after the last attempt, and call onFailed', async () => {
    const told: unknown[] = []
    await using fixture = await outboxFixture(() => rejected)
    await fixture.enqueue({ payload: 'poison' })
    await using relay = fixture.relay({
      ...quick,
      maxAttempts: 3,
      onExhausted: 'skip',
      onFailed: (event, cause) => void told.push([event.key, event.attempts, cause]),
    })
    await relay.start()
    const signal = await fixture.signal(({ kind }) => kind === 'failed')
    expect(signal).toMatchObject({ held: false, event: { key: 'k', attempts: 3 } })
    expect(told).toEqual([['k', 3, rejected.cause]])
    const { rows } = await fixture.pool.query('select status, attempts, last_error from outbox.events')
    expect(rows).toEqual([{ status: 'failed', attempts: 3, last_error: 'Error: the broker says no' }])
    expect((await fixture.pool.query('select 1 from outbox.failures')).rowCount).toBe(3)
  })

  it('hold the event and block its key after the last attempt when configured', async () => {
    await using fixture = await outboxFixture((event) => (event.headers['poison'] === 'true' ? rejected : undefined))
    await fixture.enqueue(
      { payload: 'poison', headers: { poison: true } },
      { payload: 'behind' },
      { key: 'other', payload: 'other' },
    )
    await fixture.relay({ maxAttempts: 1, onExhausted: 'block' }).drain()
    expect(fixture.delivered).toEqual(['other'])
    expect(await fixture.states()).toEqual({ held: 1, pending: 1, published: 1 })
  })

  it('never make an event failed with Infinity attempts', async () => {
    await using fixture = await outboxFixture((_, tries) => (tries <= 15 ? rejected : undefined))
    await fixture.enqueue({ payload: 'stubborn' })
    await using relay = fixture.relay({ backoffMinMs: 0, backoffMaxMs: 0, maxAttempts: Infinity })
    await relay.start()
    expect(await fixture.deliveries(1)).toEqual(['stubborn'])
  })

  it('wait as long as the broker asked', async () => {
    await using fixture = await outboxFixture(() => ({ ...rejected, retryAfterMs: 3_600_000 }))
    await fixture.enqueue({ payload: 'x' })
    await fixture.relay(quick).drain()
    const { rows } = await fixture.pool.query<{ wait: number }>(
      'select extract(epoch from available_at - now())::float8 wait from outbox.events',
    )
    expect(rows[0]?.wait).toBeGreaterThan(3500)
  })

  it('are stored whatever their text contains, without credentials', async () => {
    await using fixture = await outboxFixture(() => ({
      kind: 'rejected',
      cause: new Error('a\0b \ud83d redis://user:secret@host/0 failed'),
    }))
    await fixture.enqueue({ payload: 'x' })
    await fixture.relay(quick).drain()
    const { rows } = await fixture.pool.query<{ last_error: string }>('select last_error from outbox.events')
    expect(rows[0]?.last_error).toContain('redis://***@host/0')
    expect(rows[0]?.last_error).not.toContain('secret')
  })

  it('of an event whose destination is unknown affect that event only', async () => {
    await using fixture = await outboxFixture(undefined, {
      publisher: {
        destination(event) {
          if (event.key === 'bad') throw new Error('no stream for this event')
          return event.topic
        },
      },
    })
    await fixture.enqueue({ key: 'bad', payload: 'bad' }, { key: 'good', payload: 'good' })
    await using relay = fixture.relay({ ...quick, maxAttempts: 2 })
    await relay.start()
    await expect.poll(() => fixture.states()).toEqual({ held: 1, published: 1 })
    expect(fixture.delivered).toEqual(['good'])
  })

  it('of an event that the publisher can never accept cost one attempt and no call', async () => {
    let calls = 0
    await using fixture = await outboxFixture(
      () => {
        calls += 1
        return undefined
      },
      { publisher: { validate: (event) => (event.key === 'bad' ? { reason: 'the key is bad' } : undefined) } },
    )
    await fixture.enqueue({ key: 'bad', payload: 'x' })
    await fixture.relay().drain()
    expect(calls).toBe(0)
    expect(await fixture.states()).toEqual({ held: 1 })
  })
})
