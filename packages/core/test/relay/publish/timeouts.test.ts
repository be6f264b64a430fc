import { once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { handlerPublisher } from '../../../src/entries/handlers.ts'
import type { Failure, Publisher } from '../../../src/index.ts'
import { insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

/** With `'skip'`, the next event of a key shows that the event before it has ended. */
const quick = {
  backoffMinMs: 5,
  backoffMaxMs: 10,
  publishTimeoutMs: 100,
  publishGraceMs: 50,
  maxAttempts: 2,
  onExhausted: 'skip',
} as const
const never = (): Promise<never> => new Promise(() => undefined)
const unknown: Failure = { kind: 'unknown', cause: new Error('no answer') }

type Hang = (signal: AbortSignal) => Promise<Failure>
const untilDeadline: Hang = (signal) => once(signal, 'abort').then(() => unknown)

/** Hangs on every batch with the payload "hangs". */
function hanging(hang: Hang, changes: Partial<Publisher> = {}): { publisher: Publisher; calls: () => number } {
  let calls = 0
  const publisher = testPublisher(async (run, signal) => {
    if (!run.some(({ payload }) => Buffer.from(payload ?? []).includes('hangs'))) return { acknowledged: run.length }
    calls += 1
    return { acknowledged: 0, failure: await hang(signal) }
  }, changes)
  return { publisher, calls: () => calls }
}

describe('an event that always times out on a quiet topic', () => {
  it.each<[string, Hang]>([
    ['ends at the deadline', untilDeadline],
    ['throws at the deadline', (signal) => delay(60_000, unknown, { signal })],
    ['never ends', never],
    ['has a shorter timeout', () => delay(50, { ...unknown, timedOut: true })],
  ])('fails after one uncounted timeout and its attempts, and its key continues: the call %s', async (_, hang) => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'hangs' }, { payload: 'next' })
    const { publisher, calls } = hanging(hang)
    await using relay = fixture.relay({ ...quick, publisher })
    await relay.start()
    await expect.poll(() => fixture.states()).toEqual({ failed: 1, published: 1 })
    expect(calls()).toBe(3)
  })

  it('does not fail the events before it in its batch', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'a' }, { payload: 'b' }, { payload: 'hangs' }, { payload: 'c' })
    await using relay = fixture.relay({ ...quick, publisher: hanging(untilDeadline).publisher })
    await relay.start()
    expect(await fixture.signal(({ kind }) => kind === 'failed')).toMatchObject({ event: { id: '3' } })
    await expect.poll(() => fixture.states()).toEqual({ failed: 1, published: 3 })
  })

  it('fails in a handler, also next to another such event', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ key: 'a', payload: 'a' }, { key: 'b', payload: 'b' })
    await using relay = fixture.relay({ ...quick, publisher: handlerPublisher({}, { otherwise: never }) })
    await relay.start()
    await expect.poll(() => fixture.states()).toEqual({ failed: 2 })
  })

  it('fails after an earlier such event, once the destination has acknowledged one', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'hangs' }, { payload: 'fine' }, { payload: 'hangs' })
    await using relay = fixture.relay({ ...quick, publisher: hanging(untilDeadline).publisher })
    await relay.start()
    await expect.poll(() => fixture.states()).toEqual({ failed: 2, published: 1 })
  })
})

describe('a call without an answer', () => {
  /** Answers just before each call ends. */
  const late: Partial<Publisher> = { answering: (_, signal) => once(signal, 'abort').then(() => 'writes') }
  it.each<[string, Hang, Partial<Publisher>, string[]?]>([
    ['the check is not ok', untilDeadline, { check: async () => ({ ok: false, findings: [] }) }],
    ['the check rejects', untilDeadline, { check: () => Promise.reject(new Error('down')) }],
    ['the check hangs', untilDeadline, { check: never }],
    ['the check is ok, but the destination answers nothing', untilDeadline, { answering: async () => 'nothing' }],
    ['the check is ok, but another event times out too', untilDeadline, {}, ['a', 'b']],
    ['the destination answers late', (signal) => untilDeadline(signal).then(() => delay(1, unknown)), late],
    ['the cause will pass', async (signal) => ({ ...(await untilDeadline(signal)), passing: true }), {}],
    ['it did not time out', () => delay(10, unknown), {}],
  ])('costs no attempt when %s', async (_, hang, changes, keys = ['a']) => {
    await using fixture = await outboxFixture()
    await fixture.enqueue(...keys.map((key) => ({ key, payload: 'hangs' })))
    const { publisher, calls } = hanging(hang, changes)
    await using relay = fixture.relay({ ...quick, maxAttempts: 1, publisher })
    await relay.start()
    await expect.poll(calls).toBeGreaterThan(3 * keys.length)
    expect(await fixture.states()).toEqual({ pending: keys.length })
  })

  it.each([
    ['costs no attempt when a stop aborts it', 1, async () => 'writes' as const],
    ['shares one question with the other keys of its destination, and does not wait for it', 5, never],
  ])('%s', async (_, keys, answer) => {
    await using fixture = await outboxFixture()
    await fixture.enqueue(...Array.from({ length: keys }, (_, key) => ({ key: String(key), payload: 'hangs' })))
    let questions = 0
    const { publisher, calls } = hanging(
      async (signal) => (calls() <= keys ? { ...unknown, timedOut: true } : untilDeadline(signal)),
      {
        answering() {
          questions += 1
          return answer()
        },
      },
    )
    await using relay = fixture.relay({ ...quick, maxAttempts: 1, publishTimeoutMs: 60_000, publisher })
    await relay.start()
    await expect.poll(calls).toBe(2 * keys)
    await relay.stop({ graceMs: 100 })
    expect(questions).toBe(1)
    expect(await fixture.states()).toEqual({ pending: keys })
  })
})

it('a link that is slower than the relay costs no attempt', async () => {
  // It carries one event at a time, and loses all that wait when a call times out.
  let link = Promise.resolve()
  const publish: Publisher['publish'] = async (events, signal) => {
    const carried = (link = link.then(() => (signal.aborted ? undefined : delay(20))))
    await Promise.race([carried, once(signal, 'abort')])
    if (!signal.aborted) return { acknowledged: events.length }
    return { acknowledged: 0, failure: { kind: 'unknown', cause: signal.reason } }
  }
  await using fixture = await outboxFixture(undefined, { publisher: { publish } })
  await insertEvents(fixture.pool, 300, { key: 'n::text' })
  const counts = await fixture.relay({ publishTimeoutMs: 1000, backoffMinMs: 10, backoffMaxMs: 10 }).drain()
  expect([counts.published, counts.failedAttempts]).toEqual([300, 0])
})
