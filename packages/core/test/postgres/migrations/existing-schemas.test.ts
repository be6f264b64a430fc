import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { afterAll, describe, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { outboxSql } from '../../support/fresh-outbox.ts'
import { describeSchema, objectsOutside, runByHand } from './catalog.ts'

const steps = outboxSql.match(/(?<=^-- )\d{4}-[a-z-]+/gm) ?? []
const pools: pg.Pool[] = []
afterAll(() => Promise.all(pools.map((pool) => pool.end())))

function open(connectionString: string): pg.Pool {
  const pool = new pg.Pool({ connectionString })
  pools.push(pool)
  return pool
}

const migrate = (pool: pg.Pool, schema = 'outbox'): Promise<{ applied: readonly string[] }> =>
  createOutbox({ client: fromPg(pool), schema }).migrate()

describe('a migration', () => {
  it.each([
    ['events', 'create table outbox.events (id int)'],
    ['settings', 'create table outbox.settings (mine int)'],
    ['migrations', 'create table outbox.migrations (id int, name text)'],
    ['lane', 'create view outbox.lane as select 1'],
  ])('refuses a schema whose %s Inorder did not create, and changes nothing', async (name, create) => {
    const pool = open(await freshDatabase())
    await pool.query('create schema outbox')
    await pool.query(create)
    const before = await objectsOutside(pool, [])
    await expect(migrate(pool)).rejects.toMatchObject({
      code: 'SCHEMA_TAKEN',
      message: expect.stringMatching(new RegExp(`The schema "outbox".*${name}.*option schema`)) as string,
    })
    expect(await objectsOutside(pool, [])).toEqual(before)
    await pool.query('drop schema outbox cascade')
    expect(await migrate(pool)).toEqual({ applied: steps })
  })

  it.each([
    ['every table', steps, ''],
    ['every table except the migrations', steps.slice(0, 1), `and tablename <> 'migrations'`],
  ])('repairs the schema after a test suite has emptied %s', async (_, applied, but) => {
    const pool = open(await freshDatabase())
    await migrate(pool)
    const outbox = createOutbox({ client: fromPg(pool) })
    await outbox.operator({ actor: 'jane' }).setOrdering('total')
    const whole = await describeSchema(pool, 'outbox')
    const { rows } = await pool.query<{ names: string }>(
      `select string_agg(format('outbox.%I', tablename), ', ') names from pg_tables where schemaname = 'outbox' ${but}`,
    )
    await pool.query(`truncate ${rows[0]?.names ?? ''} restart identity cascade`)
    await pool.query(`insert into outbox.events (topic) values ('orders')`)
    expect(await migrate(pool)).toEqual({ applied })
    expect(await describeSchema(pool, 'outbox')).toEqual(whole)
    expect((await pool.query('select id from outbox.events')).rows).toEqual([{ id: '1' }])
    expect(await migrate(pool)).toEqual({ applied: [] })
  })

  it('works in a schema that an administrator created, with a role that may create nothing', async () => {
    const url = new URL(await freshDatabase())
    const pool = open(url.href)
    const [owner, service] = [`owner_of_${url.pathname.slice(1)}`, `service_of_${url.pathname.slice(1)}`]
    await pool.query(`create role ${owner} login`)
    await pool.query(`create role ${service} login`)
    for (const schema of ['outbox', 'by_hand']) await pool.query(`create schema ${schema} authorization ${owner}`)
    url.username = owner
    const owned = open(url.href)
    await runByHand(owned, createOutbox({ client: fromPg(owned), schema: 'by_hand' }).migrationSql())
    expect(await migrate(owned, 'by_hand')).toEqual({ applied: [] })
    expect(await migrate(owned)).toEqual({ applied: steps })
    await owned.query(`grant usage on schema outbox to ${service}`)
    await owned.query(`grant select on outbox.migrations, outbox.settings to ${service}`)
    url.username = service
    expect(await migrate(open(url.href))).toEqual({ applied: [] })
  })
})
