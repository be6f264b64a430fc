import { describe, expect, it } from 'vitest'
import type { RelaySignal } from '../../src/index.ts'
import { aroundStatements, purposeOf } from '../support/around-statements.ts'
import { gate } from '../support/gate.ts'
import { insertEvents, type OutboxFixture, outboxFixture } from '../support/outbox-fixture.ts'

/** The slots from `first` on belong to a relay that is alive, as far as the database knows. */
async function giveToOther({ pool }: OutboxFixture, first: number): Promise<void> {
  await pool.query(
    "insert into outbox.relays (id, relay_group, host, pid, version, expires_at, renewals) values ('other', 'default', 'h', 1, '0', now() + interval '1 h', 1)",
  )
  await pool.query(
    "insert into outbox.slots (relay_group, slot, owner) select 'default', slot, case when slot >= $1 then 'other' end from generate_series(0, 255) slot",
    [first],
  )
}

describe('a drain next to a relay that owns all slots', () => {
  // No heartbeat is due during these tests.
  const options = { leaseMs: 3_600_000, topics: ['orders', 'paused'] }
  const later = { available_at: `now() + interval '1 h'` }

  it.each<[string, Record<string, string>[]]>([
    ['no events', []],
    ['a scheduled event', [{ ...later, status: `'scheduled'` }]],
    ['an event behind a retry', [{ ...later, attempts: '1' }, {}]],
    ['an event behind a held event', [{ status: `'held'`, failed_at: 'now()' }, {}]],
    ['a paused event', [{ topic: `'paused'` }]],
    ['events of another group', [{ topic: `'views'` }, { topic: `'views'`, ordering: `'total'` }]],
  ])('does not wait for a lease if the outbox has %s', async (_, events) => {
    await using fixture = await outboxFixture()
    await giveToOther(fixture, 0)
    await fixture.operator.pause({ topic: 'paused' }, { reason: 'a test' })
    for (const columns of events) await insertEvents(fixture.pool, 1, columns)
    expect(await fixture.relay(options).drain()).toMatchObject({ published: 0 })
  })

  it.each([
    [
      'publishes it',
      `update outbox.events set status = 'published', published_at = now() where payload = 'before'`,
      [],
    ],
    [
      'stops without a notice',
      `update outbox.slots set owner = null; delete from outbox.relays where id = 'other'`,
      ['before', 'after'],
    ],
  ])('waits for an earlier event among blocked keys, and ends after that relay %s', async (_, sql, delivered) => {
    await using fixture = await outboxFixture()
    await giveToOther(fixture, 0)
    await insertEvents(fixture.pool, 40, { ...later, key: 'n::text', attempts: '1' })
    await fixture.enqueue({ payload: 'before' })
    await using relay = await fixture.limited({ keysPerRead: 3 }, { ...options, pollMaxMs: 10 })
    const draining = relay.drain()
    await fixture.when(() => fixture.signals.filter(({ kind }) => kind === 'idle').length > 30)
    expect(await Promise.race([draining, Promise.resolve('waits')])).toBe('waits')
    await fixture.enqueue({ payload: 'after' })
    await fixture.pool.query(sql)
    await draining
    expect(fixture.delivered).toEqual(delivered)
  })
})

it('drain reads slots that the relay gains during an empty poll', async () => {
  const [asked, answer] = [gate(), gate()]
  let holding = false
  await using fixture = await outboxFixture(undefined, {
    alter: (client) =>
      aroundStatements(client, async (statement, run) => {
        const found = await run()
        if (!holding || purposeOf(statement) !== 'find') return found
        asked.open()
        await answer.opened
        return found
      }),
  })
  await giveToOther(fixture, 128)
  const payloads = Array.from({ length: 40 }, (_, n) => String(n))
  await fixture.enqueue(...payloads.map((payload) => ({ key: payload, payload })))
  await using relay = fixture.relay({ leaseMs: 6000 })
  await relay.start()
  const draining = relay.drain()
  await fixture.signal((signal) => signal.kind === 'settled' && signal.published > 0)
  await fixture.when(() => fixture.signals.at(-1)?.kind === 'idle')
  expect(fixture.delivered.length).toBeLessThan(40)
  holding = true
  await asked.opened
  await fixture.pool.query("delete from outbox.relays where id = 'other'")
  await fixture.signal((signal) => isAll(signal))
  holding = false
  answer.open()
  await draining
  expect([...fixture.delivered].sort()).toEqual(payloads.sort())
})

function isAll(signal: RelaySignal): boolean {
  return signal.kind === 'slots' && signal.owned === 256
}

it('a drain waits for a retry that became due while the relay was sweeping', async () => {
  let failFirstAttempt: (() => void) | undefined
  let polls = 0
  await using fixture: OutboxFixture = await outboxFixture(
    async (_, tries) => {
      if (tries > 1) return undefined
      polls = 0
      await new Promise<void>((resolve) => (failFirstAttempt = resolve))
      return { kind: 'rejected', cause: new Error('not yet') }
    },
    {
      alter: (client) =>
        aroundStatements(client, async (statement, run) => {
          const answer = await run()
          if (purposeOf(statement) === 'find') polls += 1
          // A round that has found the event would not end the drain anyway.
          if (purposeOf(statement) === 'sweep' && polls > 1 && failFirstAttempt !== undefined) {
            failFirstAttempt()
            await fixture.signal(({ kind }) => kind === 'settled')
          }
          return answer
        }),
    },
  )
  await fixture.enqueue({ payload: 'a' })
  expect(await fixture.relay({ backoffMinMs: 0 }).drain()).toMatchObject({ failedAttempts: 1, published: 1 })
})
