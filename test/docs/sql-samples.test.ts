import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { createOutbox, fromPg } from '@inorder/core'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { freshOutbox } from '../../packages/core/test/support/fresh-outbox.ts'
import { schemaPage } from '../../tools/reference-pages/schema-page.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const folder = `${root}docs/samples/sql/`

async function database(): Promise<pg.Pool> {
  const pool = new pg.Pool({ connectionString: await freshOutbox() })
  onTestFinished(() => pool.end())
  await pool.query(`create table orders (id text primary key, status text not null);
create table old_outbox (id uuid primary key, aggregatetype text, aggregateid text, type text, payload jsonb)`)
  return pool
}

async function run(pool: pg.Pool, name: string): Promise<unknown[]> {
  const results: pg.QueryResult | pg.QueryResult[] = await pool.query(readFileSync(`${folder}${name}`, 'utf8'))
  return Array.isArray(results) ? [] : (results.rows as unknown[])
}

async function events(pool: pg.Pool): Promise<unknown[]> {
  const { rows } = await pool.query<{ line: string }>(
    `select format('%s %s %s %s', topic, key, type, convert_from(payload, 'UTF8')) line from outbox.events order by id`,
  )
  return rows.map(({ line }) => line)
}

test('every SQL sample has a test', () => {
  const tests = readFileSync(fileURLToPath(import.meta.url), 'utf8')
  expect(readdirSync(folder).filter((name) => !tests.includes(`'${name}'`))).toEqual([])
})

test('the SQL function writes an event in the transaction of the caller', async () => {
  const pool = await database()
  await run(pool, 'enqueue.sql')
  expect(await events(pool)).toEqual(['orders order-7 order.paid {"total": 10}'])
})

test('the trigger writes an event for each change of a row', async () => {
  const pool = await database()
  await run(pool, 'trigger.sql')
  await pool.query("insert into orders values ('order-7', 'placed')")
  await pool.query("update orders set status = 'paid'")
  expect(await events(pool)).toEqual([
    'orders order-7 order.placed {"id": "order-7", "status": "placed"}',
    'orders order-7 order.paid {"id": "order-7", "status": "paid"}',
  ])
})

test('the locks of a key end with the transaction of the plain INSERT', async () => {
  const pool = await database()
  await createOutbox({ client: fromPg(pool), serializeWrites: true }).migrate()
  await run(pool, 'lock-keys.sql')
  expect(await events(pool)).toEqual(['orders order-7  {"total": 10}'])
  // Only those of this database: other tests on the server hold their own locks.
  const locks = await pool.query(
    "select 1 from pg_locks join pg_database d on d.oid = database where locktype = 'advisory' and datname = current_database()",
  )
  expect(locks.rows).toEqual([])
})

test('after a switch to a logical replica, ids continue where they were, even if all events were purged', async () => {
  const [old, next] = [await database(), await database()]
  await old.query(
    "insert into outbox.events (topic) select 'orders' from generate_series(1, 20); delete from outbox.events",
  )
  for (const { statement } of (await run(old, 'set-sequences.sql')) as { statement: string }[])
    await next.query(statement)
  const { rows } = await next.query(
    "select nextval('outbox.events_id_seq') event, nextval('outbox.audit_id_seq') audit",
  )
  expect(rows).toEqual([{ event: '21', audit: '1' }])
})

test('a row inserted into the old table becomes an event with its id, and the old table stays empty', async () => {
  const pool = await database()
  const insert = (id: number, type: string): Promise<unknown> =>
    pool.query('insert into old_outbox values ($1, $2, $3, $4, $5)', [
      `0197d3a0-0000-7000-8000-00000000000${id}`,
      'orders',
      'order-7',
      type,
      '{"a": 1}',
    ])
  await insert(1, 'placed')
  await run(pool, 'forward-old-table.sql')
  await insert(2, 'paid')
  expect((await pool.query('select type from old_outbox')).rows).toEqual([{ type: 'placed' }])
  expect(await events(pool)).toEqual(['orders order-7 paid {"a": 1}'])
  expect((await pool.query('select event_id from outbox.events')).rows).toEqual([
    { event_id: '0197d3a0-0000-7000-8000-000000000002' },
  ])
})

test('the queries for operators return what they describe', async () => {
  const pool = await database()
  await run(pool, 'enqueue.sql')
  expect(await run(pool, 'oldest.sql')).toMatchObject([{ topic: 'orders', count: '1' }])
  await pool.query("update outbox.events set status = 'failed', failed_at = now(), last_error = 'no'")
  expect(await run(pool, 'failed.sql')).toMatchObject([{ topic: 'orders', key: 'order-7', last_error: 'no' }])
  expect((await run(pool, 'holders.sql')).length).toBeGreaterThan(0)
  expect(await run(pool, 'slots.sql')).toEqual([])
})

test('the page about the schema matches the migrations', async () => {
  const pool = await database()
  const page = readFileSync(`${root}docs/reference/sql-schema.md`, 'utf8')
  expect(page, 'npm run generate -- reference').toBe(await schemaPage(pool, 'outbox'))
})
