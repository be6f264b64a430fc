import { available, startPgBouncer } from '@inorder/harness'
import pg from 'pg'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { diagnose } from '../../../src/entries/doctor.ts'
import { overview } from '../../../src/entries/watch.ts'
import { fromPg, type Relay } from '../../../src/index.ts'
import { type AbsentStandby, absentStandby, commitLocally, ended } from '../../support/absent-standby.ts'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { message } from '../../support/consumer-fixture.ts'
import { manyFixture } from '../../support/many-fixture.ts'
import { insertEvents } from '../../support/outbox-fixture.ts'

let standby: AbsentStandby
beforeAll(async () => {
  standby = await absentStandby()
})
afterEach(() => standby.comeBack())
afterAll(() => standby[Symbol.asyncDispose]())

const insertSql = (payload: string): string =>
  `insert into outbox.events (topic, key, payload) values ('orders', '${payload}', '${payload}')`

const slotsOf = (...relays: Relay[]): number[] => relays.map((relay) => relay.health().slots)
const causeOf = ({ database }: ReturnType<Relay['health']>): string => String(database.cause)

describe('while the synchronous standby is away', () => {
  it.for(['directly', ...(available('pgbouncer') ? ['through PgBouncer'] : [])])(
    'relays that connect %s start, share their slots and stop, and one that was running publishes, but its outcomes wait',
    async (way) => {
      const url = new URL(await standby.server.createDatabase())
      if (way !== 'directly') url.port = String(ended(await startPgBouncer({ port: standby.server.port })).port)
      const fixture = await standby.anOutbox({ url: url.href })
      // The first event of a topic waits for the standby, because its origin must survive a failover.
      await fixture.pool.query("insert into outbox.beginnings values ('orders', 1)")
      const first = await fixture.polling()
      await standby.leave()
      const second = fixture.relay()
      await second.start()
      await expect.poll(() => slotsOf(first, second)).toEqual([128, 128])
      await second.stop()
      await expect.poll(() => slotsOf(first)).toEqual([256])
      // The second relay has waited for the standby before its first round, and that commit may still be on the server.
      const atStart = await standby.waiting()
      await commitLocally(fixture.pool, insertSql('a'))
      await fixture.deliveries(1)
      await expect.poll(() => standby.waiting()).toBe(atStart + 1)
      expect(await fixture.states()).toEqual({ pending: 1 })
      // These commits get the server sessions that have just run the statements of the leases.
      const writes = ['b', 'c', 'd', 'e'].map((payload) => fixture.pool.query(insertSql(payload)))
      await expect.poll(() => standby.waiting()).toBe(atStart + 5)
      await standby.comeBack()
      await Promise.all(writes)
      await expect.poll(() => fixture.states()).toEqual({ published: 5 })
      expect(fixture.signals.filter(({ kind }) => kind === 'lease-lost')).toEqual([])
      expect((await fixture.pool.query('select from outbox.slots where crashes > 0')).rowCount).toBe(0)
    },
  )

  it('relayMany keeps its leases although waiting commits have taken its other connections', async () => {
    const fixture = ended(await manyFixture(await standby.server.createDatabase()))
    const schemas = ['a', 'b', 'c', 'd']
    await fixture.create(...schemas)
    for (const schema of schemas) await fixture.insert(schema, schema)
    await standby.leave()
    await fixture.serve({ outboxes: fixture.listed(...schemas), leaseMs: 3000 })
    await expect.poll(() => standby.waiting()).toBeGreaterThanOrEqual(3)
    const { rows } = await fixture.pool.query<{ later: Date }>(`select now() + interval '5 s' later`)
    const live = schemas.map((schema) => `select from ${schema}.relays where expires_at > $1`).join(' union all ')
    await expect.poll(async () => (await fixture.pool.query(live, [rows[0]?.later])).rowCount).toBe(4)
    const published = schemas.map((schema) => `select from ${schema}.events where status = 'published'`)
    expect((await fixture.pool.query(published.join(' union all '))).rowCount).toBe(0)
  })

  it('a relay leaves only one commit on the server, however many outcomes it has to store', async () => {
    const fixture = await standby.anOutbox()
    const relay = await fixture.polling({ statementTimeoutMs: 1000 })
    await standby.leave()
    await commitLocally(
      fixture.pool,
      `insert into outbox.events (topic, key) select 'orders', generate_series(1, 1900)`,
    )
    await expect.poll(() => causeOf(relay.health())).toMatch(/A commit has waited [4-9] s for a synchronous standby/)
    expect([await standby.waiting(), await standby.lockWaiters(), relay.health().leaseHolds]).toEqual([1, 0, true])
    await standby.comeBack()
    await expect.poll(() => fixture.states()).toEqual({ published: 1900 })
    expect(fixture.delivered).toHaveLength(1900)
  })

  it.for([
    ['its own deadline', { statementTimeoutMs: 1000 }, {}],
    ['a deadline of its pool', {}, { query_timeout: 1000 }],
  ] as const)(
    'a replica leaves only one store on the server after %s, and acknowledges nothing',
    async ([, options, ofPool]) => {
      const fixture = await standby.anInbox()
      const pool = new pg.Pool({ connectionString: fixture.url, ...ofPool }).on('error', () => undefined)
      const replica = await fixture.started({ client: fromPg(pool), ...options })
      onTestFinished(() => replica.stop().then(() => pool.end()))
      await replica.store([message('a1')])
      await expect.poll(() => fixture.effects()).toEqual(['a1'])
      await standby.leave()
      let isAcknowledged = false
      const stored = replica.store([message('a2')]).then(() => (isAcknowledged = true))
      await expect.poll(() => String(replica.health().receiver.cause)).toMatch(/A commit has waited [4-9] s/)
      expect([await standby.waiting(), await standby.lockWaiters(), isAcknowledged]).toEqual([1, 0, false])
      expect(replica.health().leaseHolds).toBe(true)
      await standby.comeBack()
      await stored
      await expect.poll(() => fixture.effects()).toEqual(['a1', 'a2'])
    },
  )

  it('the commit of a handler is not ended when its time is up, and takes effect once', async () => {
    const fixture = await standby.anInbox()
    let asked = 0
    const client = aroundStatements(fromPg(fixture.pool), (statement, run) =>
      run().finally(() => (asked += Number(statement.text.includes('pg_terminate_backend')))),
    )
    await (await fixture.started({ client, handlerTimeoutMs: 1000 })).drain()
    await standby.leave()
    await commitLocally(fixture.pool, insertSql('a1').replace('outbox', 'inbox_billing'))
    await expect.poll(() => asked).toBe(1)
    expect([await standby.waiting(), await fixture.effects()]).toEqual([1, []])
    await standby.comeBack()
    await expect.poll(() => fixture.rows()).toMatchObject({ a1: { status: 'published', attempts: 0 } })
    expect(await fixture.effects()).toEqual(['a1'])
  })

  it("a waiting NOTIFY of the application does not cost a relay's lease", async () => {
    const fixture = await standby.anOutbox()
    const first = await fixture.polling()
    await standby.leave()
    const notifying = fixture.pool.query(`${insertSql('a')}; notify shop`)
    await expect.poll(() => standby.waiting()).toBe(1)
    const second = fixture.relay()
    await second.start()
    await expect.poll(() => slotsOf(first, second)).toEqual([128, 128])
    expect(fixture.signals.filter((signal) => signal.kind === 'database' && !signal.ok)).toEqual([])
    // A hint that waited for that lock until its own deadline would still wait on the server.
    await expect.poll(() => standby.lockWaiters()).toBe(0)
    await standby.comeBack()
    await notifying
  })

  it('status and the doctor name the standby, and do not offer to end a commit', async () => {
    const fixture = await standby.anOutbox()
    await fixture.polling()
    await standby.leave()
    const writing = fixture.pool.query(insertSql('a'))
    await expect
      .poll(async () => (await overview(fixture.watched)).verdict.headline)
      .toMatch(/^The database is slow: commits wait for a synchronous standby, the oldest for \d+ s\.$/)
    const { findings } = await diagnose({ ...fixture.watched, limits: { transactionMs: 1000 } })
    const aboutStandby = findings.filter(({ fix }) => JSON.stringify(fix ?? '').includes('Bring back a standby'))
    expect(aboutStandby.map(({ id }) => id).sort()).toEqual(['horizon', 'relays'])
    expect(JSON.stringify(findings)).not.toContain('pg_terminate_backend')
    await standby.comeBack()
    await writing
  })

  it('status does not offer to end a migration whose commit waits', async () => {
    const fixture = await standby.anOutbox()
    await insertEvents(fixture.pool, 1, { ready_at: `now() - interval '1 minute'` })
    await standby.leave()
    const migrating = fixture.pool.query('create index on outbox.events (key)')
    await expect.poll(() => standby.waiting()).toBe(1)
    const { verdict } = await overview(fixture.watched)
    expect(verdict.problems).not.toEqual([])
    expect(JSON.stringify(verdict)).not.toContain('pg_terminate_backend')
    await standby.comeBack()
    await migrating
  })
})

it('status does not count the work of a long statement as a wait for the standby', async () => {
  const fixture = await standby.anOutbox()
  await fixture.polling()
  await standby.leave()
  const writing = fixture.pool.query('create table report as select 1 n from pg_sleep(3)')
  await expect.poll(() => standby.waiting()).toBe(1)
  // The standby confirms the commit just after status has seen it wait.
  const client = aroundStatements(fromPg(fixture.pool), async (statement, run) => {
    const answer = await run()
    if (statement.text.includes('standbyWaitMs')) await standby.comeBack().then(() => writing)
    return answer
  })
  expect((await overview({ client })).verdict.problems).toEqual([])
})

it('a relay leaves only one session for each use behind a lock that does not end', async () => {
  let heartbeats = 0
  const fixture = await standby.anOutbox({
    alter: (client) =>
      aroundStatements(client, (statement, run) => {
        heartbeats += Number(purposeOf(statement) === 'heartbeat')
        return run()
      }),
  })
  await fixture.polling({ leaseMs: 1000 })
  const holder = new pg.Client({ connectionString: fixture.url })
  await holder.connect()
  await holder.query('begin; lock outbox.relays')
  const before = heartbeats
  await expect.poll(() => heartbeats).toBeGreaterThan(before + 5)
  // One is the heartbeat that was abandoned, and the other may be the latest retry.
  expect(await standby.lockWaiters()).toBeLessThanOrEqual(2)
  await holder.end()
  await fixture.enqueue({ payload: 'a' })
  await fixture.deliveries(1)
})
