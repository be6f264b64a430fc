import { describe, expect, it } from 'vitest'
import type { OutboxEvent, Publisher, Relay } from '../../../src/index.ts'
import { crashingOutbox } from '../../support/crashing-outbox.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import { createWatch } from '../../support/watch.ts'

const leaseMs = 600

interface Crowd {
  readonly deaths: readonly number[]
  /** Starts relays one at a time until this number of payloads was delivered and one event failed. */
  readonly untilSurvived: (payloads: number) => Promise<void>
}

/** Relays that die of certain events: their connections break in the middle of the publish and nothing is answered. */
function crowd(fixture: OutboxFixture, deadly: (event: OutboxEvent) => boolean, delivered: string[]): Crowd {
  const deaths: number[] = []
  const { changed, until } = createWatch()
  let givenUp = false
  async function live(payloads: number): Promise<boolean> {
    const { outbox, die } = crashingOutbox(fixture.pool)
    let dead = false
    const publisher: Publisher = testPublisher((run) => {
      if (dead) return new Promise(() => undefined)
      for (const event of run) {
        if (deadly(event)) {
          dead = true
          deaths.push(delivered.length)
          void die().then(changed)
          return new Promise(() => undefined)
        }
        delivered.push(Buffer.from(event.payload ?? []).toString())
      }
      return { acknowledged: run.length }
    })
    const relay: Relay = outbox.relay({
      publisher,
      leaseMs,
      publishTimeoutMs: 60_000,
      onSignal({ kind }) {
        givenUp ||= kind === 'failed'
        changed()
      },
    })
    await relay.start()
    await until(() => (dead || (givenUp && new Set(delivered).size === payloads) ? true : undefined))
    // The lease of a dead process expires without this; it only ends the rest of it here.
    await relay.stop({ graceMs: 0 })
    await outbox.close()
    return !dead
  }
  return {
    deaths,
    async untilSurvived(payloads) {
      while (!(await live(payloads)));
    },
  }
}

async function failedEvents(fixture: OutboxFixture): Promise<{ payload: string; error: string; requeues: number }[]> {
  const { rows } = await fixture.pool.query<{ payload: string; error: string; requeues: number }>(
    `select convert_from(payload, 'UTF8') payload, last_error error, requeues from outbox.events where status in ('failed', 'held')`,
  )
  return rows
}

async function crashes(fixture: OutboxFixture): Promise<number[]> {
  const { rows } = await fixture.pool.query<{ crashes: number }>('select distinct crashes from outbox.slots')
  return rows.map((row) => row.crashes)
}

/** How many events each call of the publisher was given. */
function runs({ signals }: OutboxFixture): number[] {
  return signals.flatMap((signal) => (signal.kind === 'published' ? [signal.events.length] : []))
}

/** Keys whose lanes lie in the same slot. */
async function keysOfOneSlot({ pool }: OutboxFixture, count: number): Promise<string[]> {
  const { rows } = await pool.query<{ key: string }>(
    `select number::text key from generate_series(1, 10000) number
     where (hashtextextended('orders' || chr(31) || number::text, 0) >> 56) = 7 order by hashtextextended('orders' || chr(31) || number::text, 0) desc limit $1`,
    [count],
  )
  return rows.map(({ key }) => key)
}

describe('an event that crashes the process that publishes it', { timeout: 120_000 }, () => {
  it('is held with the cause crashed, and all other keys are delivered in order', async () => {
    await using fixture = await outboxFixture()
    const wanted: string[] = []
    for (let round = 0; round < 5; round++)
      for (let key = 0; key < 40; key++) wanted.push(`${String(key)}.${String(round)}`)
    await fixture.enqueue(...wanted.map((payload) => ({ key: payload.split('.')[0] ?? '', payload })))
    const delivered: string[] = []
    const { deaths, untilSurvived } = crowd(
      fixture,
      ({ payload }) => Buffer.from(payload ?? []).toString() === '7.2',
      delivered,
    )
    await untilSurvived(wanted.length - 3)
    // Two until the slot is isolated, three with the event as the suspect; a very slow machine may add a few.
    expect(deaths.length).toBeGreaterThanOrEqual(5)
    const failed = await failedEvents(fixture)
    expect(failed.map(({ payload }) => payload)).toEqual(['7.2'])
    expect(failed[0]?.error).toMatch(/EVENT_CRASHED.* 3 crashes/)
    const first = new Map<string, string[]>()
    for (const payload of new Set(delivered)) {
      const [key = '', round = ''] = payload.split('.')
      first.set(key, [...(first.get(key) ?? []), round])
    }
    for (const [key, rounds] of first)
      expect([key, rounds]).toEqual([key, key === '7' ? ['0', '1'] : ['0', '1', '2', '3', '4']])
  })

  it('is distinguished from events that were in flight with it', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue(
      ...Array.from({ length: 120 }, (_, n) => ({ key: String(n), payload: n === 60 ? 'deadly' : String(n) })),
    )
    const delivered: string[] = []
    const { untilSurvived } = crowd(fixture, ({ key }) => key === '60', delivered)
    await untilSurvived(119)
    expect((await failedEvents(fixture)).map(({ payload }) => payload)).toEqual(['deadly'])
  })

  it('is identified while other events of its slot keep coming', async () => {
    await using fixture = await outboxFixture()
    // One key, so one slot, of which the deadly event is always the second lane to get its turn.
    const inOneSlot = await keysOfOneSlot(fixture, 6)
    const delivered: string[] = []
    const busy = inOneSlot.slice(1)
    await fixture.enqueue(
      ...busy.flatMap((key) => Array.from({ length: 50 }, (_, n) => ({ key, payload: `${key}.${String(n)}` }))),
    )
    await fixture.enqueue({ key: inOneSlot[0] ?? '', payload: 'deadly' })
    const { untilSurvived } = crowd(
      fixture,
      ({ payload }) => Buffer.from(payload ?? []).toString() === 'deadly',
      delivered,
    )
    await untilSurvived(250)
    expect((await failedEvents(fixture)).map(({ payload }) => payload)).toEqual(['deadly'])
  })
})

describe('the crash count of a slot', () => {
  it('does not rise when a relay stops, or when a live one loses its lease', async () => {
    await using fixture = await outboxFixture()
    for (let round = 0; round < 2; round++) {
      const relay = fixture.relay({ leaseMs })
      await relay.start()
      await fixture.pool.query("update outbox.relays set expires_at = now() - interval '1 s'")
      const lost = await fixture.signal((signal) => signal.kind === 'lease-lost')
      await fixture.signal(
        (signal) =>
          signal.kind === 'slots' &&
          signal.gained === 256 &&
          fixture.signals.indexOf(signal) > fixture.signals.indexOf(lost),
      )
      fixture.signals.length = 0
      // Before the stop, which would reset it.
      expect(await crashes(fixture)).toEqual([0])
      await relay.stop()
    }
    expect(await crashes(fixture)).toEqual([0])
  })

  it('is reset after a lease without a crash, and the slot returns to full speed', async () => {
    await using fixture = await outboxFixture()
    await fixture.relay({ leaseMs }).drain()
    await fixture.pool.query(`update outbox.slots set crashes = 5, suspicions = '{}'`)
    await fixture.enqueue(...Array.from({ length: 20 }, (_, n) => ({ payload: String(n) })))
    await using relay = fixture.relay({ leaseMs: 3000 })
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'isolation' && signal.slots === 0)
    // A slow machine may be in the middle of them by then.
    const alone = runs(fixture)
    expect(alone.length).toBeGreaterThan(0)
    expect(alone.every((length) => length === 1)).toBe(true)
    await fixture.deliveries(20)
    expect(await crashes(fixture)).toEqual([0])
    fixture.signals.length = 0
    await fixture.enqueue(...Array.from({ length: 20 }, (_, n) => ({ payload: String(n) })))
    await fixture.signal((signal) => signal.kind === 'published' && signal.events.length > 1)
  })
})
