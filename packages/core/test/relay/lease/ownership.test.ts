import { describe, expect, it } from 'vitest'
import type { OutboxEvent, Relay } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { crashingOutbox } from '../../support/crashing-outbox.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const lease = { leaseMs: 3000 }

/** Resolves when these relays own all slots between them, none more than one more than another. */
async function balanced(fixture: OutboxFixture, relays: readonly Relay[]): Promise<number[]> {
  const owned = (): number[] => relays.map((relay) => relay.health().slots)
  await fixture.when(() => {
    const counts = owned()
    return counts.reduce((sum, count) => sum + count, 0) === 256 && Math.max(...counts) - Math.min(...counts) <= 1
  })
  return owned()
}

describe('slots', () => {
  it('are shared by four relays to within one slot, and a fifth gets its share', async () => {
    await using fixture = await outboxFixture()
    const relays = Array.from({ length: 4 }, () => fixture.relay(lease))
    await Promise.all(relays.map((relay) => relay.start()))
    expect(await balanced(fixture, relays)).toEqual([64, 64, 64, 64])
    const fifth = fixture.relay(lease)
    await fifth.start()
    await balanced(fixture, [...relays, fifth])
  })

  it('of a relay that stops move to the others', async () => {
    await using fixture = await outboxFixture()
    const [first, second] = [fixture.relay(lease), fixture.relay(lease)]
    await first.start()
    await second.start()
    await balanced(fixture, [first, second])
    await first.stop()
    const { rows } = await fixture.pool.query<{ strangers: number }>(
      'select count(*)::int strangers from outbox.slots where owner is distinct from $1 and owner is not null',
      [second.health().relay],
    )
    expect(rows).toEqual([{ strangers: 0 }])
    await balanced(fixture, [second])
  })

  it('of a relay that stops move immediately, long before the next heartbeat', async () => {
    await using fixture = await outboxFixture()
    // A heartbeat every 100 s: nothing but the word of the one that stops can bring them the slots in time.
    const leaseMs = 300_000
    const first = fixture.relay({ leaseMs })
    await first.start()
    await balanced(fixture, [first])
    // It listens from its first find on.
    let listening: () => void = () => undefined
    const listens = new Promise<void>((resolve) => (listening = resolve))
    const second = fixture.relay({ leaseMs, onSignal: ({ kind }) => kind === 'found' && listening() })
    await second.start()
    await listens
    await first.stop()
    await balanced(fixture, [second])
    await second.stop()
  })

  it('of a dead relay move when its lease has expired, and nothing is lost', async () => {
    await using fixture = await outboxFixture()
    const { outbox: crashing, die } = crashingOutbox(fixture.pool)
    const victim = crashing.relay({ ...lease, publisher: testPublisher(() => new Promise(() => undefined)) })
    await victim.start()
    await fixture.enqueue(...Array.from({ length: 20 }, (_, n) => ({ key: `k${String(n)}`, payload: String(n) })))
    const survivor = fixture.relay(lease)
    await survivor.start()
    await balanced(fixture, [victim, survivor])
    await die()
    await balanced(fixture, [survivor])
    await fixture.deliveries(20)
    const { rows } = await fixture.pool.query<{ crashes: number }>('select sum(crashes)::int crashes from outbox.slots')
    expect(rows[0]?.crashes).toBeGreaterThan(0)
    await victim.stop({ graceMs: 0 })
    await crashing.close()
  })

  it('of a relay that died before it stored an acknowledgement publish that event again', async () => {
    await using fixture = await outboxFixture()
    const { outbox: crashing, die } = crashingOutbox(fixture.pool)
    const died = gate()
    const events: OutboxEvent[] = []
    const victim = crashing.relay({
      ...lease,
      publisher: testPublisher(async (run) => {
        events.push(...run)
        await die()
        died.open()
        return { acknowledged: run.length }
      }),
    })
    await victim.start()
    await fixture.enqueue({ payload: 'x', type: 'order.placed', headers: { tenant: 'a' } })
    await died.opened
    await fixture.relay(lease).drain()
    expect(events).toHaveLength(1)
    expect(fixture.events).toEqual(events)
    await victim.stop({ graceMs: 0 })
    await crashing.close()
  })

  it('stay untouched by a relay that could not renew its lease: it publishes nothing until it is registered again', async () => {
    await using fixture = await outboxFixture()
    await using relay = fixture.relay(lease)
    await relay.start()
    const before = relay.health().relay
    // What a pause longer than the lease looks like from outside.
    await fixture.pool.query("update outbox.relays set expires_at = now() - interval '1 s'")
    await fixture.signal(({ kind }) => kind === 'lease-lost')
    await fixture.signal(
      (signal) => signal.kind === 'slots' && signal.gained === 256 && relay.health().relay !== before,
    )
    await fixture.enqueue({ payload: 'x' })
    expect(await fixture.deliveries(1)).toEqual(['x'])
  })

  it('do not count a failure that was stored after they moved', async () => {
    await using fixture = await outboxFixture()
    let answer: (value: { acknowledged: number; failure: { kind: 'rejected'; cause: string } }) => void = () =>
      undefined
    const called = new Promise<void>((resolve) => {
      const publisher = testPublisher(() => {
        resolve()
        return new Promise((settle) => (answer = settle))
      })
      const relay = fixture.relay({ ...lease, publisher })
      void relay.start()
    })
    await fixture.enqueue({ payload: 'x' })
    await called
    await fixture.pool.query("update outbox.slots set owner = 'another relay', epoch = epoch + 1")
    answer({ acknowledged: 0, failure: { kind: 'rejected', cause: 'no' } })
    await fixture.signal(({ kind }) => kind === 'settled')
    const { rows } = await fixture.pool.query('select attempts from outbox.events')
    expect(rows).toEqual([{ attempts: 0 }])
  })
})

describe('relay groups', () => {
  it('with separate topics publish in parallel', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ topic: 'a', payload: 'a' }, { topic: 'b', payload: 'b' })
    await fixture.relay({ group: 'first', topics: ['a'] }).drain()
    expect(fixture.delivered).toEqual(['a'])
    await fixture.relay({ group: 'second', topics: ['b'] }).drain()
    expect(fixture.delivered).toEqual(['a', 'b'])
  })

  it('with overlapping topics are refused with the name of the other group', async () => {
    await using fixture = await outboxFixture()
    await using running = fixture.relay({ group: 'first', topics: ['a', 'b'] })
    await running.start()
    await expect(fixture.relay({ group: 'second', topics: ['b', 'c'] }).start()).rejects.toMatchObject({
      code: 'TOPICS_OVERLAP',
      message: expect.stringContaining("'first'") as unknown,
    })
    await expect(fixture.relay({ group: 'third' }).start()).rejects.toMatchObject({ code: 'TOPICS_OVERLAP' })
    await using other = fixture.relay({ group: 'second', topics: ['c'] })
    await other.start()
  })
})
