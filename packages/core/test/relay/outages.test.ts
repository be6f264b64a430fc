import { describe, expect, it } from 'vitest'
import type { RunResult } from '../../src/index.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

const quick = { backoffMinMs: 20, backoffMaxMs: 40, breakerMinMs: 5, breakerMaxMs: 20 }

describe('an outage of the broker', () => {
  it('costs no attempt, fails no event, and everything follows in order', async () => {
    let down = true
    let tried = 0
    await using fixture = await outboxFixture(() => {
      tried += 1
      return down ? { kind: 'unavailable', cause: new Error('refused') } : undefined
    })
    await fixture.enqueue(
      ...Array.from({ length: 500 }, (_, n) => ({
        key: `k${String(n % 50)}`,
        payload: `${String(n % 50)}:${String(Math.floor(n / 50))}`,
      })),
    )
    await using relay = fixture.relay({ ...quick, maxAttempts: 1 })
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'breaker' && signal.open)
    const atOpening = tried
    // Twenty pauses later only probes have gone out, one lane at a time.
    await fixture.when(() => tried >= atOpening + 20)
    expect(relay.health().unavailable).toMatchObject([{ destination: '*' }])
    down = false
    await fixture.deliveries(500)
    await relay.drain()
    for (let key = 0; key < 50; key++) {
      expect(fixture.delivered.filter((payload) => payload.startsWith(`${String(key)}:`))).toEqual(
        Array.from({ length: 10 }, (_, n) => `${String(key)}:${String(n)}`),
      )
    }
    const { rows } = await fixture.pool.query('select status, attempts, count(*)::int from outbox.events group by 1, 2')
    expect(rows).toEqual([{ status: 'published', attempts: 0, count: 500 }])
    expect(relay.health().unavailable).toEqual([])
  })

  it('of one destination leaves the others open', async () => {
    await using fixture = await outboxFixture((event) =>
      event.topic === 'down' ? { kind: 'unavailable', destination: 'down', cause: new Error('no leader') } : undefined,
    )
    await fixture.enqueue(
      ...Array.from({ length: 20 }, (_, n) => ({ topic: 'down', key: `k${String(n)}`, payload: 'stuck' })),
      ...Array.from({ length: 20 }, (_, n) => ({ topic: 'up', key: `k${String(n)}`, payload: 'fine' })),
    )
    await using relay = fixture.relay(quick)
    await relay.start()
    expect(new Set(await fixture.deliveries(20))).toEqual(new Set(['fine']))
    await fixture.enqueue({ topic: 'up', payload: 'later' })
    expect((await fixture.deliveries(21)).at(-1)).toBe('later')
    const { rows } = await fixture.pool.query(
      "select status, attempts, count(*)::int from outbox.events where topic = 'down' group by 1, 2",
    )
    expect(rows).toEqual([{ status: 'pending', attempts: 0, count: 20 }])
  })

  it('ends when the destination answers about an event, even with a rejection', async () => {
    await using fixture = await outboxFixture((event, tries) => {
      if (event.key !== 'a') return undefined
      return tries === 1
        ? { kind: 'unavailable', destination: 'orders', cause: new Error('down') }
        : { kind: 'transient', cause: new Error('not this one yet'), retryAfterMs: 3_600_000 }
    })
    await fixture.enqueue({ key: 'a', payload: 'waits' })
    await using relay = fixture.relay(quick)
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'breaker' && !signal.open)
    await fixture.enqueue({ key: 'b', payload: 'goes' })
    expect(await fixture.deliveries(1)).toEqual(['goes'])
  })

  it('at the start delays the relay until the broker answers', async () => {
    let connects = 0
    await using fixture = await outboxFixture(undefined, {
      publisher: {
        connect: () => {
          connects += 1
          return connects < 4 ? Promise.reject(new Error('connection refused')) : Promise.resolve()
        },
      },
    })
    await fixture.enqueue({ payload: 'x' })
    await using relay = fixture.relay(quick)
    await relay.start()
    expect(await fixture.deliveries(1)).toEqual(['x'])
    expect(connects).toBe(4)
  })
})

describe('an unknown outcome', () => {
  it('is retried first, with the same event id, and is not counted while nothing else is acknowledged', async () => {
    const ids: string[] = []
    await using fixture = await outboxFixture((event, tries) => {
      ids.push(event.eventId)
      return tries <= 3 ? { kind: 'unknown', cause: new Error('timeout') } : undefined
    })
    await fixture.enqueue({ payload: 'a' }, { payload: 'b' })
    await using relay = fixture.relay({ ...quick, maxAttempts: 1 })
    await relay.start()
    expect(await fixture.deliveries(2)).toEqual(['a', 'b'])
    expect(new Set(ids.slice(0, 4)).size).toBe(1)
    await relay.drain()
    expect(await fixture.states()).toEqual({ published: 2 })
  })

  it('is counted from the second time on while the destination acknowledges other events', async () => {
    const others: Promise<void>[] = []
    await using fixture = await outboxFixture((event) =>
      event.key === 'cursed' ? { kind: 'unknown', cause: new Error('connection reset') } : undefined,
    )
    await fixture.enqueue({ key: 'cursed', payload: 'cursed' })
    await using relay = fixture.relay({
      ...quick,
      maxAttempts: 3,
      // Each attempt is followed by an acknowledgement of another event.
      onSignal(signal) {
        if (signal.kind === 'published' && signal.failure?.kind === 'unknown')
          others.push(fixture.enqueue({ key: `other-${String(others.length)}`, payload: 'fine' }))
      },
    })
    await relay.start()
    const failed = await fixture.signal(({ kind }) => kind === 'failed')
    await Promise.all(others)
    expect(failed).toMatchObject({ event: { key: 'cursed', attempts: 3 } })
    // The first attempt could not show whether there is an outage, so it was not counted.
    expect(others.length).toBeGreaterThanOrEqual(4)
  })
})

describe('a publisher that breaks its contract', () => {
  const answers: [string, unknown][] = [
    ['undefined', undefined],
    ['a count that is not a number', { acknowledged: NaN }],
    ['a negative count', { acknowledged: -1 }],
    ['too large a count', { acknowledged: 9 }],
    ['too small a count without a failure', { acknowledged: 0 }],
    ['a full count and a failure', { acknowledged: 1, failure: { kind: 'rejected', cause: 'x' } }],
    ['an unknown kind of failure', { acknowledged: 0, failure: { kind: 'bad luck' } }],
  ]
  it.each(answers)('by answering with %s loses nothing and is reported', async (_, answer) => {
    let calls = 0
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'x' })
    const publisher = testPublisher(() => ((calls += 1) === 1 ? (answer as RunResult) : { acknowledged: 1 }))
    await using relay = fixture.relay({ ...quick, publisher })
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'fault')
    await fixture.signal((signal) => signal.kind === 'settled' && signal.published === 1)
    expect(calls).toBe(2)
  })

  it('by throwing loses nothing and is reported', async () => {
    let calls = 0
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'x' })
    const publisher = testPublisher(() => {
      calls += 1
      if (calls === 1) throw new Error('a bug in the adapter')
      return { acknowledged: 1 }
    })
    await using relay = fixture.relay({ ...quick, publisher })
    await relay.start()
    expect(await fixture.signal(({ kind }) => kind === 'fault')).toMatchObject({
      cause: new Error('a bug in the adapter'),
    })
    await fixture.signal((signal) => signal.kind === 'settled' && signal.published === 1)
  })

  it('by never answering is replaced, and its successor publishes the event', async () => {
    const calls: string[] = []
    let hangs = true
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'x' })
    const publisher = testPublisher(
      () => {
        calls.push('publish')
        return hangs ? new Promise<RunResult>(() => undefined) : { acknowledged: 1 }
      },
      {
        close: () => {
          calls.push('close')
          hangs = false
          return Promise.resolve()
        },
      },
    )
    await using relay = fixture.relay({ ...quick, publisher, publishTimeoutMs: 50, publishGraceMs: 20 })
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'settled' && signal.published === 1)
    expect(calls).toEqual(['publish', 'close', 'publish'])
    expect(relay.health().live).toBe(true)
  })

  it('by hanging even in close makes the relay give up its lease and report that it is not live', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'x' })
    const publisher = testPublisher(() => new Promise<RunResult>(() => undefined), {
      close: () => new Promise<void>(() => undefined),
    })
    const relay = fixture.relay({ ...quick, publisher, publishTimeoutMs: 50, publishGraceMs: 20 })
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'fault' && signal.what.includes('gives up its lease'))
    expect(relay.health()).toMatchObject({ live: false, leaseHolds: false })
    await relay.stop()
  })
})
