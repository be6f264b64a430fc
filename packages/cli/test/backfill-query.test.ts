import { fromPg } from '@inorder/core'
import { backfillConsumer } from '@inorder/core/consumer'
import { expect, it } from 'vitest'
import { gate } from '../../core/test/support/gate.ts'
import { backfillEnds, reset, rowsOf } from './backfill-ends.ts'
import { rebuildEnds } from './rebuild-ends.ts'

const withColumn = (column: string): string[] => ['--query', `select *, ${column} from (${rowsOf('a9')}) o`, ...reset]
const ofTable = (table: string): string =>
  `select left(label, 1) as key, 'placed' as type, label as payload from ${table}`

it('a query with a column that no event has is refused', async () => {
  const { refusal } = await rebuildEnds()
  expect(await refusal(...withColumn(`'{}'::json as header`))).toContain('the column header, which no event has')
})

it('a query needs the column headers if the events have headers, and its handler gets them', async () => {
  const { refusal, rebuild, replica, start } = await rebuildEnds({ headers: `'{"tenant": "7"}'` })
  await replica.stop()
  const given: unknown[] = []
  const next = await start({ handlers: { placed: ({ headers }) => void given.push(headers) } })
  expect(await refusal('--query', rowsOf('a9'), ...reset)).toContain('the header tenant, but the query has no column')
  for (const headers of [`json_build_object('tenant', 7, 'unset', null)`, 'null']) {
    await rebuild(...withColumn(`${headers} as headers`))
    await next.drain()
  }
  expect(given).toEqual([{ tenant: '7' }, {}])
})

it('a query needs no column for the headers of a trace', async () => {
  const { rebuild } = await rebuildEnds({ headers: `'{"traceparent": "00", "tracestate": "a=b", "baggage": "c=d"}'` })
  expect(await rebuild('--query', rowsOf('a9'), ...reset)).toBe('a9')
})

it('a query without a row is refused, and a late consumer keeps waiting for its past', async () => {
  const { send, start, backfill, effects } = await backfillEnds(1000)
  await send('a1')
  const replica = await start()
  await replica.deliver('a1')
  const { code, stderr } = await backfill('--query', `${rowsOf('a8')} where false`)
  await send('a2')
  await replica.deliver('a2')
  expect([code, stderr, await effects()]).toEqual([2, expect.stringContaining('returns no row'), ''])
})

it('a query is refused if it reads a materialized view or a foreign table, also through a view or a function', async () => {
  const { refusal, shop } = await rebuildEnds()
  await shop.pool.query(`create materialized view report as select 'a8' label; create view listed as table report;
    create function reported() returns setof report language plpgsql as $$ begin return query table report; end $$;
    create extension file_fdw; create server files foreign data wrapper file_fdw;
    create foreign table remote (label text) server files options (filename 'PG_VERSION')`)
  for (const table of ['report', 'listed', 'reported()'])
    expect(await refusal('--query', ofTable(table), ...reset)).toContain('reads the materialized view report')
  expect(await refusal('--query', ofTable('remote'), ...reset)).toContain('reads the foreign table remote')
})

it.each([
  ['rewrites', 'alter table entries alter label type varchar(9)'],
  ['swaps', 'alter table entries rename to old; create table entries as table old'],
])('a backfill is refused if a migration %s a table of its query, which its snapshot sees empty', async (_, change) => {
  const { shop, billing, replica, effects, rebuild } = await rebuildEnds()
  await shop.pool.query(`create table entries as select 'a8' label`)
  const query = `${ofTable('entries')} union all ${rowsOf('b8')}`
  // An open writer stops the backfill between its check and the snapshot of its copy.
  const [writer, migration, checked] = [await shop.pool.connect(), await shop.pool.connect(), gate()]
  await writer.query('begin; lock outbox.events in row exclusive mode')
  const outcome = backfillConsumer(
    { client: fromPg(shop.pool) },
    { client: fromPg(billing.pool), schema: 'inbox_billing' },
    {
      actor: 'jane',
      topic: 'orders',
      query,
      reset: 'truncate effects',
      onProgress: ({ step }) => step === 'writers' && checked.open(),
    },
  ).then(() => 'copied', String)
  await checked.opened
  await migration.query(`begin; ${change}`)
  await writer.query('commit')
  const waiters = "select from pg_stat_activity where datname = current_database() and wait_event = 'relation'"
  await expect.poll(async () => (await shop.pool.query(waiters)).rowCount, { interval: 5 }).toBe(1)
  await migration.query('commit')
  for (const client of [writer, migration]) client.release()
  const reason = await outcome
  await replica.drain()
  expect([reason, await effects()]).toEqual([expect.stringContaining('The table entries was rewritten'), 'a1 b1'])
  expect(await rebuild('--query', query, ...reset)).toBe('a8 b8')
})

it('a query may end with comments behind its semicolon, and may have both in a text', async () => {
  const { rebuild } = await rebuildEnds()
  const query = `${rowsOf('a9')} where 'a; -- b' <> ''; /* All rows. */ -- ${'-'.repeat(60)}`
  expect(await rebuild('--query', query, ...reset)).toBe('a9')
})

it('the backfill that status prints asks for a query, because rows can be older than the outbox', async () => {
  const { send, start, cli, effects } = await backfillEnds(1000)
  await send('a1')
  const replica = await start()
  await replica.deliver('a1')
  const printed = async () => / (backfill --topic [^`]*)`/.exec((await cli('status')).stdout)?.[1] ?? ''
  await expect.poll(printed).toContain('--query YOUR_QUERY')
  const words = (await printed()).replace(/ --(consumer|url) \S+/g, '').split(' ')
  const { code, stderr } = await cli(...words, '--yes')
  await replica.drain()
  expect([code, stderr, await effects()]).toEqual([2, expect.stringContaining('The query failed'), ''])
  expect((await cli('backfill', '--topic', 'orders', '--dry-run')).stdout).toContain(
    'rows that are older than the outbox',
  )
})
