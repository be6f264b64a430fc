import { once } from 'node:events'
import { describe, expect, it } from 'vitest'
import { permanent, retryAt, retryIn, transient } from '../../../src/entries/consumer.ts'
import { type Handler, handlerPublisher } from '../../../src/entries/handlers.ts'
import { gate } from '../../support/gate.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

/** The number of attempts of each event, including the current one. */
function tries(): (eventId: string) => number {
  const counts = new Map<string, number>()
  return (eventId) => {
    const count = (counts.get(eventId) ?? 0) + 1
    counts.set(eventId, count)
    return count
  }
}

const text = (payload: Uint8Array | null): string => Buffer.from(payload ?? []).toString()

describe('handlers of a relay', () => {
  it('run in the order of each key, whatever fails, and none runs again after it succeeded', async () => {
    await using fixture = await outboxFixture()
    const [handled, begun]: [string[], string[]] = [[], []]
    const nth = tries()
    const orders: Handler = async ({ eventId, payload }) => {
      begun.push(text(payload))
      const count = nth(eventId)
      await Promise.resolve()
      if (count === 1 && text(payload).endsWith('2')) throw new Error('the second of each key fails once')
      if (count < 3 && text(payload) === 'b4') throw retryIn(0)
      handled.push(text(payload))
    }
    const keys = ['a', 'b', 'c']
    await fixture.enqueue(
      ...keys.flatMap((key) => [1, 2, 3, 4, 5].map((n) => ({ key, payload: `${key}${String(n)}` }))),
    )
    await using relay = fixture.relay({ publisher: handlerPublisher({ orders }), backoffMinMs: 5, backoffMaxMs: 5 })
    await relay.start()
    await fixture.when(() => handled.length === 15)
    for (const key of keys)
      expect(handled.filter((each) => each.startsWith(key))).toEqual([1, 2, 3, 4, 5].map((n) => `${key}${String(n)}`))
    expect(begun).toHaveLength(15 + 3 + 2)
  })

  it.each([
    [{}, 4],
    [{ maxInFlight: 80 }, 20],
    [{ maxInFlightPerDestination: 30 }, 30],
  ])('with the options %j run %i at a time after a backlog', async (options, expected) => {
    await using fixture = await outboxFixture()
    await fixture.enqueue(...Array.from({ length: 100 }, (_, n) => ({ key: String(n), payload: 'x' })))
    let running = 0
    await using relay = fixture.relay({
      publisher: handlerPublisher({
        async orders(_, { signal }) {
          running += 1
          await once(signal, 'abort')
        },
      }),
      publishTimeoutMs: 60_000,
      ...options,
    })
    await relay.start()
    await fixture.when(() => running > 0)
    await fixture.polled()
    const most = running
    await relay.stop({ graceMs: 0 })
    expect(most).toBe(expected)
  })

  it.each([
    ['retryIn', () => retryIn(3_600_000)],
    ['retryAt', () => retryAt(new Date(Date.now() + 3_600_000))],
  ])('set the time of the retry with %s, which overrides the backoff', async (_, answer) => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'x' })
    await fixture
      .relay({
        publisher: handlerPublisher({
          orders() {
            throw answer()
          },
        }),
      })
      .drain()
    const { rows } = await fixture.pool.query<{ wait: number; attempts: number }>(
      'select extract(epoch from available_at - now())::float8 wait, attempts from outbox.events',
    )
    expect(rows[0]?.wait).toBeGreaterThan(3500)
    expect(rows[0]?.wait).toBeLessThanOrEqual(3600)
    expect(rows[0]?.attempts).toBe(1)
  })

  it('fail an event with permanent, and its key continues; an event without a handler fails after its attempts', async () => {
    await using fixture = await outboxFixture()
    const handled: string[] = []
    const publisher = handlerPublisher({
      'order.placed'({ payload }) {
        if (text(payload) === 'bad') throw permanent('no such customer')
        handled.push(text(payload))
      },
    })
    await fixture.enqueue(
      { type: 'order.placed', payload: 'bad' },
      { type: 'order.shipped', payload: 'nobody' },
      { type: 'order.placed', payload: 'good' },
    )
    await fixture.relay({ publisher, onExhausted: 'skip', maxAttempts: 3, backoffMinMs: 0 }).drain()
    expect(handled).toEqual(['good'])
    const { rows } = await fixture.pool.query('select status, attempts, last_error from outbox.events order by id')
    expect(rows).toEqual([
      { status: 'failed', attempts: 1, last_error: 'no such customer' },
      {
        status: 'failed',
        attempts: 3,
        last_error: 'Error: There is no handler for events of type order.shipped in topic orders',
      },
      { status: 'published', attempts: 0, last_error: null },
    ])
  })

  it('report a temporary fault with transient: no attempt is spent although others succeed, and the key waits', async () => {
    await using fixture = await outboxFixture()
    const handled: string[] = []
    const others: Promise<void>[] = []
    const orders: Handler = ({ key, payload }) => {
      if (key === 'away' && others.length < 5) {
        others.push(fixture.enqueue({ key: `other-${String(others.length)}`, payload: 'fine' }))
        throw transient(new Error('the warehouse is down'))
      }
      handled.push(text(payload))
    }
    await fixture.enqueue({ key: 'away', payload: '1' }, { key: 'away', payload: '2' })
    // Between every two attempts the same handler succeeds for another event, and one counted attempt would be the
    // last.
    await using relay = fixture.relay({
      publisher: handlerPublisher({ orders }),
      maxAttempts: 1,
      backoffMinMs: 400,
      backoffMaxMs: 400,
    })
    await relay.start()
    await fixture.when(() => handled.includes('2'))
    await Promise.all(others)
    await relay.drain()
    expect(handled.filter((each) => each !== 'fine')).toEqual(['1', '2'])
    expect(handled.filter((each) => each === 'fine')).toHaveLength(5)
    expect(await fixture.states()).toEqual({ published: 7 })
    const { rows } = await fixture.pool.query<{ attempts: string; failures: string }>(
      'select sum(attempts) attempts, (select count(*) from outbox.failures) failures from outbox.events',
    )
    expect(rows).toEqual([{ attempts: '0', failures: '0' }])
  })

  it('that exceed the deadline do not run a second time, and their key waits for them', async () => {
    await using fixture = await outboxFixture()
    const { opened, open } = gate()
    const begun: string[] = []
    const publisher = handlerPublisher({
      async orders({ payload }) {
        begun.push(text(payload))
        await opened
      },
    })
    await fixture.enqueue({ payload: 'slow' }, { payload: 'behind' })
    await using relay = fixture.relay({
      publisher,
      maxAttempts: 1000,
      publishTimeoutMs: 30,
      backoffMinMs: 5,
      backoffMaxMs: 5,
    })
    await relay.start()
    const gaveUp = (): number =>
      fixture.signals.filter((signal) => signal.kind === 'published' && signal.failure?.kind === 'unknown').length
    await fixture.when(() => gaveUp() >= 3)
    expect(begun).toEqual(['slow'])
    open()
    await fixture.when(() => relay.counts().published === 2)
    expect(begun).toEqual(['slow', 'behind'])
  })
})
