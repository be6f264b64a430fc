import { describe, expect, it } from 'vitest'
import { namesOf } from '../../../src/postgres/schema/names.ts'
import { claimStatement } from '../../../src/relay/lease/slots.sql.ts'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { gate } from '../../support/gate.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'
import { pause } from '../../support/pause.ts'

/** Without sweeps, an event that nothing marks is not found. */
const lease = { leaseMs: 3000, sweepIntervalMs: 3_600_000 }

/** Another relay of the group that is alive, as far as the database knows. */
async function enterNeighbour({ pool }: OutboxFixture): Promise<void> {
  await pool.query(
    "insert into outbox.relays (id, relay_group, host, pid, version, expires_at, renewals) values ('neighbour', 'default', 'h', 1, '0', now() + interval '1 h', 1)",
  )
}

/** Resolves with the next matching signal of the relay. */
function next(fixture: OutboxFixture, holds: (signal: OutboxFixture['signals'][number]) => boolean): Promise<unknown> {
  const from = fixture.signals.length
  return fixture.signal((signal) => fixture.signals.indexOf(signal) >= from && holds(signal))
}

/** The slots go away and come back, as when a neighbour takes them over and stops again: all that is left is the epoch. */
async function leaveAndComeBack(fixture: OutboxFixture): Promise<void> {
  const back = next(fixture, (signal) => signal.kind === 'slots' && signal.gained === 256)
  await fixture.pool.query('update outbox.slots set epoch = epoch + 1')
  await back
  // The poll that returns them, and the sweep after it.
  for (let finds = 0; finds < 4; finds++) await next(fixture, ({ kind }) => kind === 'found')
}

describe('an event that waits in a slot', () => {
  it('is published by the relay that takes the slot over', async () => {
    await using fixture = await outboxFixture()
    await enterNeighbour(fixture)
    await fixture.pool.query(
      "insert into outbox.slots (relay_group, slot, owner) select 'default', slot, 'neighbour' from generate_series(0, 255) slot",
    )
    await using relay = fixture.relay(lease)
    await relay.start()
    await fixture.enqueue({ payload: 'waits' })
    await next(fixture, ({ kind }) => kind === 'idle')
    await next(fixture, ({ kind }) => kind === 'idle')
    const taken = next(fixture, (signal) => signal.kind === 'slots' && signal.owned === 256)
    await fixture.pool.query("delete from outbox.relays where id = 'neighbour'")
    await taken
    await next(fixture, ({ kind }) => kind === 'idle')
    await next(fixture, ({ kind }) => kind === 'idle')
    expect(fixture.delivered).toEqual(['waits'])
  })
})

describe('a batch whose slot moves away', () => {
  it('ends with the call in flight', async () => {
    const [entered, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async () => {
      entered.open()
      await leave.opened
      return undefined
    })
    await fixture.enqueue(...['1', '2', '3', '4', '5', '6'].map((payload) => ({ payload })))
    const relay = fixture.relay({ ...lease, batchSize: 2 })
    await relay.start()
    await entered.opened
    await enterNeighbour(fixture)
    const lost = next(fixture, (signal) => signal.kind === 'slots' && signal.lost === 256)
    await fixture.pool.query("update outbox.slots set owner = 'neighbour', epoch = epoch + 1")
    await lost
    leave.open()
    await fixture.signal(({ kind }) => kind === 'settled')
    await relay.stop()
    expect(fixture.delivered).toEqual(['1', '2'])
    expect(await fixture.states()).toEqual({ published: 2, pending: 4 })
  })
})

describe('a key whose slot moves away and back', () => {
  it('continues behind the events published in between', async () => {
    const [entered, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async ({ payload }) => {
      if (Buffer.from(payload ?? []).toString() !== '1') return undefined
      entered.open()
      await leave.opened
      return undefined
    })
    await fixture.enqueue({ payload: '1' })
    await using relay = fixture.relay(lease)
    await relay.start()
    await entered.opened
    await fixture.enqueue({ payload: '2' })
    await leaveAndComeBack(fixture)
    const idle = next(fixture, ({ kind }) => kind === 'idle')
    leave.open()
    await idle
    expect(fixture.delivered).toEqual(['1', '2'])
  })

  it('continues with events that waited for a retry', async () => {
    await using fixture = await outboxFixture((_, tries) =>
      tries === 1 ? { kind: 'unknown', cause: new Error('no answer'), retryAfterMs: 4000 } : undefined,
    )
    await fixture.enqueue({ payload: '1' })
    await using relay = fixture.relay(lease)
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'published' && signal.failure?.kind === 'unknown')
    await leaveAndComeBack(fixture)
    expect(fixture.delivered).toEqual([])
    await next(fixture, ({ kind }) => kind === 'idle')
    expect(fixture.delivered).toEqual(['1'])
  })
})

async function keyOfEverySlot({ pool }: OutboxFixture): Promise<string[]> {
  const { rows } = await pool.query<{ key: string }>(
    `select distinct on (slot) key from (
       select number::text key, hashtextextended('orders' || chr(31) || number::text, 0) >> 56 slot
       from generate_series(1, 10000) number) keys order by slot`,
  )
  return rows.map(({ key }) => key)
}

it('a relay goes on publishing during the survey of a slot that it has gained', async () => {
  const surveyed = pause()
  let surveys = 0
  await using fixture = await outboxFixture(undefined, {
    alter: (client) =>
      aroundStatements(client, async (statement, run) => {
        const answer = await run()
        if (statement.name?.includes('begin') === true && ++surveys === 2) await surveyed.stop()
        return answer
      }),
  })
  const [gained = '', kept = ''] = await keyOfEverySlot(fixture)
  await fixture.polling({ ...lease, statementTimeoutMs: 3_600_000 })
  await fixture.pool.query('update outbox.slots set epoch = epoch + 1 where slot = 0')
  await surveyed.reached
  await fixture.enqueue({ key: gained, payload: 'gained' }, { key: kept, payload: 'kept' })
  expect(await fixture.deliveries(1)).toEqual(['kept'])
  surveyed.goOn()
  expect(await fixture.deliveries(2)).toEqual(['kept', 'gained'])
  // The survey's snapshot is older than the last poll's, which must not count as a change of the server.
  expect(surveys).toBe(2)
})

describe('a slot that is being given up', () => {
  it('stays until its events in flight are settled, and moves then', async () => {
    const leave = gate()
    await using fixture = await outboxFixture(async () => {
      await leave.opened
      return undefined
    })
    await fixture.enqueue(...(await keyOfEverySlot(fixture)).map((key) => ({ key, payload: key })))
    await using relay = fixture.relay({ ...lease, publishTimeoutMs: 30_000 })
    await relay.start()
    await expect.poll(() => relay.health().lanesInFlight).toBe(256)
    await enterNeighbour(fixture)
    const beats = async (): Promise<number> => {
      const { rows } = await fixture.pool.query<{ beats: number }>(
        "select renewals::int beats from outbox.relays where id <> 'neighbour'",
      )
      return rows[0]?.beats ?? 0
    }
    const before = await beats()
    await expect.poll(beats).toBeGreaterThan(before + 2)
    const { rows } = await fixture.pool.query(
      'select count(*) filter (where owner is null)::int free, max(epoch)::int epoch from outbox.slots',
    )
    expect(rows).toEqual([{ free: 0, epoch: 1 }])
    const given = next(fixture, (signal) => signal.kind === 'slots' && signal.lost > 0)
    leave.open()
    await given
    expect(fixture.delivered).toHaveLength(256)
  })
})

it('a claim takes only slots without a live owner, and raises their epochs', async () => {
  await using fixture = await outboxFixture()
  const relay = fixture.relay(lease)
  await relay.start()
  await relay.stop()
  await enterNeighbour(fixture)
  await fixture.pool.query(`insert into outbox.relays (id, relay_group, host, pid, version, expires_at)
    values ('alive', 'default', 'h', 2, '0', now() + interval '1 h'), ('expired', 'default', 'h', 3, '0', now())`)
  await fixture.pool.query(
    "update outbox.slots set epoch = 7, owner = case slot when 0 then null when 1 then 'expired' else 'alive' end",
  )
  const { text, values } = claimStatement(namesOf('outbox'))('default', 'neighbour', 256, [])
  const { rows } = await fixture.pool.query<{ slot: number; epoch: string }>(text, [...values])
  expect(rows.map(({ slot, epoch }) => `${String(slot)} ${epoch}`).sort()).toEqual(['0 8', '1 8'])
})

describe('a relay that cannot renew its lease', () => {
  it('has stopped by the time that the database ends its lease, although its last answer was late', async () => {
    let network: 'quick' | 'slow' | 'down' = 'quick'
    const untilLeft = (left: string): Promise<unknown> =>
      fixture.pool.query('select pg_sleep_until(expires_at - $1::interval) from outbox.relays', [left])
    const answered = gate()
    await using fixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements(client, async (statement, run) => {
          if (network === 'quick' || purposeOf(statement) !== 'heartbeat') return run()
          if (network === 'down') throw new Error('the network is down')
          network = 'down'
          const answer = await run()
          await untilLeft('2.3 s').finally(answered.open)
          return answer
        }),
    })
    await using relay = fixture.relay(lease)
    await relay.start()
    network = 'slow'
    await answered.opened
    await untilLeft('0 s')
    expect(relay.health().leaseHolds).toBe(false)
  })

  it('publishes nothing once it has expired, and continues when it is registered again', async () => {
    let cut = false
    await using fixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements(client, async (statement, run) => {
          if (cut && purposeOf(statement) === 'heartbeat') throw new Error('the network is down')
          return run()
        }),
    })
    await using relay = fixture.relay(lease)
    await relay.start()
    await next(fixture, ({ kind }) => kind === 'idle')
    cut = true
    await expect.poll(() => relay.health().leaseHolds).toBe(false)
    await fixture.enqueue({ payload: 'x' })
    for (let finds = 0; finds < 3; finds++) await next(fixture, ({ kind }) => kind === 'found')
    expect(fixture.delivered).toEqual([])
    cut = false
    expect(await fixture.deliveries(1)).toEqual(['x'])
  })
})
