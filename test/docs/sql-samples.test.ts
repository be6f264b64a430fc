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

const placedOrderSql = `drop table orders; create table orders as select 7 id, 'placed' status`

test('every SQL sample has a test', () => {
  const tests = readFileSync(fileURLToPath(import.meta.url), 'utf8')
  expect(readdirSync(folder).filter((name) => !tests.includes(`'${name}'`))).toEqual([])
})

test('the column for the idempotency key can be added to a table with orders, and refuses a key that is taken', async () => {
  const pool = await database()
  await pool.query(`insert into orders values ('a', 'paid'), ('b', 'paid')`)
  await run(pool, 'request-key.sql')
  const sameKey = pool.query('update orders set request_key = (select gen_random_uuid())')
  await expect(sameKey).rejects.toMatchObject({ code: '23505' })
})

test('the SQL function writes an event in the transaction of the caller', async () => {
  const pool = await database()
  await pool.query(placedOrderSql)
  await run(pool, 'enqueue.sql')
  expect(await events(pool)).toEqual([expect.stringMatching(/^orders 7 order\.paid \{"id": 7, "paidAt": ".+"\}$/)])
})

test('the query for alerts finds a pending event, and later its dead letter', async () => {
  const pool = await database()
  await pool.query(placedOrderSql)
  await run(pool, 'enqueue.sql')
  expect(await run(pool, 'alert.sql')).toEqual([{ dead_letters: '0', longest_wait: expect.anything() as unknown }])
  await pool.query("update outbox.events set status = 'held', failed_at = now()")
  expect(await run(pool, 'alert.sql')).toEqual([{ dead_letters: '1', longest_wait: null }])
})

test('the trigger writes an event for each new status of a row', async () => {
  const pool = await database()
  await run(pool, 'trigger.sql')
  await pool.query("insert into orders values ('order-7', 'placed')")
  await pool.query("update orders set status = 'paid'")
  expect(await events(pool)).toEqual([
    'orders order-7 order.placed {"id": "order-7", "status": "placed"}',
    'orders order-7 order.paid {"id": "order-7", "status": "paid"}',
  ])
})

test.each([
  ['uuid', '0197d3a0-0000-7000-8000-000000000001'],
  ['bigint', '7'],
  ['varchar(20)', 'order-7'],
])('the trigger takes an id of type %s as the key, and an enum as the type', async (type, id) => {
  const pool = await database()
  await pool.query(
    `drop table orders; create type state as enum ('placed'); create table orders (id ${type}, status state)`,
  )
  await run(pool, 'trigger.sql')
  await pool.query("insert into orders values ($1, 'placed')", [id])
  expect((await pool.query('select key, type from outbox.events')).rows).toEqual([{ key: id, type: 'order.placed' }])
})

const withBackslashes = String.raw`{"path":"C:\\new",  "said":"\"é\""}`

test('a plain INSERT stores text byte for byte, with its backslashes', async () => {
  const pool = await database()
  await pool.query(readFileSync(folder + 'exact-bytes.sql', 'utf8'), [withBackslashes])
  expect((await pool.query('select payload from outbox.events')).rows).toEqual([
    { payload: Buffer.from(withBackslashes) },
  ])
})

test('the SQL function takes jsonb_build_object, and not json_build_object', async () => {
  const pool = await database()
  const enqueue = (build: string) => pool.query(`select outbox.enqueue('orders', 'order-7', ${build}('total', 10))`)
  await expect(enqueue('json_build_object')).rejects.toMatchObject({ code: '42883' })
  await enqueue('jsonb_build_object')
  expect(await events(pool)).toEqual(['orders order-7  {"total": 10}'])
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

/** Forwards one row of an old table that has its id as text, a number as its key, and a payload of this type. */
async function forward(type: string, payload: unknown): Promise<unknown[]> {
  const pool = await database()
  await pool.query(`drop table old_outbox;
create table old_outbox (id varchar(36), aggregatetype varchar(255), aggregateid bigint, type varchar(255), payload ${type})`)
  await run(pool, 'forward-old-table.sql')
  await pool.query("insert into old_outbox values (gen_random_uuid(), 'orders', 7, 'placed', $1)", [payload])
  return (await pool.query<object>('select key, payload from outbox.events')).rows
}

test.each([
  ['bytea', Buffer.from([0, 1, 92, 255])],
  ['json', withBackslashes],
  ['text', withBackslashes],
  ['varchar(4096)', withBackslashes],
  ['bytea', null],
])('a payload of type %s in the old table keeps its bytes', async (type, payload) => {
  expect(await forward(type, payload)).toEqual([{ key: '7', payload: payload === null ? null : Buffer.from(payload) }])
})

test('a large object in the old table is refused, and not stored as its number', async () => {
  await expect(forward('oid', 16_400)).rejects.toThrow('Cannot forward a payload of type oid')
})

test('the page about the schema matches the migrations', async () => {
  const pool = await database()
  const page = readFileSync(`${root}docs/reference/sql-schema.md`, 'utf8')
  expect(page, 'npm run generate:reference').toBe(await schemaPage(pool, 'outbox'))
})
