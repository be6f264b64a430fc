import { type PostgresServer, startPostgres, until } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type CheckFinding, type CheckId, diagnose } from '../../../src/entries/doctor.ts'
import { readMigrationStatus } from '../../../src/operate/doctor/diagnose.ts'
import { fromPg } from '../../../src/index.ts'
import { doctorFixture } from '../../support/doctor-fixture.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await startPostgres({ durable: true })
})
afterAll(() => server.stop())

interface Case {
  readonly id: CheckId
  readonly breaks: readonly string[]
  readonly severity: 'error' | 'warning'
  readonly evidence: object
}

const cases: Readonly<Record<string, Case>> = {
  'a missing table': {
    id: 'schema-drift',
    breaks: ['drop table outbox.failures'],
    severity: 'error',
    evidence: { table: 'failures' },
  },
  'an unlogged table': {
    id: 'schema-drift',
    breaks: ['alter table outbox.events set unlogged'],
    severity: 'error',
    evidence: { table: 'events', persistence: 'unlogged' },
  },
  'a missing index': {
    id: 'schema-drift',
    breaks: ['drop index outbox.lane'],
    severity: 'error',
    evidence: { index: 'lane', table: 'events' },
  },
  'a missing unique key': {
    id: 'schema-drift',
    breaks: ['alter table outbox.events drop constraint events_event_id_key'],
    severity: 'error',
    evidence: { index: 'events_event_id_key' },
  },
  'an invalid index': {
    id: 'schema-drift',
    breaks: [`update pg_index set indisvalid = false where indexrelid = 'outbox.waiting'::regclass`],
    severity: 'error',
    evidence: { index: 'waiting', valid: false },
  },
  'an index with another predicate': {
    id: 'schema-drift',
    breaks: ['drop index outbox.arrival', `create index arrival on outbox.events (xid, id) where status = 'pending'`],
    severity: 'error',
    evidence: { index: 'arrival', found: `(xid, id) where (status = 'pending'::text)` },
  },
  'an index for keys whose build has failed': {
    id: 'hot-statements',
    breaks: [
      `create index key_history on outbox.events (key, id) where status <> 'pending' and key is not null`,
      `update pg_index set indisvalid = false where indexrelid = 'outbox.key_history'::regclass`,
    ],
    severity: 'warning',
    evidence: { index: 'key_history', indexState: 'invalid' },
  },
  'an index for keys with another definition': {
    id: 'hot-statements',
    breaks: ['create index key_history on outbox.events (lane)'],
    severity: 'warning',
    evidence: { index: 'key_history', indexState: 'different' },
  },
  'a check that was never applied': {
    id: 'schema-drift',
    breaks: [
      'alter table outbox.events drop constraint id_above_zero, add constraint id_above_zero check (id > 0) not valid',
    ],
    severity: 'warning',
    evidence: { check: 'id_above_zero' },
  },
  'a changed function': {
    id: 'schema-drift',
    breaks: [
      `create or replace function outbox.lock_keys(topics text[], keys text[], orderings text[] default null) returns void language plpgsql as 'begin end'`,
    ],
    severity: 'error',
    evidence: { function: 'lock_keys', found: 1 },
  },
  'a missing function': {
    id: 'schema-drift',
    breaks: ['drop function outbox.enqueue'],
    severity: 'error',
    evidence: { function: 'enqueue', found: 0 },
  },
  'autovacuum that is off for a table': {
    id: 'vacuum',
    breaks: ['alter table outbox.events set (autovacuum_enabled = off)'],
    severity: 'warning',
    evidence: { table: 'events', option: 'autovacuum_enabled' },
  },
  'a table that vacuum may truncate': {
    id: 'vacuum',
    breaks: ['alter table outbox.events reset (vacuum_truncate)'],
    severity: 'warning',
    evidence: { table: 'events', option: 'vacuum_truncate' },
  },
  'a sequence that caches ten ids': {
    id: 'id-sequence',
    breaks: ['alter sequence outbox.events_id_seq cache 10'],
    severity: 'error',
    evidence: { sequence: 'outbox.events_id_seq', cache: 10 },
  },
  'an INSERT with another default ordering': {
    id: 'ordering',
    breaks: [`alter table outbox.events alter column ordering set default 'none'`],
    severity: 'error',
    evidence: { settings: 'key', column: 'none' },
  },
  'a planner without index scans': {
    id: 'hot-statements',
    breaks: [
      `do $$ begin execute format('alter database %I set enable_indexscan = off', current_database()); end $$`,
      `do $$ begin execute format('alter database %I set enable_bitmapscan = off', current_database()); end $$`,
    ],
    severity: 'error',
    evidence: {
      plannerSettings: ['enable_bitmapscan = off (database)', 'enable_indexscan = off (database)'],
      statements: expect.arrayContaining(['find', 'settle']) as string[],
    },
  },
}

describe('the doctor reports, with the fix:', () => {
  it.each(Object.entries(cases))('%s', async (_, { id, breaks, severity, evidence }) => {
    await using fixture = await doctorFixture(server)
    expect(await fixture.look(id)).toMatchObject([{ severity: 'ok' }])
    await fixture.owner(...breaks)
    const found = await fixture.look(id)
    expect(found).toMatchObject([{ severity, evidence }])
    await fixture.applyFix(found[0])
    expect(await fixture.look(id)).toMatchObject([{ severity: 'ok' }])
  })

  it('columns that are missing, have another type, or were added by others', async () => {
    await using fixture = await doctorFixture(server)
    await fixture.owner(
      'alter table outbox.events drop column last_error',
      'alter table outbox.relays alter column version drop not null',
      'alter table outbox.events add column tenant text',
    )
    expect(await fixture.look('schema-drift')).toMatchObject([
      { severity: 'error', evidence: { column: 'events.last_error', wanted: 'text' } },
      { severity: 'error', evidence: { column: 'relays.version', found: 'text', wanted: 'text!' } },
      { severity: 'info', evidence: { column: 'events.tenant' } },
    ])
  })

  it.each([
    ['events', "(topic, payload) select 'orders', '{}'", 'id', 150],
    ['processed_events', '(consumer, event_id) select n, gen_random_uuid()', 'consumer::int', 1900],
  ])('dead rows of %s, but only if autovacuum should have removed them', async (table, rows, number, tolerated) => {
    await using fixture = await doctorFixture(server)
    // The migration leaves dead rows of its own.
    await fixture.owner('select pg_stat_force_next_flush()', 'vacuum outbox.events')
    await fixture.owner(`insert into outbox.${table} ${rows} from generate_series(1, 10000) n`)
    async function afterDeleting(count: number): Promise<CheckFinding[]> {
      await fixture.owner(`delete from outbox.${table} where ${number} <= ${count}; select pg_stat_force_next_flush()`)
      return (await fixture.look('vacuum', { limits: { deadRows: 100 } })).filter(
        ({ evidence }) => 'deadRows' in evidence,
      )
    }
    expect(await afterDeleting(tolerated)).toEqual([])
    expect(await afterDeleting(5 * tolerated)).toMatchObject([{ severity: 'warning', evidence: { table } }])
  })

  it('dead rows that no vacuum removes', async () => {
    await using fixture = await doctorFixture(server)
    await fixture.owner(
      'alter table outbox.holds set (autovacuum_enabled = off)',
      `insert into outbox.holds (topic) select 't' || n from generate_series(1, 500) n`,
      'delete from outbox.holds',
    )
    const limits = { deadRows: 400 }
    const dead = async (): Promise<CheckFinding[]> =>
      (await fixture.look('vacuum', { limits })).filter(
        ({ evidence }) => evidence.table === 'holds' && 'deadRows' in evidence,
      )
    // The server counts them a moment later.
    const found = await until(
      async () => {
        const now = await dead()
        expect(now).toMatchObject([{ severity: 'warning', evidence: { deadRows: 500 } }])
        return now
      },
      { timeoutMs: 20_000 },
    )
    await fixture.applyFix(found[0])
    await until(async () => expect(await dead()).toEqual([]), { timeoutMs: 20_000 })
  })
})

describe('the version of the schema', () => {
  it('is missing, and no other check runs', async () => {
    await using fixture = await doctorFixture(server)
    const client = fromPg(fixture.pool)
    const { severity, findings } = await diagnose({ client, schema: 'elsewhere' })
    expect(severity).toBe('error')
    expect(findings.map(({ id }) => id)).toEqual(['schema', 'pooler'])
    expect(findings[0]).toMatchObject({
      severity: 'error',
      fix: { kind: 'command', lines: ['npx @inorder/cli migrate up --schema elsewhere'] },
    })
    expect(await readMigrationStatus({ client, schema: 'elsewhere' })).toMatchObject({ state: 'missing', applied: [] })
  })

  it('is behind: a migration fixes it', async () => {
    await using fixture = await doctorFixture(server)
    await fixture.owner(`delete from outbox.migrations where name = '0004-statistics'`)
    expect(await fixture.look('schema')).toMatchObject([
      { severity: 'error', evidence: { missing: ['0004-statistics'] } },
    ])
    expect(await readMigrationStatus({ client: fromPg(fixture.pool) })).toMatchObject({
      state: 'behind',
      missing: ['0004-statistics'],
    })
  })

  it('is ahead, which is not a fault', async () => {
    await using fixture = await doctorFixture(server)
    await fixture.owner(`insert into outbox.migrations (name) values ('0099-later')`)
    expect(await fixture.look('schema')).toMatchObject([{ severity: 'info', evidence: { unknown: ['0099-later'] } }])
    expect(await readMigrationStatus({ client: fromPg(fixture.pool) })).toMatchObject({ state: 'ahead' })
  })

  it('is current on a server with another hash function', async () => {
    await using fixture = await doctorFixture(server)
    await fixture.owner('update outbox.settings set hash_check = 1')
    expect(await fixture.look('schema')).toMatchObject([{ severity: 'error', evidence: { hashMatches: false } }])
  })
})

it('a schema with a name that needs quotes is healthy', async () => {
  await using fixture = await doctorFixture(server, `Out "box" $inorder$`)
  expect(await fixture.look('schema-drift')).toMatchObject([{ severity: 'ok' }])
  await fixture.owner(`drop index "Out ""box"" $inorder$".lane`)
  const found = await fixture.look('schema-drift')
  await fixture.applyFix(found[0])
  expect(await fixture.look('schema-drift')).toMatchObject([{ severity: 'ok' }])
})

it('the migrated schema matches the expected one on the oldest supported server too', async () => {
  const old = await startPostgres({ major: 14, durable: true })
  try {
    await using fixture = await doctorFixture(old)
    const { findings } = await diagnose({ client: fromPg(fixture.pool) })
    expect(findings.filter(({ severity }) => severity !== 'ok')).toMatchObject([{ id: 'relays', severity: 'warning' }])
  } finally {
    await old.stop()
  }
})

it('the doctor prints no repair for a schema that lacks a migration, because that repair relies on the migration', async () => {
  await using fixture = await doctorFixture(server)
  await fixture.owner(
    `delete from outbox.migrations where name = '0010-transaction-order'; drop trigger order_by_commit on outbox.events`,
  )
  expect(await fixture.look('schema-drift')).toEqual([])
})
