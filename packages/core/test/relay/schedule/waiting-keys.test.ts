import { describe, expect, it } from 'vitest'
import type { Failure } from '../../../src/index.ts'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { gate } from '../../support/gate.ts'
import { insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'

const unswept = { sweepIntervalMs: 3_600_000 }

describe('a healthy key', () => {
  it('is published while five others with long backlogs get no answer from the broker', async () => {
    const release = gate()
    await using fixture = await outboxFixture(async ({ key }) => {
      if (key === 'healthy') return undefined
      await release.opened
      return undefined
    })
    await insertEvents(fixture.pool, 3000, { key: `'slow-' || n % 5` })
    await using relay = fixture.relay({ ...unswept, publishTimeoutMs: 600_000 })
    await relay.start()
    await fixture.when(() => relay.health().lanesInFlight === 5)
    await fixture.enqueue({ key: 'healthy', payload: 'healthy' })
    expect(await fixture.deliveries(1)).toEqual(['healthy'])
    release.open()
  })

  it('is published while thousands of others are rejected repeatedly', async () => {
    await using fixture = await outboxFixture(({ key }) =>
      key === 'healthy' ? undefined : { kind: 'rejected', cause: new Error('no') },
    )
    await insertEvents(fixture.pool, 5000, { key: `'rejected-' || n` })
    await using relay = fixture.relay({ ...unswept, maxAttempts: Infinity, backoffMinMs: 100, backoffMaxMs: 100 })
    await relay.start()
    await fixture.when(() => relay.counts().failedAttempts > 5000)
    const before = relay.counts().failedAttempts
    await fixture.enqueue({ key: 'healthy', payload: 'healthy' })
    await fixture.deliveries(1)
    expect(relay.counts().failedAttempts - before).toBeLessThan(5000)
  })
})

describe('next to more stuck keys than memory holds', () => {
  const small = { keys: 20, queue: 20, keysPerRead: 10, patienceMs: 10 }
  const options = {
    pollLimit: 20,
    maxInFlight: 20,
    maxInFlightBytes: 200,
    publishTimeoutMs: 600_000,
    backoffMinMs: 200,
    backoffMaxMs: 200,
    maxAttempts: Infinity,
  }
  const cause = new Error('stuck')
  const cases: readonly { how: string; topic?: string; bytes?: number; failure?: Failure }[] = [
    { how: 'at a dead destination', failure: { kind: 'unavailable', destination: 'stuck', cause } },
    { how: 'rejected', failure: { kind: 'rejected', cause } },
    { how: 'retried without counting', failure: { kind: 'transient', cause } },
    { how: 'paused' },
    { how: 'at 30 destinations that hang', topic: `'stuck-' || n % 30` },
    { how: 'large, at a destination that hangs', bytes: 50 },
  ]

  it.each(cases)('that are $how, a healthy event is published, and later all others in order', async (stuck) => {
    const { how, topic = `'stuck'`, bytes = 3, failure } = stuck
    const healed = gate()
    let isStuck = true
    await using fixture = await outboxFixture(async (event) => {
      if (event.topic === 'healthy' || !isStuck) return undefined
      return failure ?? healed.opened.then(() => undefined)
    })
    if (how === 'paused') await fixture.operator.pause({ topic: 'stuck' }, { reason: 'test' })
    const columns = { topic, key: '(n % 300)::text', payload: `repeat('x', ${bytes})::bytea` }
    await insertEvents(fixture.pool, 300, columns)
    await fixture.enqueue({ topic: 'healthy', payload: 'y'.repeat(bytes) })
    await insertEvents(fixture.pool, 300, columns)
    await using relay = await fixture.limited(small, options)
    await fixture.deliveries(1)
    await fixture.signal((signal) => signal.kind === 'found' && !signal.truncated)
    const { blocked, uncounted, destination, reading } = relay.health().waitingKeys
    expect(blocked + uncounted + destination + reading).toBeLessThan(150)

    isStuck = false
    healed.open()
    await fixture.operator.resume({ topic: 'stuck' })
    await fixture.deliveries(601)
    const ids = fixture.events.map(({ id }) => Number(id))
    expect(new Set(ids).size).toBe(601)
    expect(ids.filter((id, at) => id > 301 && ids.indexOf(id - 301) > at)).toEqual([])
  })
})

it('a key with a new event does not wait until polls reach its older one, behind the backlog of a dead topic', async () => {
  await using fixture = await outboxFixture(({ topic }) =>
    topic === 'dead' ? { kind: 'unavailable', destination: topic, cause: 'down' } : undefined,
  )
  const dead = { topic: `'dead'`, key: 'n::text' }
  await insertEvents(fixture.pool, 2000, dead)
  await fixture.enqueue({ payload: 'older' })
  await insertEvents(fixture.pool, 20, dead)
  await fixture.relay({ ...unswept, pollLimit: 2 }).start()
  await fixture.signal(({ kind }) => kind === 'breaker')
  await fixture.enqueue({ payload: 'new' })
  expect(await fixture.deliveries(2)).toEqual(['older', 'new'])
  expect(fixture.signals.filter(({ kind }) => kind === 'found').length).toBeLessThan(900)
})

it('a relay whose broker refuses connections leaves the backlog in the table', async () => {
  await using fixture = await outboxFixture(undefined, {
    publisher: { connect: () => Promise.reject(new Error('refused')) },
  })
  await insertEvents(fixture.pool, 1000, { key: 'n::text' })
  await using relay = await fixture.limited({ queue: 20, patienceMs: 0 }, { pollLimit: 20 })
  for (let turn = 0; turn < 10; turn++) await fixture.polled()
  expect(relay.health().waitingKeys.destination).toBeLessThan(100)
})

it('the limit of a destination holds for keys that come from other destinations', async () => {
  const release = gate()
  let mails = 0
  await using fixture = await outboxFixture(
    async ({ type }) => {
      if (type !== 'mail') return undefined
      mails += 1
      return release.opened.then(() => undefined)
    },
    { publisher: { destination: ({ type }) => type ?? '' } },
  )
  await insertEvents(fixture.pool, 40, { key: '(n % 20)::text', type: `case when n > 20 then 'mail' else n::text end` })
  await fixture.relay({ maxInFlightPerDestination: 10 }).start()
  await fixture.deliveries(20)
  await fixture.polled()
  expect(mails).toBe(10)
  release.open()
  await fixture.deliveries(40)
})

it('keys continue after an operator cancels the statements that read them, and the relay stops', async () => {
  const cancelled = new Map([
    ['find', 0],
    ['keys', 0],
    ['sweep', 0],
  ])
  await using fixture = await outboxFixture(
    (_, tries) => (tries === 1 ? { kind: 'rejected', cause: new Error('not now') } : undefined),
    {
      alter: (client) =>
        aroundStatements(client, async (statement, run, connection) => {
          const times = cancelled.get(purposeOf(statement)) ?? 2
          if (times === 2) return run()
          cancelled.set(purposeOf(statement), times + 1)
          return connection.run({ text: 'select pg_cancel_backend(pg_backend_pid()), pg_sleep(60)', values: [] })
        }),
    },
  )
  await insertEvents(fixture.pool, 30, { key: `'key-' || n % 10` })
  const relay = fixture.relay({ ...unswept, backoffMinMs: 10 })
  await relay.start()
  await fixture.deliveries(30)
  await relay.stop()
  expect(cancelled.get('find')).toBe(2)
  expect(await fixture.states()).toEqual({ published: 30 })
})
