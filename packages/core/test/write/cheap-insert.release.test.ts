import { available, freshDatabase, startPgBouncer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createOutbox, fromPg } from '../../src/index.ts'
import { freshOutbox, outboxSql } from '../support/fresh-outbox.ts'

function poolOf(url: string, max = 1): pg.Pool {
  const pool = new pg.Pool({ connectionString: url, max }).on('error', () => undefined)
  onTestFinished(() => pool.end())
  return pool
}

/** Enqueues one event, or a list, in each of several transactions. With `busy`, another statement is in flight, so it needs the guard. */
async function write(
  pool: pg.Pool,
  times: number,
  { schema = 'outbox', busy = false, events = 1 } = {},
): Promise<void> {
  await using outbox = createOutbox({ client: fromPg(pool), schema })
  for (let number = 0; number < times; number++)
    await outbox.transaction(pool, async (tx) => {
      const other = busy ? tx.query('select 1') : undefined
      const list = Array.from({ length: events }, () => ({ topic: 'orders', key: 'k', payload: number }))
      const ids = (await outbox.enqueue(tx, list)).map(({ id }) => id)
      expect(ids).toEqual(list.map((): unknown => expect.stringMatching(/^\d+$/)))
      await other
    })
}

async function preparedInserts(pool: pg.Pool): Promise<number[]> {
  const { rows } = await pool.query<{ runs: number }>(
    `select (generic_plans + custom_plans)::int runs from pg_prepared_statements where name like 'inorder_insert%'`,
  )
  return rows.map(({ runs }) => runs)
}

describe('the insert of events', () => {
  it.each([
    { events: 1, busy: false },
    { events: 1, busy: true },
    { events: 2, busy: false },
    { events: 2, busy: true },
  ])('is prepared on a direct connection from its second use on ($events events, guarded: $busy)', async (row) => {
    const pool = poolOf(await freshOutbox())
    await write(pool, 5, row)
    expect(await preparedInserts(pool)).toEqual([4])
  })

  it.each(['discard all', 'deallocate all'])('still works after the application ran %s', async (reset) => {
    const pool = poolOf(await freshOutbox())
    await write(pool, 3)
    await pool.query(reset)
    await write(pool, 3)
    expect((await pool.query('select from outbox.events')).rowCount).toBe(6)
  })

  it('is prepared for few outboxes on one connection', async () => {
    const schemas = Array.from({ length: 25 }, (_, number) => `tenant_${number}`)
    const table =
      'id serial, event_id uuid, topic text, key text, type text, payload bytea, content_type text, headers jsonb'
    const pool = poolOf(
      await freshDatabase(schemas.map((each) => `create schema ${each} create table events (${table});`).join('')),
    )
    for (const schema of schemas) await write(pool, 2, { schema })
    expect((await preparedInserts(pool)).length).toBeLessThanOrEqual(20)
  })

  it.skipIf(!available('pgbouncer'))('is not prepared behind PgBouncer in transaction mode', async () => {
    const url = new URL(await freshOutbox())
    await using pooler = await startPgBouncer({ port: Number(url.port), settings: { default_pool_size: '1' } })
    const pool = new pg.Pool({ connectionString: pooler.url(url.pathname.slice(1)), max: 4 })
    await Promise.all([1, 1, 2, 2].map((events) => write(pool, 5, { events })))
    expect((await pool.query('select from pg_prepared_statements')).rowCount).toBe(0)
    expect((await pool.query('select from outbox.events')).rowCount).toBe(30)
    await pool.end()
  })
})

describe('the one check of the events', () => {
  const [before = '', step = ''] = outboxSql.split(/(?=-- 0007-|-- 0011-)/)

  const values: Readonly<Record<string, readonly string[]>> = {
    topic: [`''`, `repeat('x', 255)`, `repeat('é', 128)`],
    key: ['null', `''`, `repeat('x', 1024)`, `repeat('x', 1025)`],
    ordering: [`'total'`, `'none'`, `'fifo'`],
    type: [`repeat('x', 255)`, `repeat('x', 256)`],
    payload: [`''`, `convert_to(repeat('x', 67108865), 'UTF8')`],
    content_type: [`''`, `repeat('x', 256)`],
    headers: [`'{"a": "b"}'`, `'{"a": 1}'`, `'{"a": null}'`, `'{"a": {}}'`, `'[]'`, `'null'`],
    created_at: [`'infinity'`, `'-infinity'`],
    '(status, attempts, available_at)': ['scheduled', 'pending', 'held', 'published', 'failed', 'sent'].flatMap(
      (status) => ['0, null', '1, null', '0, now()', '1, now()'].map((rest) => `('${status}', ${rest})`),
    ),
  }

  it('accepts and refuses the same rows as the separate checks, with the same names', async () => {
    const changes = Object.entries(values).flatMap(([column, each]) => each.map((value) => `${column} = ${value}`))
    async function verdicts(schema: string): Promise<Record<string, string>> {
      const client = await poolOf(
        await freshDatabase(`${schema} insert into outbox.events (topic) values ('orders')`),
      ).connect()
      const found: Record<string, string> = {}
      for (const change of changes)
        found[change] = await client
          .query(`begin; update outbox.events set ${change}`)
          .then(
            () => 'accepted',
            (error: unknown) =>
              `${String((error as pg.DatabaseError).code)} ${String((error as pg.DatabaseError).constraint)}`,
          )
          .finally(() => client.query('rollback'))
      client.release()
      return found
    }
    const separate = await verdicts(before)
    expect(new Set(Object.values(separate)).size).toBe(11)
    expect(await verdicts(outboxSql)).toEqual(separate)
  })

  it('tells an SQL writer what is wrong, also where no role may execute new functions', async () => {
    const url = await freshDatabase(
      `${before} alter default privileges revoke execute on functions from public; ${step}`,
    )
    const insert = `set role pg_write_all_data; insert into outbox.events (topic, key) values ('orders', repeat('x', 2000))`
    await expect(poolOf(url).query(insert)).rejects.toThrow('key must have at most 1024 bytes, got 2000')
  })

  it('is added while a slow autovacuum works on the table', async () => {
    await using server = await startPostgres({ settings: { autovacuum: 'on', autovacuum_naptime: '1' } })
    const pool = poolOf(await server.createDatabase(), 2)
    // An ANALYZE of the inserts could start first. It would be as slow, and keep the vacuum waiting.
    await pool.query(`${before} alter table outbox.events set (autovacuum_analyze_threshold = 1000000);
      insert into outbox.events (topic) select 'orders' from generate_series(1, 25000)`)
    await pool.query(
      'alter table outbox.events set (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1); delete from outbox.events',
    )
    const vacuums = `select from pg_stat_progress_vacuum where relid = 'outbox.events'::regclass`
    await expect.poll(async () => (await pool.query(vacuums)).rowCount, { timeout: 60_000 }).toBe(1)
    const { applied } = await createOutbox({ client: fromPg(pool) }).migrate({ waitMs: 3000 })
    expect(applied.slice(0, 2)).toEqual(['0007-one-check', '0008-less-wal'])
  })

  it('is added without reading or rewriting the table', async () => {
    const client = await poolOf(
      await freshDatabase(`${before} insert into outbox.events (topic) values ('orders')`),
    ).connect()
    const read = `select pg_relation_filenode(relid), seq_scan, idx_scan from pg_stat_xact_user_tables where relname = 'events'`
    await client.query('begin')
    const { rows } = await client.query(read)
    await client.query(step)
    expect((await client.query(read)).rows).toEqual(rows)
    await client.query('commit')
    client.release()
  })
})
