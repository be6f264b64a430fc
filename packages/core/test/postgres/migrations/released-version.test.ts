import { randomUUID } from 'node:crypto'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { history } from '../../../src/postgres/migrations/history.ts'
import { migrationSql } from '../../../src/postgres/migrations/migrate.ts'
import { namesOf } from '../../../src/postgres/schema/names.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

/** The schema of commit f8c6282: released steps never change, so it is the first part of the current one. */
const releasedSchema = migrationSql(namesOf('outbox')).replace(/-- 0005-[\s\S]*/, '')

/** Rows as that version writes them. Each key begins with an event in the state that its payload names. */
const releasedRows = `
insert into outbox.events (topic, key, payload, status, attempts, available_at, published_at, failed_at, last_error) values
  ('orders', 'a', 'published', 'published', 0, null, now(), null, null),
  ('orders', 'b', 'failed', 'failed', 10, null, null, now(), 'refused'),
  ('orders', 'c', 'held', 'held', 10, null, null, now(), 'refused'),
  ('orders', 'd', 'retrying', 'pending', 1, now(), null, null, 'refused'),
  ('orders', 'e', 'paused', 'pending', 0, null, null, null, null);
insert into outbox.events (topic, key, payload) select topic, key, 'pending' from outbox.events order by id;
insert into outbox.events (topic, key, payload, status, available_at) values ('orders', 'f', 'scheduled', 'scheduled', now());
insert into outbox.failures (event, at, requeues, attempt, relay, outcome, error)
  select id, now(), 0, attempts, 'released', 'rejected', last_error from outbox.events where attempts > 0;
insert into outbox.holds (lane, lane_topic, lane_key, reason, held_by)
  select lane, topic, key, 'maintenance', 'jane' from outbox.events where payload = 'paused';
insert into outbox.audit (action, actor, verb, filter, affected) values (gen_random_uuid(), 'jane', 'hold', '{"key": "e"}', 1);
insert into outbox.processed_events (consumer, event_id) select 'billing', event_id from outbox.events where status = 'published';
insert into outbox.relays (id, relay_group, host, pid, version, expires_at) values ('released', 'default', 'host', 1, '0.0.0', now());
insert into outbox.group_topics (relay_group) values ('default');
insert into outbox.slots (relay_group, slot, owner, epoch) select 'default', slot, 'released', 1 from generate_series(0, 255) slot;`

/** The INSERT of that version for one event, and the SQL function. */
const releasedWrites = [
  `insert into outbox.events (event_id, topic, key, type, payload, content_type, headers)
   values (gen_random_uuid(), 'orders', 'insert', null, 'live', 'application/json', '{}') returning id, event_id`,
  `select outbox.enqueue('orders', 'function', '"live"')`,
]

test('an upgrade changes no row and stops no released writer, and a new relay publishes every event in order', async () => {
  const url = await freshDatabase(releasedSchema + releasedRows)
  const pool = new pg.Pool({ connectionString: url })
  // One session each, which keeps the plan of its prepared statement.
  const writers = releasedWrites.map((text) => {
    const session = new pg.Pool({ connectionString: url, max: 1 })
    return { write: () => session.query({ name: 'write', text }), end: () => session.end() }
  })
  onTestFinished(async () => {
    await Promise.all([pool, ...writers].map((each) => each.end()))
  })
  const before = await readRows(pool)
  expect(before.filter(({ rows }) => rows.length === 0)).toEqual([])

  await Promise.all(writers.map(({ write }) => write()))
  let upgrading = true
  const upgrade = async (): Promise<void> => {
    const { applied } = await createOutbox({ client: fromPg(pool) }).migrate()
    expect(applied).toEqual(history.slice(4).map(({ name }) => name))
    expect(await changedRows(pool, before)).toEqual([])
  }
  await Promise.all([
    upgrade().finally(() => (upgrading = false)),
    ...writers.map(async ({ write }) => {
      while (upgrading) await write()
    }),
  ])

  await using fixture = await outboxFixture(undefined, { url })
  await using relay = fixture.relay()
  await relay.start()
  await Promise.all(writers.map(({ write }) => write()))
  await fixture.operator.resume({ topic: 'orders', key: 'e' })
  await fixture.operator.requeue({ status: 'held' })
  const { rows: keys } = await pool.query<{ key: string; ids: string[] }>(
    `select key, array_agg(id::text order by id) ids from outbox.events where payload not in ('published', 'failed') group by key`,
  )
  await fixture.deliveries(keys.flatMap(({ ids }) => ids).length)
  for (const { key, ids } of keys)
    expect(fixture.events.filter((event) => event.key === key).map(({ id }) => id)).toEqual(ids)
})

test('an upgrade keeps the retention of released relays, needs no new grant and does not wait for events', async () => {
  const [relay, operator] = [`Relay ${randomUUID()}`, `operator ${randomUUID()}`]
  const pool = new pg.Pool({ connectionString: await freshDatabase(releasedSchema) })
  await pool.query(`
create role "${relay}"; grant select, insert, delete on outbox.group_topics to "${relay}";
create role "${operator}"; grant select (relay_group, topic) on outbox.group_topics to "${operator}";
insert into outbox.group_topics values ('a', 'orders'), ('b', null), ('c', 'mails');
insert into outbox.relays (id, relay_group, host, pid, version, expires_at, state)
select name, name, 'host', 1, '0.0.0', now(), state::jsonb
from (values ('a', '{"retainPublishedMs": null}'), ('b', '{"retainPublishedMs": 604800000}'), ('c', '{}')) given(name, state);`)
  const other = await pool.connect()
  onTestFinished(async () => {
    other.release()
    await pool.query(`drop owned by "${relay}", "${operator}"; drop role "${relay}", "${operator}"`)
    await pool.end()
  })
  await other.query('begin; lock outbox.events')
  const step = /-- 0006-[\s\S]*?values \('0006-retentions'\)/.exec(migrationSql(namesOf('outbox')))?.[0] ?? ''
  await pool.query(`set lock_timeout = '1s'; ${step}`).finally(() => other.query('rollback'))

  expect((await pool.query('select topic, retain_ms from outbox.retentions order by relay_group')).rows).toEqual([
    { topic: 'orders', retain_ms: Infinity },
    { topic: '', retain_ms: null },
  ])
  const rights = `select from unnest('{select,insert,update,delete}'::text[]) each where has_table_privilege($1, 'outbox.retentions', each)`
  expect((await pool.query(rights, [relay])).rowCount).toBe(3)
  expect((await pool.query(rights, [operator])).rowCount).toBe(1)
})

interface TableRows {
  readonly table: string
  /** JSON text, because JavaScript would round the number of a lane. */
  readonly rows: readonly string[]
}

async function readRows(pool: pg.Pool): Promise<TableRows[]> {
  const { rows: tables } = await pool.query<{ table: string }>(
    `select format('outbox.%I', tablename) "table" from pg_tables where schemaname = 'outbox'`,
  )
  return Promise.all(
    tables.map(async ({ table }) => {
      const { rows } = await pool.query<{ row: string }>(`select to_jsonb(t)::text "row" from ${table} t`)
      return { table, rows: rows.map(({ row }) => row) }
    }),
  )
}

/** Rows that were deleted or have another value. New columns and new rows do not count. */
async function changedRows(pool: pg.Pool, before: readonly TableRows[]): Promise<string[]> {
  const changed = await Promise.all(
    before.map(async ({ table, rows }) => {
      const text = `select old::text "row" from unnest($1::jsonb[]) old where not exists (select from ${table} t where to_jsonb(t) @> old)`
      return (await pool.query<{ row: string }>(text, [rows])).rows.map(({ row }) => `${table}: ${row}`)
    }),
  )
  return changed.flat()
}
