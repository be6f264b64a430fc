import { startPostgres } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { relayMany } from '../../../src/entries/many.ts'
import { fromPg, type SqlConnection } from '../../../src/index.ts'
import {
  type FixtureClient,
  type FixtureOptions,
  insertEvents,
  type OutboxFixture,
  outboxFixture,
} from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const rows = 30_000
const entriesSql = `select sum(pg_stat_get_xact_tuples_returned(indexrelid)) from pg_index where indrelid = 'outbox.events'::regclass`

/**
 * Counts the index entries that each poll and each sweep reads, except the look back that runs on another session. A search
 * of `relayMany` counts as a poll.
 * Inside a transaction the server does not reset that number.
 */
async function countingFixture(
  options: Pick<FixtureOptions, 'url'> = {},
): Promise<OutboxFixture & { readonly client: FixtureClient; readonly read: Record<'polls' | 'sweeps', number[]> }> {
  const read = { polls: [] as number[], sweeps: [] as number[] }
  const counting = (connection: SqlConnection): SqlConnection => ({
    ...connection,
    async run(statement) {
      const isLookBack = statement.values[0] === '1' && statement.values[1] === '0'
      if (isLookBack || !/find|sweep|due|work/.test(statement.name ?? '')) return connection.run(statement)
      const run = async (text: string) => Number((await connection.run({ text, values: [] })).rows[0]?.[0])
      await run('begin')
      const before = await run(entriesSql)
      // It makes the relay's role one that may not read the sequence.
      const answer = await connection.run({
        ...statement,
        text: statement.text.replaceAll('has_sequence_privilege', 'false and has_sequence_privilege'),
      })
      read[statement.name?.includes('sweep') ? 'sweeps' : 'polls'].push((await run(entriesSql)) - before)
      await run('commit')
      return answer
    },
  })
  const alter = (client: FixtureClient): FixtureClient => ({
    ...client,
    connect: async () => counting(await client.connect()),
  })
  const fixture = await outboxFixture(undefined, { ...options, alter })
  return Object.assign(fixture, { read, client: alter(fromPg(fixture.pool)) })
}

async function openTransaction({ url }: OutboxFixture, sql: string): Promise<pg.Client & AsyncDisposable> {
  const client = new pg.Client(url)
  await client.connect()
  await client.query(sql)
  return Object.assign(client, { [Symbol.asyncDispose]: () => client.end() })
}

const snapshot = 'begin isolation level repeatable read; select 1'
const publishAll = `update outbox.events set status = 'published', published_at = now(), available_at = null`
const delayed = { status: `'scheduled'`, available_at: `now() - interval '1 hour'` }
const foreign = `insert into outbox.events (topic) select 'other' from generate_series(1, ${rows})`

describe('an idle relay does not keep reading', () => {
  it.each([
    ['events', {}, 'sweeps', 3000],
    ['delayed events', delayed, 'polls', 100],
  ] as const)('the %s that were published since an old snapshot', async (_, columns, statements, most) => {
    await using fixture = await countingFixture()
    await using _dump = await openTransaction(fixture, snapshot)
    await insertEvents(fixture.pool, rows, { key: 'n::text', ...columns })
    await fixture.pool.query(publishAll)
    await fixture.polling({ sweepIntervalMs: 20, pollMaxMs: 20 })
    const entries = fixture.read[statements]
    entries.length = 0
    await fixture.when(() => entries.length >= 20)
    expect(Math.max(...entries)).toBeLessThan(most)
  })

  it.each([
    ['a running import', `begin; ${foreign}`],
    ['the events of another group', foreign.replace(String(rows), '9000')],
  ])('%s, although it may not read the sequence', async (_, sql) => {
    await using fixture = await countingFixture()
    await fixture.polling({ sweepIntervalMs: 10, pollMaxMs: 20, topics: ['orders'] })
    await using _writer = await openTransaction(fixture, sql)
    await fixture.polled()
    // Up to 1,000 rows are cheaper to pass than to skip, and the last jump may come just before the last rows.
    await expect.poll(() => fixture.read.polls.at(-1)).toBeLessThan(1100)
    await fixture.enqueue({ payload: 'next' })
    expect(await fixture.deliveries(1)).toEqual(['next'])
  })
})

it.each([
  ['keys', {}],
  ['due times', delayed],
])('no poll or sweep passes the old %s that a snapshot keeps, from the start of a relay on', async (_, columns) => {
  await using fixture = await countingFixture()
  await using _dump = await openTransaction(fixture, snapshot)
  await insertEvents(fixture.pool, rows, { key: 'n::text', ...columns })
  await fixture.pool.query(publishAll)
  await fixture.polling({ sweepIntervalMs: 20, pollMaxMs: 20 })
  await fixture.when(() => fixture.read.sweeps.length >= 3)
  expect(Math.max(...fixture.read.polls, ...fixture.read.sweeps)).toBeLessThan(3000)
})

it.each([
  ['a look back', 20],
  ['a drain', 3_600_000],
])('under an old snapshot, %s finds an event that was due long before its commit', async (finder, sweepIntervalMs) => {
  await using fixture = await outboxFixture()
  await using _dump = await openTransaction(fixture, snapshot)
  await insertEvents(fixture.pool, 1000, delayed)
  await fixture.pool.query(publishAll)
  const relay = await fixture.polling({ sweepIntervalMs })
  await insertEvents(fixture.pool, 1, delayed)
  await (finder === 'a drain' ? relay.drain() : fixture.deliveries(1))
  expect(fixture.delivered).toEqual(['1'])
})

it.each([
  ['events that were published', {}, publishAll],
  ['delayed events that were published', delayed, publishAll],
  ['events that were scheduled', { ...delayed, available_at: `now() + interval '1 hour'` }, 'select'],
])(
  'relayMany does not keep reading the %s during a long transaction, and finds the event of that transaction',
  async (_, columns, change) => {
    // When an older transaction commits in any database of the server, the next search has to begin at that transaction.
    // So this test needs a server on which no other test runs.
    await using server = await startPostgres({ settings: { autovacuum: 'off' } })
    await using fixture = await countingFixture({ url: await server.createDatabase() })
    await using long = await openTransaction(fixture, `begin; insert into outbox.events (topic) values ('late')`)
    await insertEvents(fixture.pool, 1000, { key: 'n::text', ...columns })
    await fixture.pool.query(change)
    const topics: string[] = []
    const publisher = testPublisher((run) => {
      topics.push(...run.map(({ topic }) => topic))
      return { acknowledged: run.length }
    })
    await using relays = relayMany({ outboxes: [{ client: fixture.client }], publisher, idleMs: 50, pollMaxMs: 20 })
    await relays.start()
    const { polls } = fixture.read
    await expect.poll(() => polls.length > 3 && Object.keys(relays.health().relays)).toEqual([])
    polls.length = 0
    await expect.poll(() => polls.length).toBeGreaterThan(3)
    expect(Math.max(...polls)).toBeLessThan(10)
    await long.query('commit')
    await expect.poll(() => topics).toEqual(['late'])
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual([])
    await insertEvents(fixture.pool, 1, { ...delayed, available_at: `now() + interval '100 ms'` })
    await expect.poll(() => topics).toEqual(['late', 'orders'])
  },
)
