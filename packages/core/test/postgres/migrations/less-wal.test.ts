import { createHash, randomUUID } from 'node:crypto'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { diagnose } from '../../../src/entries/doctor.ts'
import { readMigrationStatus } from '../../../src/operate/doctor/diagnose.ts'
import { createMigrator, fromPg } from '../../../src/index.ts'
import { consumerFixture } from '../../support/consumer-fixture.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

const step = '0008-less-wal'
const kinds = [
  { kind: 'outbox', schema: 'outbox' },
  { kind: 'inbox', schema: 'inbox_billing' },
] as const

function poolOf(connectionString: string, options = ''): pg.Pool {
  const pool = new pg.Pool({ connectionString, options })
  onTestFinished(() => pool.end())
  return pool
}

/** Creates a schema that lacks only this step. */
async function withoutStep(target: (typeof kinds)[number]) {
  const sql = createMigrator({ client: fromPg(new pg.Pool()), ...target }).migrationSql()
  const sqlOfStep = sql.split(/^(?=-- (?:inbox-)?\d{4})/m).find((part) => part.startsWith(`-- ${step}`)) ?? ''
  const url = await freshDatabase(sql.replace(sqlOfStep, ''))
  const pool = poolOf(url)
  const migrate = (options = '') => createMigrator({ client: fromPg(poolOf(url, options)), ...target }).migrate()
  async function holdOpen(statement: string): Promise<pg.PoolClient> {
    const session = await poolOf(url).connect()
    onTestFinished(() => session.release(true))
    await session.query(`begin; ${statement}`)
    return session
  }
  return { pool, migrate, holdOpen, sqlOfStep }
}

it('ids from Node.js, from the SQL function and from a plain INSERT have the same form, and grow with time', async () => {
  await using fixture = await outboxFixture()
  const writers = [
    () => fixture.enqueue({ payload: 1 }),
    () => fixture.pool.query(`select outbox.enqueue('orders')`),
    () => fixture.pool.query(`insert into outbox.events (topic) values ('orders')`),
  ]
  const began = Date.now()
  for (let round = 0; round < 10; round++) for (const write of writers) await write()
  const { rows } = await fixture.pool.query<{ id: string }>('select event_id id from outbox.events e order by e.id')

  expect(rows.filter(({ id }) => /^.{14}7.{4}[89ab]/.test(id))).toHaveLength(30)
  const times = [began, ...rows.map(({ id }) => Number.parseInt(id.replace('-', '').slice(0, 12), 16)), Date.now()]
  expect(times).toEqual(times.toSorted((one, other) => one - other))
})

describe('a payload of 5 KB that PostgreSQL compresses to less than 2 kB is not copied', () => {
  const lines = Array.from({ length: 55 }, (_, index) => ({
    sku: createHash('sha1').update(String(index)).digest('hex').slice(0, 10),
    name: 'small black desk lamp',
    quantity: 1,
    warehouse: 'north-east',
  }))
  const payload = Buffer.from(JSON.stringify(lines))

  /** An update writes a new version of everything that stands in the row, and only a pointer for a value in the TOAST table. */
  async function expectOneCopyOutsideTheRow(pool: pg.Pool, table: string): Promise<void> {
    const toast = await pool.query<{ name: string }>(
      'select reltoastrelid::regclass::text name from pg_class where oid = $1::regclass',
      [table],
    )
    const { rows } = await pool.query<{ status: string; compressed: number; outside: number; isWhole: boolean }>(
      `select status, pg_column_size(payload) compressed, payload = $1 "isWhole",
         (select coalesce(sum(length(chunk_data)), 0)::int from ${toast.rows[0]?.name ?? ''}) outside from ${table}`,
      [payload],
    )
    expect(payload.length).toBeGreaterThan(4900)
    expect(rows[0]?.compressed).toBeLessThan(1700)
    expect(rows).toMatchObject([{ status: 'published', isWhole: true, outside: rows[0]?.compressed }])
  }

  it('by the acknowledgement of a relay', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload })
    await fixture.relay().drain()
    await expectOneCopyOutsideTheRow(fixture.pool, 'outbox.events')
  })

  it('when a consumer marks its event as handled', async () => {
    await using fixture = await consumerFixture()
    await fixture.pool.query(`insert into inbox_billing.events (topic, payload) values ('orders', $1)`, [payload])
    await fixture.replica({ handlers: { orders: () => undefined } }).drain()
    await expectOneCopyOutsideTheRow(fixture.pool, 'inbox_billing.events')
  })
})

describe.each(kinds)('an $kind without the step', (target) => {
  const events = `${target.schema}.events`

  it('is not behind, and gets no warning from the doctor', async () => {
    const client = fromPg((await withoutStep(target)).pool)
    const status = await readMigrationStatus({ client, ...target })
    expect(status).toMatchObject({ state: 'current', missing: [], optional: [step], refusals: [] })
    const { findings } = await diagnose({ client, ...target })
    // No process runs on this schema, and the server of the tests has no `fsync`.
    const unwell = findings.filter(
      ({ id, severity }) => /error|warning/.test(severity) && !/^(relays|durability)$/.test(id),
    )
    expect(findings.filter(({ id }) => id === 'schema')).toMatchObject([{ severity: 'ok' }])
    expect(unwell).toEqual([])
  })

  it('gets the step without a read or a rewrite of its events', async () => {
    const { pool, holdOpen, sqlOfStep } = await withoutStep(target)
    await pool.query(`insert into ${events} (topic) values ('orders')`)
    const session = await holdOpen('select')
    const read = `select pg_relation_filenode(relid), seq_scan, idx_scan from pg_stat_xact_user_tables where relname = 'events'`
    const { rows } = await session.query(read)
    await session.query(sqlOfStep)
    expect((await session.query(read)).rows).toEqual(rows)
  })

  const role = `app_${randomUUID().slice(0, 8)}_${target.kind}`
  it.each([
    [
      'the role may do everything but does not own the table',
      `create role ${role}; grant all on schema ${target.schema} to ${role}; grant all on all tables in schema ${target.schema} to ${role}`,
      `-c role=${role}`,
    ],
    ['the session is read-only', '', '-c default_transaction_read_only=on'],
    [
      'an event trigger refuses changes of the schema',
      `create function refuse() returns event_trigger language plpgsql as $$ begin raise 'The schema is frozen'; end $$;
       create event trigger frozen on ddl_command_start execute function refuse()`,
      '',
    ],
    [
      'the table of events is a view',
      `alter table ${events} rename to stored; create view ${events} as table ${target.schema}.stored`,
      '',
    ],
    [
      'the table of events is a foreign table',
      `alter table ${events} rename to stored; create foreign data wrapper far; create server far foreign data wrapper far;
       create foreign table ${events} (event_id uuid, lane bigint) server far`,
      '',
    ],
    [
      'the table of events is partitioned',
      `alter table ${events} rename to stored; create table ${events} (like ${target.schema}.stored) partition by list (topic)`,
      '',
    ],
  ])('lets a program start that migrates, if %s', async (_, prepare, options) => {
    const { pool, migrate } = await withoutStep(target)
    await pool.query(prepare)
    expect(await migrate(options)).toEqual({ applied: [] })
  })

  it("lets a program start that migrates, if a vacuum holds the table for longer than the role's statement_timeout", async () => {
    const { migrate, holdOpen } = await withoutStep(target)
    const vacuum = await holdOpen(`lock table ${events} in share update exclusive mode`)
    expect(await migrate('-c statement_timeout=2s')).toEqual({ applied: [] })
    await vacuum.query('commit')
    expect(await migrate()).toEqual({ applied: [step] })
  })
})

it('an outbox leaves out the step while a writer has a long transaction, and gets it later', async () => {
  const { migrate, holdOpen } = await withoutStep(kinds[0])
  const writer = await holdOpen(`select outbox.enqueue('orders')`)
  expect(await migrate()).toEqual({ applied: [] })
  await writer.query('commit')
  expect(await migrate()).toEqual({ applied: [step] })
})

it('a program leaves out the step, and does not wait without end behind other programs that try it', async () => {
  const { migrate, holdOpen } = await withoutStep(kinds[0])
  // A long line of programs that each wait for a vacuum holds this lock in the same way.
  const others = await holdOpen(`select pg_advisory_xact_lock(hashtextextended('inorder:outbox', 7))`)
  expect(await migrate()).toEqual({ applied: [] })
  await others.query('commit')
  expect(await migrate()).toEqual({ applied: [step] })
})

it('an inbox gets the step while a handler has its transaction open', async () => {
  const { migrate, holdOpen } = await withoutStep(kinds[1])
  await holdOpen('lock table inbox_billing.events in row exclusive mode')
  expect(await migrate()).toEqual({ applied: [step] })
})
