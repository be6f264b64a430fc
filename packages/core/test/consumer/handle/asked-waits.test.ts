import { describe, expect, it } from 'vitest'
import { retryAt, retryIn } from '../../../src/entries/consumer.ts'
import { type Handler, handlerPublisher } from '../../../src/entries/handlers.ts'
import { consumerFixture, message, thenForA1 } from '../../support/consumer-fixture.ts'
import { gate } from '../../support/gate.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'

const rowsOf = async ({ pool }: OutboxFixture): Promise<unknown[]> =>
  (await pool.query<object>('select status, attempts, available_at is not null waits from outbox.events order by id'))
    .rows

describe('a wait that a handler has asked for', () => {
  it.each([
    ['retryIn', () => retryIn(5)],
    ['retryAt', () => retryAt(new Date(Date.now() + 50))],
  ])('with %s makes no dead letter, however often it is repeated, and keeps the order', async (_, wait) => {
    await using fixture = await consumerFixture()
    const attempts: number[] = []
    const orders = thenForA1(({ attempt }) => {
      if (attempts.push(attempt) <= 5) throw wait()
    })
    await (await fixture.started({ handlers: { orders }, maxAttempts: 2 })).store([message('a1'), message('a2')])
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'a2'])
    expect(attempts).toEqual([1, 2, 2, 2, 2, 2])
  })

  it.each([
    ['a wait of 0', () => retryIn(0), 3],
    ['an error after five waits', (call: number) => (call <= 5 ? retryIn(1) : new Error('no')), 7],
  ])('still ends with %s', async (_, thrown, expected) => {
    await using fixture = await outboxFixture()
    let calls = 0
    const publisher = handlerPublisher({ orders: () => Promise.reject(thrown(++calls)) })
    await fixture.enqueue({ payload: 'a' })
    await fixture.polling({ publisher, maxAttempts: 3, backoffMinMs: 0 })
    await expect.poll(() => rowsOf(fixture)).toEqual([{ status: 'held', attempts: 3, waits: false }])
    expect(calls).toBe(expected)
  })

  it('continues across a takeover', async () => {
    await using fixture = await outboxFixture()
    let calls = 0
    const publisher = () => handlerPublisher({ orders: () => Promise.reject(retryIn(++calls < 3 ? 1 : 3_600_000)) })
    await fixture.enqueue({ payload: 'a' })
    const first = await fixture.polling({ publisher: publisher(), maxAttempts: 1 })
    await expect.poll(() => calls).toBe(3)
    await first.stop()
    await fixture.relay({ publisher: publisher(), maxAttempts: 1 }).drain()
    expect([calls, await rowsOf(fixture)]).toEqual([3, [{ status: 'pending', attempts: 1, waits: true }]])
  })

  it('does not stall its key if an earlier owner then acknowledges the event', async () => {
    await using fixture = await outboxFixture()
    const [begun, finished] = [gate(), gate()]
    const handled: string[] = []
    await fixture.enqueue({ type: 'first', payload: '' })
    await fixture.pool.query('update outbox.events set attempts = 1')
    const late: Handler = () => (begun.open(), finished.opened)
    const earlier = fixture.relay({ publisher: handlerPublisher({ first: late }), publishTimeoutMs: 60_000 })
    await earlier.start()
    await begun.opened
    // Its stop waits for the handler, and takes no slots any more.
    const stopping = earlier.stop({ graceMs: 60_000 })
    await fixture.pool.query('update outbox.slots set owner = null')
    await fixture.enqueue({ type: 'second', payload: '' })
    const publisher = handlerPublisher({
      first: () => Promise.reject(retryIn(1500)),
      second: () => handled.push('second'),
    })
    await fixture.polling({ publisher })
    await expect.poll(() => rowsOf(fixture)).toContainEqual({ status: 'pending', attempts: 1, waits: true })
    finished.open()
    await stopping
    await expect.poll(() => handled).toEqual(['second'])
  })
})
