import { describe, expect, it } from 'vitest'
import type { Failure } from '../../../src/index.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

const quick = { backoffMinMs: 20, backoffMaxMs: 40, breakerMinMs: 5, breakerMaxMs: 20 }
const hourMs = 3_600_000

describe('a broker that requests a delay', () => {
  // An adapter reads the number from a header of the broker, which may contain anything.
  it.each<[string, unknown]>([
    ['that is not a number', Number.NaN],
    ['below none', -1],
    ['in words', 'soon'],
    ['as text', '5'],
    ['as a date', new Date(0)],
    ['of null', null],
  ])('%s is ignored: the event waits for its backoff', async (_, retryAfterMs) => {
    const failure = { kind: 'rejected', cause: new Error('busy'), retryAfterMs } as Failure
    await using fixture = await outboxFixture((event) => (event.key === 'bad' ? failure : undefined))
    await fixture.enqueue({ key: 'bad', payload: 'bad' }, { key: 'good', payload: 'good' })
    await fixture.relay({ backoffMinMs: hourMs }).drain()
    expect(fixture.delivered).toEqual(['good'])
    const { rows } = await fixture.pool.query<{ status: string; attempts: number; wait: number }>(
      "select status, attempts, extract(epoch from available_at - now())::float8 wait from outbox.events where key = 'bad'",
    )
    expect(rows).toMatchObject([{ status: 'pending', attempts: 1 }])
    expect(rows[0]?.wait).toBeGreaterThan(1700)
    expect(rows[0]?.wait).toBeLessThanOrEqual(3600)
  })

  it.each([Infinity, Number.MAX_SAFE_INTEGER])('of %d ms delays the event by a day', async (retryAfterMs) => {
    await using fixture = await outboxFixture(() => ({ kind: 'rejected', cause: new Error('busy'), retryAfterMs }))
    await fixture.enqueue({ payload: 'x' })
    await fixture.relay().drain()
    const { rows } = await fixture.pool.query<{ hours: number }>(
      'select extract(epoch from available_at - now())::float8 / 3600 hours from outbox.events',
    )
    expect(rows[0]?.hours).toBeGreaterThan(23)
    expect(rows[0]?.hours).toBeLessThanOrEqual(24)
  })

  it.each<[string, unknown]>([
    ['that is not a number', Number.NaN],
    ['in words', 'soon'],
    ['in the past', -hourMs],
  ])('%s, while it is unavailable, is still tried again', async (_, retryAfterMs) => {
    let tries = 0
    await using fixture = await outboxFixture(() => {
      tries += 1
      return tries <= 3 ? ({ kind: 'unavailable', cause: new Error('busy'), retryAfterMs } as Failure) : undefined
    })
    await fixture.enqueue({ payload: 'x' })
    await using relay = fixture.relay(quick)
    await relay.start()
    expect(await fixture.deliveries(1)).toEqual(['x'])
    await relay.drain()
    expect(await fixture.states()).toEqual({ published: 1 })
  })
})

describe('an outage that names a foreign destination', () => {
  it("counts for the event's own destination, leaves the others open, and ends", async () => {
    let down = true
    let tries = 0
    await using fixture = await outboxFixture((event) => {
      if (event.topic !== 'orders' || !down) return undefined
      tries += 1
      return { kind: 'unavailable', destination: 'another cluster', cause: new Error('no leader') }
    })
    await fixture.enqueue({ payload: '1' }, { payload: '2' }, { topic: 'bills', payload: 'fine' })
    await using relay = fixture.relay({ ...quick, maxAttempts: 1 })
    await relay.start()
    expect(await fixture.signal(({ kind }) => kind === 'breaker')).toMatchObject({ destination: 'orders', open: true })
    expect(await fixture.deliveries(1)).toEqual(['fine'])
    await fixture.when(() => tries >= 5)
    expect(relay.health().unavailable).toMatchObject([{ destination: 'orders' }])
    down = false
    expect(await fixture.deliveries(3)).toEqual(['fine', '1', '2'])
    await relay.drain()
    expect(relay.health().unavailable).toEqual([])
    const { rows } = await fixture.pool.query('select distinct status, attempts from outbox.events')
    expect(rows).toEqual([{ status: 'published', attempts: 0 }])
  })
})

describe('a batch of total ordering over two destinations', () => {
  const total = (topic: string, payload: string): { topic: string; payload: string; ordering: 'total' } => ({
    topic,
    payload,
    ordering: 'total',
  })

  it('opens the breaker of the unavailable one, and the keys of the other continue', async () => {
    await using fixture = await outboxFixture((event) =>
      event.topic === 'down' ? { kind: 'unavailable', destination: 'down', cause: new Error('no leader') } : undefined,
    )
    await fixture.enqueue(total('up', 'a1'), total('down', 'b1'), total('up', 'a2'))
    await using relay = fixture.relay({ ...quick, breakerMinMs: 60_000, breakerMaxMs: 60_000 })
    await relay.start()
    expect(await fixture.signal(({ kind }) => kind === 'breaker')).toMatchObject({ destination: 'down', open: true })
    await fixture.enqueue({ topic: 'up', key: 'k', payload: 'k1' })
    expect(await fixture.deliveries(2)).toEqual(['a1', 'k1'])
    expect(relay.health().unavailable).toMatchObject([{ destination: 'down' }])
  })

  it('closes the breaker of a recovered one, although the batch stops at its neighbour', async () => {
    let bothDown = true
    await using fixture = await outboxFixture(({ topic }) =>
      topic === 'down' || bothDown
        ? { kind: 'unavailable', destination: topic, cause: new Error('no leader') }
        : undefined,
    )
    await fixture.enqueue(total('up', 'a1'), total('down', 'b1'))
    await using relay = fixture.relay(quick)
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'breaker' && signal.destination === 'up' && signal.open)
    bothDown = false
    await fixture.signal((signal) => signal.kind === 'breaker' && signal.destination === 'down' && signal.open)
    await fixture.enqueue({ topic: 'up', key: 'k', payload: 'k1' })
    expect(await fixture.deliveries(2)).toEqual(['a1', 'k1'])
    expect(relay.health().unavailable).toMatchObject([{ destination: 'down' }])
  })

  it('charges an answer about the second one to that one only', async () => {
    await using fixture = await outboxFixture(({ topic }, tries) =>
      topic === 'second' && tries === 1 ? { kind: 'rejected', cause: new Error('no') } : undefined,
    )
    await fixture.enqueue(total('first', '1'), total('second', '2'), total('first', '3'))
    await using relay = fixture.relay(quick)
    await relay.start()
    expect(await fixture.deliveries(3)).toEqual(['1', '2', '3'])
    await relay.drain()
    const { rows } = await fixture.pool.query<{ attempts: number }>('select attempts from outbox.events order by id')
    expect(rows.map(({ attempts }) => attempts)).toEqual([0, 1, 0])
    expect(fixture.signals.filter(({ kind }) => kind === 'breaker')).toEqual([])
  })
})
