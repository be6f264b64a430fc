import { describe, expect, it } from 'vitest'
import { diagnose } from '../../../src/entries/doctor.ts'
import { fromPg } from '../../../src/index.ts'
import { consumerSql } from '../../support/consumer-fixture.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

describe.each(['outbox', 'inbox_billing'])('beside a publication for all tables, the doctor of %s', (schema) => {
  it('passes over the tables that it does not know, and still checks the tables behind them', async () => {
    await using fixture = await outboxFixture()
    const { pool } = fixture
    const look = async () =>
      (await diagnose({ client: fromPg(pool), schema })).findings.filter(({ id }) => id === 'publications')
    await pool.query(consumerSql)
    await pool.query(`create table ${schema}.accounts (name text); create publication everything for all tables`)
    expect(await look()).toMatchObject([{ severity: 'ok' }])
    await pool.query(`alter table ${schema}.slots replica identity nothing`)
    expect(await look()).toMatchObject([{ severity: 'error', evidence: { table: 'slots' } }])
  })
})

it('every table of an outbox and an inbox has a replica identity, so a publication for all tables blocks no change', async () => {
  await using fixture = await outboxFixture()
  await fixture.pool.query(consumerSql)
  const { rows } = await fixture.pool.query(`select oid::regclass from pg_class c
    where relkind = 'r' and relnamespace in ('outbox'::regnamespace, 'inbox_billing'::regnamespace) and relreplident <> 'f'
      and not exists (select from pg_index where indrelid = c.oid and (indisprimary or indisreplident))`)
  expect(rows).toEqual([])
})
