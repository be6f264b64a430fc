import { describe, expect, it } from 'vitest'
import { retryIn, transient } from '../../src/entries/consumer.ts'
import type { Failure } from '../../src/index.ts'
import { consumerFixture, effect, labelOf, message } from '../support/consumer-fixture.ts'
import { gate } from '../support/gate.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'

const hourMs = 3_600_000
/** An event that the relay does not wake would wait for at least half an hour. */
const longPauses = { backoffMinMs: hourMs, backoffMaxMs: hourMs }
const reset: Failure = { kind: 'unknown', cause: new Error('connection reset') }
/** The first failure of each event asks for an immediate retry, so that a test reaches its second failure. */
const inOutage = (tries: number, failure = reset): Failure => (tries === 1 ? { ...failure, retryAfterMs: 0 } : failure)

/** Plays an outage in which the first event of each key fails twice, and then publishes one new event. */
async function afterOutage(failures: Readonly<Record<string, Failure>>) {
  let isDown = true
  const tries = new Map<string, number>()
  const fixture = await outboxFixture(({ key }, number) => {
    if (!isDown) return undefined
    tries.set(key ?? '', number)
    return inOutage(number, failures[key ?? ''])
  })
  const keys = Object.keys(failures)
  const relay = await fixture.polling(longPauses)
  // One key after another, so that the later keys fail while the destination is already silent.
  for (const key of keys) {
    await fixture.enqueue({ key, payload: `${key} 1` }, { key, payload: `${key} 2` })
    await expect.poll(() => [tries.get(key), relay.health().eventsInFlight]).toEqual([2, 0])
  }
  isDown = false
  await fixture.enqueue({ key: 'new', payload: 'new' })
  return fixture
}

describe('an outage whose failures open no breaker', () => {
  it.each(['unknown', 'transient'] as const)(
    'ends with the first acknowledgement, after which the events that failed as %s follow at once',
    async (kind) => {
      await using fixture = await afterOutage({ a: { ...reset, kind }, b: { ...reset, kind } })
      const delivered = await fixture.deliveries(5)
      expect(delivered.filter((payload) => payload.startsWith('a'))).toEqual(['a 1', 'a 2'])
      expect((await fixture.pool.query('select from outbox.events where attempts > 0')).rowCount).toBe(0)
    },
  )

  it.each(['retryAfterMs', 'waitAtLeastMs'])(
    'does not shorten a wait that the destination has asked for with %s',
    async (name) => {
      const asked = { ...reset, [name]: hourMs }
      let isDown = true
      let [plainTries, askedTries] = [0, 0]
      await using fixture = await outboxFixture(({ key }, tries) => {
        if (key === 'asked') return (askedTries = tries) === 1 ? asked : undefined
        return isDown ? inOutage((plainTries = tries)) : undefined
      })
      const relay = await fixture.polling(longPauses)
      await fixture.enqueue({ key: 'plain', payload: 'plain' })
      await expect.poll(() => [plainTries, relay.health().eventsInFlight]).toEqual([2, 0])
      await fixture.enqueue({ key: 'asked', payload: 'asked' })
      await expect.poll(() => [askedTries, relay.health().eventsInFlight]).toEqual([1, 0])
      isDown = false
      await fixture.enqueue({ key: 'new', payload: 'new' })
      await fixture.deliveries(2)
      await fixture.polled()
      expect([fixture.delivered, askedTries]).toEqual([['new', 'plain'], 1])
    },
  )

  it('counts no attempt for the early tries that single successes in a continuing outage bring about', async () => {
    const tries = new Map<string, number>()
    await using fixture = await outboxFixture(({ key }, number) => {
      tries.set(key ?? '', number)
      return key === 'lucky' ? undefined : inOutage(number)
    })
    const relay = await fixture.polling({ ...longPauses, maxAttempts: 1 })
    await fixture.enqueue({ key: 'waiting', payload: 'waiting' })
    await expect.poll(() => [tries.get('waiting'), relay.health().eventsInFlight]).toEqual([2, 0])
    await fixture.enqueue({ key: 'lucky', payload: 'lucky' })
    await expect.poll(() => [tries.get('waiting'), relay.health().eventsInFlight]).toEqual([3, 0])
    await fixture.enqueue({ key: 'lucky', payload: 'lucky again' })
    await expect.poll(() => fixture.states()).toEqual({ published: 2, pending: 1 })
    await fixture.polled()
    expect(tries.get('waiting')).toBe(3)
  })

  it('counts the attempt of a slow bad event although other events fail twice during its call', async () => {
    const answer = gate()
    const tries = new Map<string, number>()
    await using fixture = await outboxFixture(async ({ key }, number) => {
      tries.set(key ?? '', number)
      if (key === 'slow' && number === 2) await answer.opened
      return key === 'good' ? undefined : inOutage(number)
    })
    const relay = await fixture.polling({ ...longPauses, maxAttempts: 1, publishTimeoutMs: 60_000 })
    await fixture.enqueue({ key: 'slow', payload: 'slow' })
    await expect.poll(() => tries.get('slow')).toBe(2)
    await fixture.enqueue({ key: 'good', payload: 'good' })
    await expect.poll(() => fixture.states()).toMatchObject({ published: 1 })
    await fixture.enqueue({ key: 'other', payload: 'other' })
    await expect.poll(() => [tries.get('other'), relay.health().eventsInFlight]).toEqual([2, 1])
    answer.open()
    await expect.poll(() => fixture.states()).toEqual({ published: 1, pending: 1, held: 1 })
  })

  it('is not assumed for events that are themselves bad, which still use up their attempts', async () => {
    await using fixture = await outboxFixture(({ key }) => (key?.startsWith('bad') ? reset : undefined))
    await fixture.polling({ backoffMinMs: 1, backoffMaxMs: 5, maxAttempts: 3 })
    await fixture.enqueue(...['bad 1', 'bad 2', 'bad 3'].map((key) => ({ key, payload: key })))
    await expect
      .poll(() => fixture.enqueue({ key: 'good', payload: 'good' }).then(() => fixture.states()))
      .toMatchObject({ held: 3 })
    const { rows } = await fixture.pool.query(`select attempts from outbox.events where status = 'held'`)
    expect(rows).toEqual([{ attempts: 3 }, { attempts: 3 }, { attempts: 3 }])
  })
})

it('a handler that succeeds again retries its transient failures at once, but neither retryIn nor a failed attempt', async () => {
  await using fixture = await consumerFixture()
  let isDown = true
  const calls: string[] = []
  const replica = await fixture.started({
    ...longPauses,
    // The events of a transaction that fails run again at once, so the test reaches a second failure.
    eventsPerTransaction: 2,
    handlers: {
      orders(event, context) {
        const label = labelOf(event)
        calls.push(label)
        if (!isDown) return effect(event, context)
        if (label === 'bad1') throw new Error('no such customer')
        if (label === 'asked1') throw retryIn(hourMs)
        throw transient(new Error('the payment service is down'))
      },
    },
  })
  await replica.store([message('waited1'), message('waited2')])
  await expect.poll(() => [calls.length, replica.health().eventsInFlight]).toEqual([2, 0])
  await replica.store([message('asked1'), message('bad1')])
  await expect.poll(() => [calls.length, replica.health().eventsInFlight]).toEqual([4, 0])
  isDown = false
  await replica.store([message('new1')])
  await expect.poll(() => fixture.effects()).toEqual(['new1', 'waited1', 'waited2'])
  await replica.store([message('last1')])
  await expect.poll(() => fixture.effects()).toEqual(['new1', 'waited1', 'waited2', 'last1'])
  expect(await fixture.rows()).toMatchObject({
    asked1: { status: 'pending' },
    bad1: { status: 'pending', attempts: 1 },
  })
})
