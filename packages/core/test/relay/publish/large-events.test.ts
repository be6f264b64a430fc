import { describe, expect, it } from 'vitest'
import { aroundStatements } from '../../support/around-statements.ts'
import type { Publisher } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

const limits = { maxInFlightBytes: 20_000, batchBytes: 20_000 }

describe.each([
  ['above the limit of bytes in flight', 100_000, 1],
  ['just below the limit of bytes in flight', 19_000, 2],
])('an event %s', (_, size, atOnce) => {
  it('is published next to steady traffic, few such events at a time', async () => {
    let now = 0
    let most = 0
    let small = 0
    let huge = 0
    let stop = false
    await using fixture = await outboxFixture(async ({ key }) => {
      if (key === null || !key.startsWith('huge')) {
        small += 1
        return undefined
      }
      now += 1
      most = Math.max(most, now)
      await new Promise((resolve) => setImmediate(resolve))
      now -= 1
      huge += 1
      return undefined
    })
    await using relay = fixture.relay(limits)
    await relay.start()
    const traffic = async (): Promise<void> => {
      for (let n = 0; !stop; n++) await fixture.enqueue({ key: `small-${String(n % 50)}`, payload: 'x'.repeat(2000) })
    }
    const writers = [traffic(), traffic(), traffic()]
    await fixture.when(() => small > 100)
    await fixture.enqueue(
      ...Array.from({ length: 5 }, (_, n) => ({ key: `huge-${String(n)}`, payload: Buffer.alloc(size, 'x') })),
    )
    await fixture.when(() => huge === 5)
    const then = small
    await fixture.when(() => small > then + 50)
    stop = true
    await Promise.all(writers)
    await relay.drain()
    expect(most).toBeLessThanOrEqual(atOnce)
    expect(Object.keys(await fixture.states())).toEqual(['published'])
  })

  it('that is slow delays no other key', async () => {
    const entered = gate()
    const release = gate()
    await using fixture = await outboxFixture(async ({ key }) => {
      if (key !== 'huge') return undefined
      entered.open()
      await release.opened
      return undefined
    })
    await fixture.enqueue({ key: 'huge', payload: Buffer.alloc(size, 'x') })
    await using relay = fixture.relay(limits)
    await relay.start()
    await entered.opened
    await fixture.enqueue({ key: 'small', payload: 'small' })
    expect(await fixture.deliveries(1)).toEqual(['small'])
    release.open()
    await fixture.deliveries(2)
  })
})

describe('a key without room in flight', () => {
  it.each([
    ['as a new key', []],
    ['as one that continues', [{ key: 'second', payload: 'first of it' }]],
  ])('waits for it %s, without repeated polls', async (_, before) => {
    const entered = gate()
    const release = gate()
    await using fixture = await outboxFixture(async ({ key }) => {
      if (key !== 'huge') return undefined
      entered.open()
      await release.opened
      return undefined
    })
    const large = Buffer.alloc(100_000, 'x')
    await using relay = fixture.relay({ ...limits, batchSize: 1, pollMinMs: 200 })
    await fixture.enqueue({ key: 'huge', payload: large })
    await relay.start()
    await entered.opened
    await fixture.enqueue(...before, { key: 'second', payload: large })
    await fixture.deliveries(before.length)
    const finds = (): number => fixture.signals.filter(({ kind }) => kind === 'found').length
    const [from, at] = [finds(), performance.now()]
    await fixture.when(() => finds() >= from + 10)
    // Ten polls of a waiting relay take well over a second, without a wait a few ms.
    expect(performance.now() - at).toBeGreaterThan(500)
    release.open()
    await relay.drain()
    expect(await fixture.states()).toEqual({ published: before.length + 2 })
  })
})

it.each([
  ['headers', { payload: 'first', headers: { customer: 'acme', note: 'x'.repeat(20_000) } }],
  ['payload', { payload: 'acme'.repeat(2000) }],
])('an event whose destination depends on its large %s is published under a rate limit', async (_, large) => {
  const destination: Publisher['destination'] = ({ headers, payload }) =>
    headers['customer'] ?? Buffer.from(payload ?? []).toString('utf8', 0, 4)
  await using fixture = await outboxFixture(undefined, { publisher: { destination } })
  await fixture.enqueue(large, { payload: 'acme' })
  await fixture.relay({ maxPerSecond: 100 }).drain({ signal: AbortSignal.timeout(20_000) })
  expect(fixture.delivered).toEqual([large.payload, 'acme'])
})

it('a key whose destination depends on large payloads loads each payload only a few times under a rate limit', async () => {
  let loaded = 0
  const destination: Publisher['destination'] = ({ payload }) => Buffer.from(payload ?? []).toString('utf8', 0, 4)
  await using fixture = await outboxFixture(undefined, {
    publisher: { destination },
    alter: (client) =>
      aroundStatements(client, async (_, run) => {
        const answer = await run()
        loaded += answer.rows.flat().filter((value) => value instanceof Uint8Array).length
        return answer
      }),
  })
  await fixture.enqueue(...Array.from({ length: 200 }, () => ({ key: 'a', payload: 'acme'.repeat(2000) })))
  await fixture.relay({ maxPerSecond: 1000 }).drain({ signal: AbortSignal.timeout(20_000) })
  expect(fixture.delivered).toHaveLength(200)
  expect(loaded).toBeLessThan(1000)
})
