import { describe, expect, it } from 'vitest'
import { createOutbox, fromPg, type RelaySignal } from '../../../src/index.ts'
import { aroundStatements, brings, purposeOf } from '../../support/around-statements.ts'
import { gate } from '../../support/gate.ts'
import { crashingOutbox } from '../../support/crashing-outbox.ts'
import { pause } from '../../support/pause.ts'
import { type OutboxFixture, outboxFixture, type FixtureClient } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const lease = { leaseMs: 3000, sweepIntervalMs: 3_600_000 }

interface Sweeps {
  readonly alter: (client: FixtureClient) => FixtureClient
  /** Resolves when a sweep that is sent from now on has been answered. */
  next(): Promise<void>
}

function watchSweeps(): Sweeps {
  const waiting = new Set<() => void>()
  return {
    alter: (client) =>
      aroundStatements(client, async (statement, run) => {
        const told = /^(sweep|begin)$/.test(purposeOf(statement)) ? [...waiting] : []
        const answer = await run()
        for (const tell of told) tell()
        return answer
      }),
    next: () => new Promise((resolve) => waiting.add(resolve)),
  }
}

describe('a relay that lost its slots with an event in flight', () => {
  it('may see it acknowledged after its successor saw it rejected: the key still continues', async () => {
    const [entered, answered, cutOff] = [gate(), gate(), gate()]
    let isCutOff = false
    await using fixture = await outboxFixture((event) =>
      event.headers['poison'] === 'true' && event.attempt === 1
        ? { kind: 'rejected', cause: new Error('not now'), retryAfterMs: 3_600_000 }
        : undefined,
    )
    // A relay that cannot renew its lease, as behind a broken network, with a broker that takes its time.
    const outbox = createOutbox({
      client: aroundStatements(fromPg(fixture.pool), async (statement, run) => {
        if (isCutOff && purposeOf(statement) === 'heartbeat') await cutOff.opened
        return run()
      }),
    })
    const settled = gate()
    const stalled = outbox.relay({
      ...lease,
      publishTimeoutMs: 30_000,
      publisher: testPublisher(async (run) => {
        entered.open()
        await answered.opened
        return { acknowledged: run.length }
      }),
      onSignal: ({ kind }) => {
        if (kind === 'settled') settled.open()
      },
    })
    await stalled.start()
    await fixture.enqueue({ payload: 'first', headers: { poison: true } })
    await entered.opened
    isCutOff = true
    await using successor = fixture.relay(lease)
    await successor.start()
    await fixture.signal((signal) => signal.kind === 'settled' && signal.failedAttempts === 1)
    await fixture.enqueue({ payload: 'second' })
    const from = fixture.signals.length
    await fixture.signal((signal) => signal.kind === 'idle' && fixture.signals.indexOf(signal) >= from)
    answered.open()
    await settled.opened
    // The retry of the first, an hour later.
    await fixture.pool.query('update outbox.events set available_at = now() where available_at is not null')
    await fixture.when(() => fixture.delivered.includes('second'))
    cutOff.open()
    await stalled.stop()
    await outbox.close()
  })
})

describe('a relay that gains slots', () => {
  it('finds events that arrived there before', async () => {
    await using fixture = await outboxFixture()
    const { outbox: crashing, die } = crashingOutbox(fixture.pool)
    const victim = crashing.relay({ ...lease, publisher: testPublisher(() => new Promise(() => undefined)) })
    await victim.start()
    await using heir = fixture.relay(lease)
    await heir.start()
    await fixture.when(() => heir.health().slots === 128 && victim.health().slots === 128)
    const payloads = Array.from({ length: 20 }, (_, n) => String(n))
    await fixture.enqueue(...payloads.map((payload) => ({ key: payload, payload })))
    // It has read all of them, and skipped those of other relays.
    await fixture.signal((signal) => signal.kind === 'found' && signal.lanes > 0)
    const from = fixture.signals.length
    await fixture.signal((signal) => signal.kind === 'idle' && fixture.signals.indexOf(signal) >= from)
    const own = fixture.delivered.length
    expect([own > 0, own < 20]).toEqual([true, true])
    await die()
    expect([...(await fixture.deliveries(20))].sort()).toEqual([...payloads].sort())
    await victim.stop({ graceMs: 0 })
    await crashing.close()
  })
})

describe('an answer in flight while slots are lost and gained again', () => {
  it('is ignored, because another relay may have published its events', async () => {
    const answering = pause()
    let held = false
    await using fixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements(client, async (statement, run) => {
          const answer = await run()
          if (held || !brings(answer, '1')) return answer
          held = true
          await answering.stop()
          return answer
        }),
    })
    await using relay = fixture.relay(lease)
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    const from = fixture.signals.length
    await fixture.enqueue({ payload: '1' })
    await answering.reached
    await fixture.pool.query("update outbox.relays set expires_at = now() - interval '1 s'")
    await fixture.when(() =>
      fixture.signals.slice(from).some((signal) => signal.kind === 'slots' && signal.gained === 256),
    )
    await fixture.pool.query("update outbox.events set status = 'published', published_at = now()")
    answering.goOn()
    await fixture.enqueue({ payload: '2' })
    await relay.drain()
    expect(fixture.delivered).toEqual(['2'])
  })
})

describe('a batch that ends after its slot was lost and gained again', () => {
  it('stays in flight until no late answer can contain its events', async () => {
    const [publishing, answering] = [pause(), pause()]
    let holding = false
    await using fixture = await outboxFixture(
      async ({ payload }) => {
        if (Buffer.from(payload ?? []).toString() === '1') await publishing.stop()
        return undefined
      },
      {
        alter: (client) =>
          aroundStatements(client, async (statement, run) => {
            const answer = await run()
            if (!holding || !brings(answer, '1')) return answer
            holding = false
            await answering.stop()
            return answer
          }),
      },
    )
    await using relay = fixture.relay({ ...lease, publishTimeoutMs: 30_000 })
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    await fixture.enqueue({ payload: '1' })
    await publishing.reached
    holding = true
    await fixture.pool.query("update outbox.relays set expires_at = now() - interval '1 s'")
    // The sweep of the slot that is ours again has the event, which is still being published.
    await answering.reached
    publishing.goOn()
    await fixture.signal((signal) => signal.kind === 'settled' && signal.published === 1)
    answering.goOn()
    await relay.drain()
    expect(fixture.delivered).toEqual(['1'])
  })
})

describe('a relay that regains a slot', () => {
  /** Resolves when the relay has lost all slots, has them again, and has swept them and taken the answer. */
  async function loseAndRegain(fixture: OutboxFixture, sweeps: Sweeps): Promise<void> {
    const from = fixture.signals.length
    const later = (predicate: (signal: RelaySignal) => boolean): Promise<RelaySignal> =>
      fixture.signal((signal) => predicate(signal) && fixture.signals.indexOf(signal) >= from)
    // What a pause longer than the lease looks like from outside.
    await fixture.pool.query("update outbox.relays set expires_at = now() - interval '1 s'")
    await later((signal) => signal.kind === 'slots' && signal.gained === 256)
    await sweeps.next()
    const swept = fixture.signals.length
    await fixture.signal((signal) => signal.kind === 'found' && fixture.signals.indexOf(signal) >= swept)
  }

  it('continues a key whose batch was stopped by the loss', async () => {
    const publishing = pause()
    const sweeps = watchSweeps()
    await using fixture = await outboxFixture(
      async ({ payload }) => {
        if (Buffer.from(payload ?? []).toString() === '1') await publishing.stop()
        return undefined
      },
      { alter: sweeps.alter },
    )
    await using relay = fixture.relay({ ...lease, batchSize: 2, publishTimeoutMs: 30_000 })
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    // One batch, published in pairs.
    await fixture.enqueue(...['1', '2', '3', '4'].map((payload) => ({ payload })))
    await publishing.reached
    await loseAndRegain(fixture, sweeps)
    publishing.goOn()
    expect(await fixture.deliveries(4)).toEqual(['1', '2', '3', '4'])
  })

  it('continues a key that was waiting in memory', async () => {
    const sweeps = watchSweeps()
    await using fixture = await outboxFixture(
      (_, tries) => (tries === 1 ? { kind: 'unknown', cause: new Error('no answer'), retryAfterMs: 1500 } : undefined),
      { alter: sweeps.alter },
    )
    await using relay = fixture.relay(lease)
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    await fixture.enqueue({ payload: '1' })
    await fixture.signal(({ kind }) => kind === 'published')
    await loseAndRegain(fixture, sweeps)
    expect(await fixture.deliveries(1)).toEqual(['1'])
  })
})
