import { type PostgresServer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { relayMany } from '../../../src/entries/many.ts'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { type DoctorFixture, doctorFixture } from '../../support/doctor-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const publisher = testPublisher((run) => Promise.resolve({ acknowledged: run.length }))

let server: PostgresServer
let other: DoctorFixture
beforeAll(async () => {
  // The setting lets a test create the catalog table of Citus.
  server = await startPostgres({ settings: { allow_system_table_mods: 'on' } })
  other = await doctorFixture(server)
})
afterAll(async () => {
  await other[Symbol.asyncDispose]()
  await server.stop()
})

/** An outbox whose database has the tables of another outbox as foreign tables, in the schema `far`. */
async function linkedFixture(): Promise<DoctorFixture> {
  const fixture = await doctorFixture(server)
  const { hostname, port, pathname, username } = new URL(other.url)
  await fixture.owner(
    'create extension postgres_fdw',
    `create server other foreign data wrapper postgres_fdw options (host '${hostname}', port '${port}', dbname '${pathname.slice(1)}')`,
    `create user mapping for current_user server other options (user '${username}')`,
    'create schema far',
    'import foreign schema outbox from server other into far',
  )
  return fixture
}

/** Citus has no package for the tests. This is its catalog table, with the column that its documentation names. */
const citusCatalog = 'create table pg_catalog.pg_dist_partition (logicalrelid regclass primary key)'
const managed = (table: string): string => `insert into pg_dist_partition values ('${table}')`
const moveAway = 'alter table outbox.events rename to near'
const foreignEvents = [moveAway, 'alter table far.events set schema outbox']

describe('relay and doctor', () => {
  it.each([
    { layout: 'a foreign table', sql: foreignEvents, what: '"outbox".events is a foreign table.' },
    {
      layout: 'a foreign table of slots',
      sql: ['drop table outbox.slots', 'alter table far.slots set schema outbox'],
      what: '"outbox".slots is a foreign table.',
    },
    {
      layout: 'a foreign partition of a partition',
      sql: [
        moveAway,
        'create table outbox.events (like outbox.near) partition by list (topic)',
        "create table far.orders partition of outbox.events for values in ('orders') partition by list (key)",
        "create foreign table far.part partition of far.orders default server other options (schema_name 'outbox', table_name 'events')",
      ],
      what: '"outbox".events reads far.part, which is a foreign table.',
    },
    {
      layout: 'a foreign table that inherits',
      sql: [
        "create foreign table far.heir () inherits (outbox.events) server other options (schema_name 'outbox', table_name 'events')",
      ],
      what: '"outbox".events reads far.heir, which is a foreign table.',
    },
    {
      layout: 'a view of a view of a foreign table',
      sql: [moveAway, 'create view far.shown as table far.events', 'create view outbox.events as table far.shown'],
      what: '"outbox".events reads far.events, which is a foreign table.',
    },
    {
      layout: 'a table that Citus lists',
      sql: [citusCatalog, managed('outbox.events')],
      what: '"outbox".events is a table that Citus manages.',
    },
    {
      layout: 'a view of a table that Citus lists',
      sql: [citusCatalog, moveAway, managed('outbox.near'), 'create view outbox.events as table outbox.near'],
      what: '"outbox".events reads outbox.near, which is a table that Citus manages.',
    },
  ])('refuse $layout by name', async ({ sql, what }) => {
    await using fixture = await linkedFixture()
    await fixture.owner(...sql)
    const named = expect.stringContaining(what) as string
    await expect(fixture.relay().start()).rejects.toMatchObject({ code: 'SCHEMA_REMOTE', message: named })
    expect(await fixture.look('remote-rows')).toMatchObject([{ severity: 'error', what: named }])
  })

  it('accept ordinary tables next to foreign tables and tables that Citus lists', async () => {
    await using fixture = await linkedFixture()
    await fixture.owner(
      citusCatalog,
      'create table outbox.orders (id text)',
      managed('outbox.orders'),
      'create foreign table outbox.invoices (id text) server other',
      'create view far.everything as select id from outbox.events union all select id from far.events',
    )
    await fixture.enqueue({ payload: 'placed' })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['placed'])
    expect(await fixture.look('remote-rows')).toMatchObject([{ severity: 'ok' }])
    expect((await fixture.look('durability')).at(-1)).toMatchObject({ evidence: { citus: 'needs coordinator' } })
  })

  const lacksFunction = `create function row_security_active(oid) returns boolean language plpgsql as $$ begin raise undefined_function; end $$`

  it.each([
    { product: 'YugabyteDB', version: 'PostgreSQL 15.2-YB-2.25.0.0-b0 on x86_64-pc-linux-gnu', sql: [] },
    { product: 'CockroachDB', version: 'CockroachDB CCL v24.3.0 (x86_64-pc-linux-gnu)', sql: [lacksFunction] },
    { product: 'Amazon Redshift', version: 'PostgreSQL 8.0.2 on i686, Redshift 1.0.12103', sql: [lacksFunction] },
  ])('refuse a server with the version text of $product', async ({ product, version, sql }) => {
    await using fixture = await doctorFixture(server)
    await fixture.owner(`create function version() returns text language sql as $$ select '${version}' $$`, ...sql)
    const pool = new pg.Pool({ connectionString: fixture.url, options: '-c search_path=public,pg_catalog' })
    onTestFinished(() => pool.end())
    const client = fromPg(pool)
    await using outbox = createOutbox({ client })
    const named = expect.stringContaining(`The server is ${product}, not PostgreSQL.`) as string
    await expect(outbox.relay({ publisher }).start()).rejects.toMatchObject({ code: 'SCHEMA_REMOTE', message: named })
    expect(await fixture.look('remote-rows', { client })).toMatchObject([{ severity: 'error', what: named }])
  })
})

describe('an outbox with a foreign table', () => {
  it('is refused by drain', async () => {
    await using fixture = await linkedFixture()
    await fixture.owner(...foreignEvents)
    await expect(fixture.relay().drain()).rejects.toMatchObject({ code: 'SCHEMA_REMOTE' })
  })

  it('is unavailable in relayMany', async () => {
    await using fixture = await linkedFixture()
    await fixture.owner(...foreignEvents)
    await using relays = relayMany({
      publisher,
      outboxes: [{ client: fromPg(fixture.pool) }],
      onOutbox: () => undefined,
    })
    await relays.start()
    await expect.poll(() => relays.health().unavailable).toMatchObject([{ cause: { code: 'SCHEMA_REMOTE' } }])
  })
})
