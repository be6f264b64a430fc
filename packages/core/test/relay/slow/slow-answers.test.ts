import { setTimeout as delay } from 'node:timers/promises'
import { describe, it } from 'vitest'
import { overview } from '../../../src/entries/watch.ts'
import { fromPg, type Relay, type RelaySignal } from '../../../src/index.ts'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { insertEvents, type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'

interface SlowFixture extends OutboxFixture {
  /** From now on, each answer of the real server reaches the relays this much later, or only the answers with one purpose. */
  slowDown(ms: number, purpose?: string): void
  /** How often the relays have looked for dead relays. */
  looks(): number
}

async function slowFixture(): Promise<SlowFixture> {
  let slow: { readonly ms: number; readonly purpose?: string | undefined } = { ms: 0 }
  let looks = 0
  const fixture = await outboxFixture(undefined, {
    alter: (client) =>
      aroundStatements(client, async (statement, run) => {
        const purpose = purposeOf(statement)
        const [answer] = await Promise.all([run(), delay(purpose === (slow.purpose ?? purpose) ? slow.ms : 0)])
        looks += Number(purpose === 'processes')
        return answer
      }),
  })
  return { ...fixture, slowDown: (ms, purpose) => void (slow = { ms, purpose }), looks: () => looks }
}

const lostLeases = ({ signals }: OutboxFixture): RelaySignal[] => signals.filter(({ kind }) => kind === 'lease-lost')
const slotsOf = (relays: readonly Relay[]): number[] => relays.map((relay) => relay.health().slots).sort()
const someKeys = { key: 'n::text' }

// These tests mostly wait, so they run at the same time.
describe.concurrent('on a database whose answers are slow', () => {
  it('two relays keep publishing, and status does not blame the broker', async ({ expect }) => {
    await using fixture = await slowFixture()
    const relays = [await fixture.polling(), await fixture.polling()]
    await expect.poll(() => slotsOf(relays)).toEqual([128, 128])
    fixture.slowDown(1200)
    const named = `select from outbox.relays where state ? 'process'`
    await expect.poll(async () => (await fixture.pool.query(named)).rowCount).toBe(0)
    await insertEvents(fixture.pool, 50, { ...someKeys, ready_at: `now() - interval '5 s'` })
    expect((await overview(fixture.watched)).verdict.headline).toMatch(
      /^Events are late\. The database is slow: an answer takes \d\.\d s/,
    )
    await fixture.deliveries(50)
    expect(lostLeases(fixture)).toEqual([])
    // A quick database brings the quick takeover back.
    fixture.slowDown(0)
    await expect.poll(async () => (await fixture.pool.query(named)).rowCount, { timeout: 40_000 }).toBe(2)
  })

  it('three relays that start together all get a lease and their share, and none loses it', async ({ expect }) => {
    await using fixture = await slowFixture()
    await insertEvents(fixture.pool, 50, someKeys)
    fixture.slowDown(700)
    const relays = [1, 2, 3].map(() => fixture.relay({ leaseMs: 3000 }))
    await Promise.all(relays.map((relay) => relay.start()))
    await fixture.when(() => slotsOf(relays).join() === '85,85,86')
    await fixture.deliveries(50)
    expect(lostLeases(fixture)).toEqual([])
  })

  it('a relay keeps its lease although its heartbeat is followed by many other statements', async ({ expect }) => {
    await using fixture = await slowFixture()
    const relay = await fixture.polling({ leaseMs: 4000 })
    // Seven other relays have named processes that run, and then end together. Each of their leases takes a statement to end.
    const session = await fixture.pool.connect()
    await session.query(`
      insert into outbox.relays (id, relay_group, host, pid, version, expires_at, state)
      select n, 'default', 'web-1', n, '0', now() + interval '1 hour',
        jsonb_build_object('process', concat(pid, ' ', floor(extract(epoch from backend_start) * 1000)))
      from generate_series(1, 7) n, pg_stat_activity where pid = pg_backend_pid()`)
    await fixture.when(() => fixture.looks() >= 2)
    session.release(true)
    fixture.slowDown(1000, 'update')
    const live = 'select from outbox.relays where expires_at > now()'
    const before = relay.health().relay
    await expect.poll(async () => (await fixture.pool.query(`${live} and host = 'web-1'`)).rowCount).toBe(0)
    expect((await fixture.pool.query(`${live} and id = $1`, [before])).rowCount).toBe(1)
  })

  it('a relay with isolated slots keeps its lease, and ends the isolation', async ({ expect }) => {
    await using fixture = await slowFixture()
    await fixture.pool.query(
      `insert into outbox.slots (relay_group, slot, crashes) select 'default', n, 2 from generate_series(0, 255) n`,
    )
    await fixture.polling({ leaseMs: 4000 })
    fixture.slowDown(300)
    let written = 0
    // Each poll finds an event in another slot, and each of those needs a statement on the connection of the heartbeats.
    while (!fixture.signals.some((signal) => signal.kind === 'isolation' && signal.slots === 0)) {
      await insertEvents(fixture.pool, 1, { key: `'${String(++written)}'` })
      await delay(25)
      expect(lostLeases(fixture)).toEqual([])
    }
    await fixture.deliveries(written)
  })

  it('an isolated slot publishes although its event gets old while it is stored as the suspect', async ({ expect }) => {
    await using fixture = await slowFixture()
    await fixture.pool.query(
      `insert into outbox.slots (relay_group, slot, crashes) select 'default', n, 2 from generate_series(0, 255) n`,
    )
    await using _relay = await fixture.limited({ copyMs: 200 }, { leaseMs: 600_000 })
    fixture.slowDown(300)
    await insertEvents(fixture.pool, 1, someKeys)
    await expect.poll(() => fixture.delivered).toEqual(['1'])
  })

  it('past the limit for an answer, the log and status say that the database is slow', async ({ expect }) => {
    await using fixture = await slowFixture()
    await fixture.polling()
    fixture.slowDown(3200)
    expect(await fixture.signal(({ kind }) => kind === 'notice')).toMatchObject({
      what: expect.stringMatching(/^The database is slow: one answer has taken \d\.\d s/) as string,
    })
    await expect
      .poll(async () => (await overview(fixture.watched)).verdict.headline)
      .toMatch(/^The database is slow: an answer takes \d\.\d s\.$/)
    fixture.slowDown(0)
  })

  it('status counts a relay as alive although its own snapshot is older than a lease', async ({ expect }) => {
    await using fixture = await outboxFixture()
    await fixture.polling({ leaseMs: 3000 })
    const client = aroundStatements(fromPg(fixture.pool), (statement, run) =>
      delay(statement.text.includes('leaseUntilMs') ? 3500 : 0).then(run),
    )
    expect((await overview({ client })).relays).toHaveLength(1)
  })

  it('a start that has waited too long for other registrations names the option to raise', async ({ expect }) => {
    await using fixture = await outboxFixture()
    const other = await fixture.pool.connect()
    await other.query(`select pg_advisory_lock(hashtextextended('inorder:outbox', 8))`)
    const starting = fixture.relay({ statementTimeoutMs: 2000 }).start()
    await expect(starting.finally(() => other.release(true))).rejects.toMatchObject({
      code: 'DATABASE_UNREACHABLE',
      message: expect.stringContaining('raise statementTimeoutMs') as string,
    })
  })

  it('status does not advise to start a relay if the leases have expired and its own answers are slow', async ({
    expect,
  }) => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, { ready_at: `now() - interval '1 minute'` })
    await fixture.pool.query(
      `insert into outbox.relays (id, relay_group, host, pid, version, expires_at) values ('a', 'default', 'web-1', 1, '0', now())`,
    )
    const client = aroundStatements(fromPg(fixture.pool), (_, run) => delay(1100).then(run))
    const { headline } = (await overview({ client })).verdict
    expect(headline).toMatch(/^The database is slow: an answer takes \d\.\d s, and no relay has renewed its lease/)
    expect((await overview(fixture.watched)).verdict.problems[0]?.action).toContain(
      'the database is slow or does not answer',
    )
  })
})
