import { describe, expect, it } from 'vitest'
import type { Relay, RunResult } from '../../src/index.ts'
import { runPg } from '../../src/postgres/clients/pg-statement.ts'
import { KnownAnswers } from '../../src/postgres/connection/known-answers.sql.ts'
import { namesOf } from '../../src/postgres/schema/names.ts'
import { heartbeatStatement, readHeartbeat } from '../../src/relay/lease/slots.sql.ts'
import { type OutboxFixture, outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

const options = { leaseMs: 1500, breakerMaxMs: 200 }
const down: RunResult = { acknowledged: 0, failure: { kind: 'unavailable', cause: new Error('wrong password') } }
const keys = Array.from({ length: 30 }, (_, n) => `k${n}`)
const enqueueRound = (fixture: OutboxFixture, round: number): Promise<void> =>
  fixture.enqueue(...keys.map((key) => ({ key, payload: String(round) })))
const owning = (fixture: OutboxFixture, relay: Relay, slots: number): Promise<true> =>
  fixture.when(() => relay.health().slots === slots)

describe('a relay without its broker', () => {
  it('leaves its keys to a relay that works, tries again, and logs only its first step aside and its recovery', async () => {
    await using fixture = await outboxFixture()
    let isFixed = false
    const lines: string[] = []
    const write = (line: string): void => void lines.push(line)
    const publisher = testPublisher((events) => (isFixed ? { acknowledged: events.length } : down))
    const sick = await fixture.polling({ ...options, publisher, logger: { info: write, warn: write, error: write } })
    await fixture.polling(options)
    for (const round of [1, 2]) {
      await owning(fixture, sick, 128)
      await enqueueRound(fixture, round)
      await fixture.deliveries(round * keys.length)
      expect(sick.health()).toMatchObject({ live: true, slots: 0 })
      expect(sick.health().unavailable).toContainEqual(expect.objectContaining({ destination: 'this process' }))
    }
    expect(fixture.events.filter(({ attempt }) => attempt > 1)).toEqual([])
    isFixed = true
    await owning(fixture, sick, 128)
    await enqueueRound(fixture, 3)
    await fixture.when(() => sick.health().unavailable.length === 0)
    expect(lines.filter((line) => line.includes('this relay'))).toEqual([
      expect.stringMatching(/has stepped aside.*wrong password/),
      expect.stringContaining('works again'),
    ])
  })

  it('learns from its heartbeat whether another relay has succeeded, and counts a relay that reports no idle time as busy', async () => {
    await using fixture = await outboxFixture()
    const other = await fixture.polling(options)
    async function otherIdleMs(): Promise<number | null> {
      const known = new KnownAnswers().to('heartbeat')
      const lease = { group: 'default', relay: 'sick', leaseMs: 1, beatMs: 1, renewal: true, processId: undefined }
      const statement = heartbeatStatement(namesOf('outbox'))({
        ...lease,
        known,
        state: { trouble: { phase: 'failing' } },
      })
      const answer = readHeartbeat((await runPg(fixture.pool, statement)).rows, known)
      return answer.isOtherWell ? answer.otherIdleMs : Number.NaN
    }
    await expect.poll(otherIdleMs).toBeNull()
    await enqueueRound(fixture, 1)
    await expect.poll(otherIdleMs).toBeGreaterThan(options.leaseMs)
    const { rows } = await fixture.pool.query<{ state: object }>(`select state - 'idleMs' state from outbox.relays`)
    await other.stop()
    await fixture.pool.query(
      `insert into outbox.relays (id, relay_group, host, pid, version, expires_at, renewals, state)
       values ('older', 'default', 'host', 1, '0.5.0', now() + interval '1 hour', 1, $1)`,
      [rows[0]?.state],
    )
    expect(await otherIdleMs()).toBe(0)
    const waitingFor = (destination: string) =>
      fixture.pool
        .query(`update outbox.relays set state = state || $1`, [{ unavailable: [{ destination }] }])
        .then(otherIdleMs)
    // Events of an unknown type can wait for ever, and say nothing against their replica.
    expect([await waitingFor('unknown types'), await waitingFor('orders')]).toEqual([0, Number.NaN])
  })

  it('that has never connected takes no keys, unless it is the last relay', async () => {
    await using fixture = await outboxFixture()
    const well = await fixture.polling(options)
    const publisher = testPublisher(() => down, { connect: () => Promise.reject(new Error('wrong password')) })
    const sick = fixture.relay({ ...options, publisher })
    await sick.start()
    await fixture.signal((signal) => signal.kind === 'breaker' && signal.aside === true)
    await owning(fixture, well, 256)
    await well.stop()
    await owning(fixture, sick, 256)
    expect(sick.health().live).toBe(true)
  })

  it('hands over the events with total ordering, and its drain ends when they are published', async () => {
    await using fixture = await outboxFixture()
    let sick: number | undefined
    const published: (string | null)[] = []
    // The relay that gets the one lane of total ordering is the sick one.
    const publisherOf = (index: number) =>
      testPublisher(
        (events) => {
          if (index === (sick ??= index)) return down
          published.push(...events.map(({ key }) => key))
          return { acknowledged: events.length }
        },
        { capabilities: { ...testPublisher(() => down).capabilities, order: 'total' } },
      )
    const relays = [0, 1].map((index) => fixture.relay({ ...options, publisher: publisherOf(index) }))
    for (const relay of relays) await relay.start()
    for (const relay of relays) await owning(fixture, relay, 128)
    await fixture.enqueue(...keys.map((key) => ({ key, payload: key, ordering: 'total' as const })))
    await Promise.all(relays.map((relay) => relay.drain()))
    expect(published).toEqual(keys)
  })
})
