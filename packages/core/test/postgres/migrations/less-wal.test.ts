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

  it('is behind, which the doctor reports as an error', async () => {
    const client = fromPg((await withoutStep(target)).pool)
    expect(await readMigrationStatus({ client, ...target })).toMatchObject({ state: 'behind', missing: [step] })
    const { findings } = await diagnose({ client, ...target })
    expect(findings.filter(({ id }) => id === 'schema')).toMatchObject([{ severity: 'error' }])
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

  it('gets the step if the table of events is partitioned', async () => {
    const { pool, migrate } = await withoutStep(target)
    await pool.query(`alter table ${events} rename to stored;
      create table ${events} (like ${target.schema}.stored) partition by list (topic)`)
    expect(await migrate()).toEqual({ applied: [step] })
  })

  it('makes migrate fail with the name of the owner, if the role does not own the table', async () => {
    const { pool, migrate } = await withoutStep(target)
    const role = `app_${randomUUID().slice(0, 8)}`
    await pool.query(`create role ${role}; grant all on schema ${target.schema} to ${role};
      grant all on all tables in schema ${target.schema} to ${role}`)
    await expect(migrate(`-c role=${role}`)).rejects.toThrow('belong to the role')
  })
})

it('an inbox gets the step while a handler has its transaction open', async () => {
  const { migrate, holdOpen } = await withoutStep(kinds[1])
  await holdOpen('lock table inbox_billing.events in row exclusive mode')
  expect(await migrate()).toEqual({ applied: [step] })
})
