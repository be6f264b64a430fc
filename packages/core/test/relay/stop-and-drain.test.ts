import { startProxy } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { relayMany } from '../../src/entries/many.ts'
import { createOutbox, fromPg } from '../../src/index.ts'
import { aroundStatements, purposeOf } from '../support/around-statements.ts'
import { gate } from '../support/gate.ts'
import { crashingOutbox } from '../support/crashing-outbox.ts'
import { pause } from '../support/pause.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

describe('stop ends although the database and the publisher never answer, and returns every connection', () => {
  const never = new Promise<never>(() => undefined)
  // Only the grace period can end these waits before the test times out.
  const patient = { statementTimeoutMs: 3_600_000, leaseMs: 3_600_000, publishTimeoutMs: 3_600_000, onSignal() {} }

  it.each(['starting', 'idle', 'publishing', 'one of many'] as const)('for a relay that is %s', async (state) => {
    await using fixture = await outboxFixture()
    const url = new URL(fixture.url)
    await using proxy = await startProxy(Number(url.port))
    url.port = String(proxy.port)
    const pool = new pg.Pool({ connectionString: url.href }).on('error', () => undefined)
    const called = gate()
    const publisher = testPublisher(
      (run) => {
        called.open()
        return state === 'idle' ? { acknowledged: run.length } : never
      },
      { close: () => never },
    )
    const client = fromPg(pool)
    const relay =
      state === 'one of many'
        ? relayMany({ ...patient, publisher, outboxes: [{ client }] })
        : createOutbox({ client }).relay({ ...patient, publisher })
    await fixture.enqueue({ payload: 'x' })
    if (state === 'starting') proxy.stallAt = 'pg_policy'
    const starting = relay.start().catch((error: unknown) => error)
    if (state === 'starting') await expect.poll(() => pool.totalCount).toBe(1)
    else await called.opened
    if (state === 'idle') await expect.poll(() => fixture.states()).toEqual({ published: 1 })
    proxy.freeze()
    await relay.stop({ graceMs: 100 })
    expect(relay.health().state).toBe('stopped')
    expect(await starting).toEqual(state === 'starting' ? expect.objectContaining({ code: 'RELAY_STATE' }) : undefined)
    proxy.thaw()
    await pool.end()
  })
})

describe('stop', () => {
  it('resolves although another session keeps an acknowledged row locked', async () => {
    const entered = gate()
    const release = gate()
    await using fixture = await outboxFixture(async () => {
      entered.open()
      await release.opened
      return undefined
    })
    await fixture.enqueue({ payload: 'x' })
    const relay = fixture.relay()
    await relay.start()
    await entered.opened
    const locker = await fixture.pool.connect()
    await locker.query('begin')
    await locker.query('select 1 from outbox.events for update')
    const stopping = relay.stop({ graceMs: 50 })
    release.open()
    await stopping
    // The lock is still there.
    expect(relay.health().state).toBe('stopped')
    await locker.query('rollback')
    locker.release()
  })

  it('during a start stops the starting relay, and so does outbox.close', async () => {
    await using fixture = await outboxFixture()
    const [first, second] = [fixture.relay(), fixture.relay({ group: 'second', topics: ['other'] })]
    const starting = first.start()
    await first.stop()
    await starting
    expect(first.health().state).toBe('stopped')
    const again = second.start()
    await fixture.outbox.close()
    await again
    expect(second.health().state).toBe('stopped')
    expect((await fixture.pool.query('select 1 from outbox.relays')).rowCount).toBe(0)
  })

  it('ends a waiting drain', async () => {
    await using fixture = await outboxFixture(() => ({ kind: 'unavailable', cause: new Error('down') }))
    await fixture.enqueue({ payload: 'x' })
    const relay = fixture.relay()
    await relay.start()
    const draining = relay.drain()
    await relay.stop()
    expect(await draining).toMatchObject({ published: 0 })
  })
})

describe('drain', () => {
  it('ends at its signal while the broker is down, also when the signal was aborted before', async () => {
    await using fixture = await outboxFixture(() => ({ kind: 'unavailable', cause: new Error('down') }))
    await fixture.enqueue({ payload: 'x' })
    expect(await fixture.relay().drain({ signal: AbortSignal.abort() })).toMatchObject({ published: 0 })
    const controller = new AbortController()
    const draining = fixture.relay().drain({ signal: controller.signal })
    await fixture.signal((signal) => signal.kind === 'breaker' && signal.open)
    controller.abort()
    expect(await draining).toMatchObject({ published: 0 })
  })

  it('publishes events committed before it, although a poll in flight did not see them', async () => {
    const answering = pause()
    let holding = false
    await using fixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements(client, async (statement, run) => {
          const answer = await run()
          if (!holding || purposeOf(statement) !== 'find') return answer
          holding = false
          await answering.stop()
          return answer
        }),
    })
    // Without a sweep, which would find the event after all.
    await using relay = fixture.relay({ sweepIntervalMs: 3_600_000 })
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    holding = true
    await answering.reached
    await fixture.enqueue({ payload: 'x' })
    const draining = relay.drain()
    answering.goOn()
    await draining
    expect(fixture.delivered).toEqual(['x'])
  })

  it('can run twice at the same time', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'x' })
    const relay = fixture.relay()
    await Promise.all([relay.drain(), relay.drain()])
    expect(fixture.delivered).toEqual(['x'])
  })

  it.each([
    ['publishes its event', false, ['x']],
    ['ends when the outbox is closed', true, []],
  ])('that is called while another drain stops the relay %s', async (_, isClosed, delivered) => {
    const closing = pause()
    await using fixture = await outboxFixture(undefined, { publisher: { close: () => closing.stop() } })
    const relay = fixture.relay()
    const first = relay.drain()
    await closing.reached
    await fixture.enqueue({ payload: 'x' })
    const calls = Promise.all([first, relay.drain(), isClosed ? fixture.outbox.close() : Promise.resolve()])
    closing.goOn()
    await calls
    expect([fixture.delivered, relay.health().state]).toEqual([delivered, 'stopped'])
  })

  it('continues when the drain that started the relay ends first', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'x' })
    const relay = fixture.relay()
    await Promise.all([relay.drain({ signal: AbortSignal.abort() }), relay.drain()])
    expect([fixture.delivered, relay.health().state]).toEqual([['x'], 'stopped'])
  })

  it('waits for the lease of a dead relay', async () => {
    await using fixture = await outboxFixture()
    const { outbox: crashing, die } = crashingOutbox(fixture.pool)
    const victim = crashing.relay({ leaseMs: 3000, publisher: testPublisher(() => ({ acknowledged: 0 })) })
    await victim.start()
    await die()
    await fixture.enqueue({ payload: 'x' })
    await fixture.relay({ leaseMs: 3000 }).drain()
    expect(fixture.delivered).toEqual(['x'])
    await victim.stop({ graceMs: 0 })
    await crashing.close()
  })
})

it('a relay that stops during a slow call passes its other slots on immediately, and that one after the call', async () => {
  const slow = gate()
  const calls: string[] = []
  await using fixture = await outboxFixture(async ({ key }) => {
    calls.push(key ?? '')
    if (key === 'slow') await slow.opened
    return undefined
  })
  // No slot becomes stale during the test, so the other relay takes only what it sees as its share.
  const options = { leaseMs: 3_600_000, publishTimeoutMs: 3_600_000 }
  const [first, second] = [fixture.relay(options), fixture.relay(options)]
  await first.start()
  await fixture.enqueue({ key: 'slow', payload: '1' }, { key: 'slow', payload: '2' })
  await fixture.when(() => calls.length > 0)
  await second.start()
  await fixture.pool.query('update outbox.relays set renewals = 1')
  const stopped = first.stop({ graceMs: 3_600_000 })
  try {
    await expect.poll(() => second.health().slots).toBe(255)
    expect(calls).toEqual(['slow'])
  } finally {
    slow.open()
  }
  await stopped
  await expect.poll(() => second.health().slots).toBe(256)
  expect(fixture.delivered).toEqual(['1', '2'])
})
