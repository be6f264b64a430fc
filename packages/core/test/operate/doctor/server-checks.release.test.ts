import { available, type PostgresServer, startPgBouncer, startPostgres, until } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { diagnose } from '../../../src/entries/doctor.ts'
import { fromPg } from '../../../src/index.ts'
import { type DoctorFixture, doctorFixture } from '../../support/doctor-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await startPostgres({ durable: true, settings: { wal_level: 'logical', max_prepared_transactions: '4' } })
})
afterAll(() => server.stop())

/** A foreign session, which a fix may end. */
async function session(url: string): Promise<{ client: pg.Client; pid: string }> {
  const client = new pg.Client({ connectionString: url, application_name: 'report' })
  client.on('error', () => undefined)
  await client.connect()
  onTestFinished(() => client.end().catch(() => undefined))
  const { rows } = await client.query<{ pid: number }>('select pg_backend_pid() pid')
  return { client, pid: String(rows[0]?.pid) }
}

/** A pool of a new role without rights. */
async function poolOf(fixture: DoctorFixture, role: string): Promise<pg.Pool> {
  await fixture.owner(`create role ${role} login`)
  const url = new URL(fixture.url)
  url.username = role
  const pool = new pg.Pool({ connectionString: url.href, max: 3 })
  onTestFinished(() => pool.end())
  return pool
}

const insert = `insert into outbox.events (topic, key) values ('orders', 'k')`
const anyAge = { limits: { transactionMs: 0 } }
const well = [{ severity: 'ok' }]

describe('the doctor reports as holding back vacuum', () => {
  it('a transaction by its process, age and kind, until it ends', async () => {
    await using fixture = await doctorFixture(server)
    const { client, pid } = await session(fixture.url)
    await client.query('begin isolation level repeatable read')
    await client.query('select 1')
    expect(await fixture.look('horizon')).toMatchObject(well)
    const found = await fixture.look('horizon', anyAge)
    expect(found).toMatchObject([
      {
        severity: 'warning',
        evidence: { kind: 'session', holder: pid, who: 'postgres report', writes: false },
      },
    ])
    expect(found[0]?.evidence.openMs).toBeGreaterThan(0)
    await fixture.applyFix(found[0])
    await until(async () => expect(await fixture.look('horizon', anyAge)).toMatchObject(well), { timeoutMs: 10_000 })
  })

  it("no transaction of Citus's daemon by its age, for which a session with that name stands in", async () => {
    await using fixture = await doctorFixture(server)
    const { client } = await session(fixture.url)
    await client.query(`set application_name = 'Citus Maintenance Daemon'`)
    await client.query('begin isolation level repeatable read; select pg_sleep(0.002)')
    expect(await fixture.look('horizon', { limits: { transactionMs: 1 } })).toMatchObject(well)
  })

  it('a short transaction when many others began since', async () => {
    await using fixture = await doctorFixture(server)
    const { client, pid } = await session(fixture.url)
    await client.query('begin isolation level repeatable read')
    await client.query('select 1')
    await fixture.owner('do $$ begin for i in 1..50 loop perform pg_current_xact_id(); commit; end loop; end $$')
    const [found] = await fixture.look('horizon', { limits: { transactions: 50 } })
    expect(found).toMatchObject({ severity: 'warning', evidence: { holder: pid } })
    expect(found?.evidence.transactions).toBeGreaterThanOrEqual(50)
  })

  it('a writer that is idle in its transaction', async () => {
    await using fixture = await doctorFixture(server)
    const { client, pid } = await session(fixture.url)
    await client.query('begin')
    await client.query(insert)
    const found = await fixture.look('idle-transactions', anyAge)
    expect(found).toMatchObject([
      { severity: 'warning', evidence: { holder: pid, state: 'idle in transaction', writes: true } },
    ])
    await fixture.applyFix(found[0])
    await until(async () => expect(await fixture.look('idle-transactions', anyAge)).toMatchObject(well), {
      timeoutMs: 10_000,
    })
  })

  it('a forgotten prepared transaction', async () => {
    await using fixture = await doctorFixture(server)
    const { client } = await session(fixture.url)
    await client.query('begin')
    await client.query(insert)
    await client.query(`prepare transaction 'it''s mine'`)
    const found = await fixture.look('prepared-transactions', anyAge)
    expect(found).toMatchObject([{ severity: 'warning', evidence: { kind: 'prepared', holder: `it's mine` } }])
    await fixture.applyFix(found[0])
    expect(await fixture.look('prepared-transactions', anyAge)).toMatchObject(well)
  })

  it('that it may have missed some, when its role sees no other sessions', async () => {
    await using fixture = await doctorFixture(server)
    const { client } = await session(fixture.url)
    await client.query('begin')
    const watching = { client: fromPg(await poolOf(fixture, 'watcher')) }
    const found = await fixture.look('horizon', watching)
    expect(found).toMatchObject([{ severity: 'info', evidence: { role: 'watcher' } }])
    expect(found[0]?.evidence.hidden).toBeGreaterThan(0)
    await fixture.applyFix(found[0])
    expect(await fixture.look('horizon', watching)).toMatchObject(well)
  })
})

it('a replication slot without a reader is a warning with the WAL that it keeps, until it is dropped', async () => {
  await using fixture = await doctorFixture(server)
  expect(await fixture.look('replication-slots')).toMatchObject(well)
  await fixture.owner(
    `select pg_create_logical_replication_slot('forgotten', 'pgoutput')`,
    // Of a transaction, because only a commit has everything written before it.
    `select pg_logical_emit_message(true, 'x', repeat('x', 64 * 1024 * 1024))`,
  )
  const found = await fixture.look('replication-slots')
  expect(found).toMatchObject([{ severity: 'warning', evidence: { slot: 'forgotten', active: false } }])
  const mebibytes = Number(found[0]?.evidence.retainedBytes) / 1024 ** 2
  expect(mebibytes).toBeGreaterThan(63)
  expect(mebibytes).toBeLessThan(80)
  await fixture.applyFix(found[0])
  expect(await fixture.look('replication-slots')).toMatchObject(well)
})

describe('the rights of a role', () => {
  it.each([
    ['writer', ['SELECT, INSERT on events', 'SELECT on settings']],
    ['relay', ['SELECT, UPDATE, DELETE on events']],
    ['consumer', ['SELECT, INSERT, UPDATE, DELETE on processed_events']],
    ['operator', ['SELECT, INSERT on audit']],
  ] as const)('are insufficient for a %s, until they are granted', async (use, lacks) => {
    await using fixture = await doctorFixture(server)
    const role = `Some-${use}`
    await fixture.owner(`create role "${role}"`)
    const roles = [{ role, use }]
    const found = await fixture.look('rights', { roles })
    expect(found).toMatchObject([{ severity: 'error', evidence: { role, use } }])
    expect(found[0]?.evidence.lacks).toEqual(expect.arrayContaining(['USAGE on the schema', ...lacks]))
    await fixture.applyFix(found[0])
    expect(await fixture.look('rights', { roles })).toMatchObject(well)
  })

  it('cannot be checked for a role that does not exist', async () => {
    await using fixture = await doctorFixture(server)
    const roles = [{ role: 'nobody', use: 'relay' as const }]
    expect(await fixture.look('rights', { roles })).toMatchObject([{ severity: 'error', evidence: { role: 'nobody' } }])
  })

  it('may be missing entirely: the doctor lists what it cannot see, and does not fail', async () => {
    await using fixture = await doctorFixture(server)
    const { severity, findings } = await diagnose({ client: fromPg(await poolOf(fixture, 'stranger')) })
    expect(severity).toBe('info')
    for (const id of ['schema', 'hot-statements', 'failed-events', 'rights'])
      expect(findings.filter((finding) => finding.id === id)).toMatchObject([{ severity: 'info' }])
    expect(findings.filter(({ id }) => id === 'schema-drift')).toMatchObject(well)
  })
})

it('a wrong clock is reported with its offset and direction', async () => {
  await using fixture = await doctorFixture(server)
  expect(await fixture.look('clock')).toMatchObject(well)
  const [ahead] = await fixture.look('clock', { now: () => Date.now() + 60_000 })
  expect(ahead).toMatchObject({ severity: 'warning', evidence: { direction: 'ahead' } })
  expect(Number(ahead?.evidence.skewMs)).toBeGreaterThan(50_000)
  const [behind] = await fixture.look('clock', { now: () => Date.now() - 60_000 })
  expect(behind).toMatchObject({ severity: 'warning', evidence: { direction: 'behind' } })
})

it('a statement that times out skips its own check only', async () => {
  await using fixture = await doctorFixture(server)
  const { client } = await session(fixture.url)
  await client.query('begin')
  await client.query('lock table outbox.events in access exclusive mode')
  const { findings } = await diagnose({ client: fromPg(fixture.pool), statementTimeoutMs: 500 })
  const of = (id: string): unknown => findings.filter((finding) => finding.id === id)
  expect(of('failed-events')).toMatchObject([{ severity: 'warning', evidence: { sqlState: '57014' } }])
  expect(of('relay-versions')).toMatchObject(well)
})

it('an unreachable database is one error', async () => {
  const pool = new pg.Pool({ connectionString: 'postgres://127.0.0.1:1/x' })
  onTestFinished(() => pool.end())
  await expect(diagnose({ client: fromPg(pool) })).rejects.toMatchObject({ code: 'DATABASE_UNREACHABLE' })
})

describe('publishers', () => {
  it('report faults of their brokers, and are closed', async () => {
    await using fixture = await doctorFixture(server)
    const closed: string[] = []
    const publisher = testPublisher(() => ({ acknowledged: 0 }), {
      check: async () => ({ ok: false, findings: [{ severity: 'error', what: 'no disk', fix: 'Buy one' }] }),
      close: async () => void closed.push('closed'),
    })
    const healthy = testPublisher(() => ({ acknowledged: 0 }), { name: 'healthy' })
    const hung = testPublisher(() => ({ acknowledged: 0 }), {
      name: 'hung',
      connect: () => new Promise(() => undefined),
    })
    expect(
      await fixture.look('publisher', { publishers: [publisher, healthy, hung], statementTimeoutMs: 2000 }),
    ).toMatchObject([
      { severity: 'error', what: 'test: no disk.', fix: { kind: 'advice', lines: ['Buy one'] } },
      { severity: 'ok', evidence: { publisher: 'healthy' } },
      { severity: 'error', evidence: { publisher: 'hung', cause: 'it did not answer within 2000 ms' } },
    ])
    expect(closed).toEqual(['closed'])
  })
})

describe.skipIf(!available('pgbouncer'))('a pooler in transaction mode', () => {
  it('is detected, and a direct server is not mistaken for one', async () => {
    await using fixture = await doctorFixture(server)
    expect(await fixture.look('pooler')).toMatchObject(well)
    const bouncer = await startPgBouncer({ port: server.port })
    onTestFinished(() => bouncer.stop())
    const pool = new pg.Pool({ connectionString: bouncer.url(new URL(fixture.url).pathname.slice(1)), max: 3 })
    onTestFinished(() => pool.end())
    const client = fromPg(pool)
    expect(await fixture.look('pooler', { client })).toMatchObject([{ severity: 'info' }])
    expect(await fixture.look('schema-drift', { client })).toMatchObject(well)
  })
})
