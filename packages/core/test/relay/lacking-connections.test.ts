import { randomBytes } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { startPostgres } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { overview } from '../../src/entries/watch.ts'
import { createOutbox, fromPg, type Relay, type RelaySignal } from '../../src/index.ts'
import { consumerFixture, message } from '../support/consumer-fixture.ts'
import { type FixtureClient, type OutboxFixture, outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

const options = { leaseMs: 1500 }
const patiently = { timeout: 30_000, interval: 50 }
const tooMany = /too many connections/

/** A role whose limit gives the same error as `max_connections`, and a client that logs in with it. */
async function limitedRole({ url, pool: admin }: Pick<OutboxFixture, 'url' | 'pool'>, connections: number) {
  const address = new URL(url)
  address.username = `limited_${randomBytes(6).toString('hex')}`
  const role = address.username
  await admin.query(
    `create role ${role} login connection limit ${connections} in role pg_read_all_data, pg_write_all_data`,
  )
  const pool = new pg.Pool({ connectionString: address.href, max: 20 }).on('error', () => undefined)
  onTestFinished(() => pool.end())
  const client = fromPg(pool)
  /** The server process that has last run a statement, by the purpose in the statement's name. */
  const processes = new Map<string | undefined, number | undefined>()
  const connect: FixtureClient['connect'] = async () => {
    const connection = await client.connect()
    const run: typeof connection.run = (statement) => {
      processes.set(statement.name?.split('_')[1], connection.processId)
      return connection.run(statement)
    }
    return { ...connection, run }
  }
  const limit = (most: number) => admin.query(`alter role ${role} connection limit ${most}`)
  return {
    client: { ...client, connect },
    lift: () => limit(-1),
    /** Ends the connection that runs these statements, and admits no new connection. */
    async cut(purpose: 'find' | 'load' | 'acknowledge'): Promise<void> {
      await expect.poll(() => processes.get(purpose), patiently).toBeDefined()
      await limit(0)
      await admin.query('select pg_terminate_backend($1)', [processes.get(purpose)])
    },
  }
}

/** Starts a relay whose role has a connection limit. Its publisher discards events, so the fixture records only what other relays deliver. */
async function limitedRelay(fixture: OutboxFixture, connections = -1) {
  const role = await limitedRole(fixture, connections)
  const signals: RelaySignal[] = []
  const relay = createOutbox({ client: role.client }).relay({
    ...options,
    publisher: testPublisher(({ length }) => ({ acknowledged: length })),
    onSignal: (signal) => void signals.push(signal),
  })
  await relay.start()
  return { ...role, relay, signals, [Symbol.asyncDispose]: () => relay.stop({ graceMs: 0 }) }
}

let lastKey = 0
const enqueueKeys = (fixture: OutboxFixture, payload = 'small'): Promise<void> =>
  fixture.enqueue(...Array.from({ length: 30 }, () => ({ key: `k${++lastKey}`, payload })))
const owning = (relay: Relay, slots: number) => expect.poll(() => relay.health().slots, patiently).toBe(slots)
const allPublished = (fixture: OutboxFixture) =>
  expect.poll(async () => Object.keys(await fixture.states()), patiently).toEqual(['published'])
const problemsOf = async ({ watched }: OutboxFixture) => (await overview(watched)).verdict.problems
const naming = (activity: string): unknown =>
  expect.objectContaining({
    sentence: expect.stringContaining(activity) as unknown,
    error: expect.stringMatching(tooMany) as unknown,
  })
const isAside = (signal: RelaySignal): boolean => signal.kind === 'breaker' && signal.aside === true

/** The length of this wait is the subject of its tests, and no signal can show that nothing has happened. */
const afterLeases = (leases: number): Promise<void> => delay(leases * options.leaseMs)

describe('a relay whose heartbeat works', { timeout: 90_000 }, () => {
  it('leaves its keys to a healthy relay if it got only one connection, and returns when it gets more', async () => {
    await using fixture = await outboxFixture()
    await fixture.polling(options)
    await using sick = await limitedRelay(fixture, 1)
    await owning(sick.relay, 128)
    await enqueueKeys(fixture)
    await allPublished(fixture)
    expect(fixture.delivered).toHaveLength(30)
    expect(await problemsOf(fixture)).toEqual([naming('tries to look for events, so it has stepped aside')])
    const outages = (await overview(fixture.watched)).relays.flatMap(({ state }) => state.unavailable ?? [])
    expect(outages).toMatchObject([{ destination: 'the database' }])
    await sick.lift()
    await owning(sick.relay, 128)
    expect(sick.relay.health().unavailable).toEqual([])
  })

  it('leaves its keys to a healthy relay if it cannot load payloads', async () => {
    await using fixture = await outboxFixture()
    await fixture.polling(options)
    await using sick = await limitedRelay(fixture)
    await owning(sick.relay, 128)
    await enqueueKeys(fixture, 'x'.repeat(10_000))
    await allPublished(fixture)
    await sick.cut('load')
    await enqueueKeys(fixture, 'x'.repeat(10_000))
    await allPublished(fixture)
    expect(await problemsOf(fixture)).toEqual([naming('tries to load payloads')])
  })

  it('leaves its keys to a healthy relay if it cannot survey the slots that it gains', async () => {
    await using fixture = await outboxFixture()
    await using sick = await limitedRelay(fixture)
    await enqueueKeys(fixture, 'x'.repeat(10_000))
    await allPublished(fixture)
    const [leaving, staying] = [await fixture.polling(options), await fixture.polling(options)]
    await expect.poll(() => Math.min(leaving.health().slots, staying.health().slots), patiently).toBe(85)
    await sick.cut('load')
    await leaving.stop()
    await owning(sick.relay, 128)
    for (const _ of [1, 2, 3]) await enqueueKeys(fixture)
    await allPublished(fixture)
  })

  it('keeps only the slots of outcomes that it cannot store, and status and why name the error', async () => {
    await using fixture = await outboxFixture()
    await fixture.polling(options)
    await using sick = await limitedRelay(fixture)
    await owning(sick.relay, 128)
    await enqueueKeys(fixture)
    await allPublished(fixture)
    await sick.cut('acknowledge')
    await enqueueKeys(fixture)
    await expect.poll(() => sick.relay.health().slots, patiently).toBeLessThanOrEqual(30)
    await expect
      .poll(() => problemsOf(fixture), patiently)
      .toEqual([naming('store outcomes'), naming('store outcomes')])
    const { rows } = await fixture.pool.query<{ id: string }>("select id from outbox.events where status = 'pending'")
    expect((await fixture.operator.why({ id: rows[0]?.id ?? '' })).sentence).toMatch(tooMany)
    await sick.lift()
    await allPublished(fixture)
  })

  it("keeps its keys if it is the only relay, and status names the database's error", async () => {
    await using fixture = await outboxFixture()
    await using sick = await limitedRelay(fixture, 1)
    await enqueueKeys(fixture)
    await expect.poll(() => problemsOf(fixture), patiently).toEqual([naming('tries to look for events')])
    expect(sick.relay.health().slots).toBe(256)
  })

  it('moves no key if it is idle and loses its reading connection twice, more than six leases apart', async () => {
    await using fixture = await outboxFixture()
    await fixture.polling(options)
    await using idle = await limitedRelay(fixture)
    await owning(idle.relay, 128)
    for (const leasesAfterwards of [7, 1]) {
      await idle.cut('find')
      await expect.poll(() => String(idle.relay.health().database.cause), patiently).toMatch(tooMany)
      await idle.lift()
      await afterLeases(leasesAfterwards)
    }
    expect(idle.signals.filter((signal) => isAside(signal) || (signal.kind === 'slots' && signal.lost > 0))).toEqual([])
  })
})

it('a replica that cannot look for events leaves its keys to a healthy replica', { timeout: 90_000 }, async () => {
  await using fixture = await consumerFixture()
  const well = await fixture.started(options)
  const role = await limitedRole(fixture, -1)
  await fixture.started({ ...options, client: role.client, db: role.client.db as pg.Pool })
  const owners = 'select from inbox_billing.slots where owner is not null group by owner having count(*) = 128'
  await expect.poll(async () => (await fixture.pool.query(owners)).rowCount, patiently).toBe(2)
  await role.cut('find')
  await well.store(Array.from({ length: 30 }, (_, index) => message(`k${index}x1`)))
  await expect.poll(() => fixture.effects(), patiently).toHaveLength(30)
})

it('no relay steps aside when the whole database is down for more than six leases', { timeout: 90_000 }, async () => {
  await using server = await startPostgres()
  await using fixture = await outboxFixture(undefined, { url: server.url() })
  const relays = [await fixture.polling(options), await fixture.polling(options)]
  for (const relay of relays) await owning(relay, 128)
  await server.kill()
  await afterLeases(7)
  await server.restart()
  await enqueueKeys(fixture)
  await allPublished(fixture)
  await afterLeases(2)
  expect(fixture.signals.filter(isAside)).toEqual([])
})
