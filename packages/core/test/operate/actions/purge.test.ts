import { describe, expect, it } from 'vitest'
import { purgeInboxStatement, readPurgedInbox } from '../../../src/consumer/processed-events.sql.ts'
import type { PurgeOptions } from '../../../src/index.ts'
import { outboxDatabase } from '../../support/outbox-database.ts'
import { failed, insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'

const old = { ...published, published_at: `now() - interval '8 days'` }

describe('purge', () => {
  it('deletes only rows past their retention', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 2500, old)
    await insertEvents(fixture.pool, 100, {
      ...published,
      published_at: `now() - interval '6 days 23 hours 59 minutes'`,
    })
    await insertEvents(fixture.pool, 10, { ...failed, failed_at: `now() - interval '30 days'` })
    await insertEvents(fixture.pool, 10, { created_at: `now() - interval '30 days'` })
    await fixture.pool.query(
      `insert into outbox.failures (event, at, requeues, attempt, relay, outcome, error) select id, now(), 0, 1, 'r', 'rejected', 'no' from outbox.events`,
    )
    const before = await fixture.contents()
    expect(await fixture.operator.purge({ dryRun: true })).toMatchObject({
      dryRun: true,
      deleted: 2500,
      finished: true,
    })
    expect(await fixture.contents()).toEqual(before)
    const report = await fixture.operator.purge()
    expect(report).toMatchObject({ dryRun: false, deleted: 2500, finished: true })
    expect(await fixture.states()).toEqual({ published: 100, failed: 10, pending: 10 })
    expect((await fixture.pool.query('select count(*)::int n from outbox.failures')).rows).toEqual([{ n: 120 }])
    const { rows } = await fixture.pool.query(
      'select verb, filter, sum(affected)::int affected, count(*)::int transactions from outbox.audit where action = $1 group by 1, 2',
      [report.action],
    )
    const retentions = [{ topic: null, retainPublishedMs: 604_800_000, source: 'default', group: null }]
    expect(report.retentions).toEqual(retentions)
    expect(rows).toEqual([
      { verb: 'purge', filter: { retainPublishedMs: 604_800_000, retentions }, affected: 2500, transactions: 3 },
    ])
  })

  const dayMs = 86_400_000
  it.each<[string, PurgeOptions, string[]]>([
    [
      'follows each group, and the default for other topics',
      {},
      ['orders 90 group', 'views 7 default', 'null 7 default'],
    ],
    [
      'with a retention replaces defaults, and keeps what a group asked for',
      { retainPublishedMs: dayMs },
      ['orders 90 group', 'views 1 given', 'null 1 given'],
    ],
    [
      'with a longer retention keeps more than a group asked for',
      { retainPublishedMs: 95 * dayMs },
      ['orders 95 given', 'views 95 given', 'null 95 given'],
    ],
    [
      'with force replaces every wish',
      { retainPublishedMs: dayMs, force: true },
      ['orders 1 given', 'views 1 given', 'null 1 given'],
    ],
    [
      'follows the options of a relay that has not run',
      { relay: { retainPublishedMs: 40 * dayMs } },
      ['orders 90 group', 'views 40 group', 'null 40 group'],
    ],
  ])('%s', async (_, options, expected) => {
    await using fixture = await outboxFixture()
    await fixture.relay({ group: 'orders', topics: ['orders'], retainPublishedMs: 90 * dayMs }).drain()
    await fixture.relay({ group: 'views', topics: ['views'] }).drain()
    for (const topic of ['orders', 'views', 'null'])
      await insertEvents(fixture.pool, 100, {
        ...published,
        topic: `'${topic}'`,
        published_at: `now() - (n - 0.5) * interval '24 h'`,
      })
    const preview = await fixture.operator.purge({ ...options, dryRun: true })
    const { retentions, deleted } = await fixture.operator.purge(options)
    expect(preview).toMatchObject({ retentions, deleted })
    const { rows } = await fixture.pool.query<{ topic: string }>('select topic from outbox.events')
    const used = retentions.map(({ topic, retainPublishedMs, source }) => {
      expect(rows.filter((row) => row.topic === String(topic))).toHaveLength(Number(retainPublishedMs) / dayMs)
      return `${String(topic)} ${Number(retainPublishedMs) / dayMs} ${source}`
    })
    expect(used).toEqual(expected)
  })

  it('finds expired events among more kept ones than a statement reads, also with the same time', async () => {
    await using fixture = await outboxFixture()
    await fixture.relay({ topics: ['orders'], retainPublishedMs: Infinity }).drain()
    const topic = `case when n % 1000 = 0 then 'mails' else 'orders' end`
    await insertEvents(fixture.pool, 11_000, { ...old, topic })
    await insertEvents(fixture.pool, 11_000, {
      ...old,
      topic,
      published_at: `now() - interval '9 days' + n * interval '1 s'`,
    })
    expect(await fixture.operator.purge({ dryRun: true })).toMatchObject({ deleted: 22, finished: true })
    expect(await fixture.operator.purge({ batchSize: 4 })).toMatchObject({ deleted: 22, finished: true })
  })

  it('runs twice at the same time without waiting for locks, next to writers and a relay', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 6000, old)
    await using relay = fixture.relay()
    await relay.start()
    const person = await fixture.pool.connect()
    await person.query('begin')
    await person.query('select 1 from outbox.events where id = 3 for update')
    const traffic = async (): Promise<void> => {
      for (let number = 0; number < 50; number++)
        await fixture.enqueue({ key: String(number), payload: String(number) })
    }
    const other = fixture.outbox.operator({ actor: 'joe' })
    const [first, second] = await Promise.all([
      fixture.operator.purge({ batchSize: 100 }),
      other.purge({ batchSize: 100 }),
      traffic(),
    ])
    expect(first.deleted + second.deleted).toBe(5999)
    await person.query('rollback')
    person.release()
    expect(await fixture.operator.purge()).toMatchObject({ deleted: 1 })
    await fixture.deliveries(50)
    await relay.drain()
    expect(await fixture.states()).toEqual({ published: 50 })
  })

  it('ends at its row limit, or when it is interrupted', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 300, old)
    expect(await fixture.operator.purge({ maxRows: 70, batchSize: 50 })).toMatchObject({ deleted: 70, finished: false })
    const interrupt = new AbortController()
    const report = await fixture.operator.purge({
      batchSize: 50,
      signal: interrupt.signal,
      onProgress: (deleted) => deleted === 100 && interrupt.abort(),
    })
    expect(report).toMatchObject({ deleted: 100, finished: false })
    expect(await fixture.operator.purge()).toMatchObject({ deleted: 130, finished: true })
  })

  it('refuses wrong options, all in one error', async () => {
    await using fixture = await outboxFixture()
    const wrong = { retainPublishedMs: Number.NaN, batchSize: 0, maxRows: '5', older: 1 }
    await expect(fixture.operator.purge(wrong as never)).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
      problems: [{ path: 'retainPublishedMs' }, { path: 'batchSize' }, { path: 'maxRows' }, { path: 'older' }],
    })
    for (const options of [{ force: true }, { relay: { retainPublishedMs: -1 } }])
      await expect(fixture.operator.purge(options)).rejects.toMatchObject({ code: 'OPTIONS_INVALID' })
  })
})

describe('the inbox purge', () => {
  it('handles one consumer at a time, oldest rows first, and runs once at a time', async () => {
    await using database = await outboxDatabase()
    const { pool, session, names } = database
    await pool.query(
      `insert into outbox.processed_events (consumer, event_id, processed_at)
       select consumer, gen_random_uuid(), now() - age * interval '1 day' from unnest(array['a', 'b']) consumer, generate_series(1, 20) age`,
    )
    const purge = purgeInboxStatement(names)({ consumer: 'a', retentionMs: 7.5 * 86_400_000, limit: 10 })
    const count = async (): Promise<number | null> => readPurgedInbox((await session.run(purge)).rows)
    const other = await database.connect()
    await other.query('begin')
    await other.query(purge.text, [...purge.values])
    expect(await count()).toBeNull()
    await other.query('rollback')
    other.release()
    expect(await count()).toBe(10)
    const left = `select consumer, count(*)::int n, max(extract(day from now() - processed_at))::int oldest from outbox.processed_events group by 1 order by 1`
    expect((await pool.query(left)).rows).toEqual([
      { consumer: 'a', n: 10, oldest: 10 },
      { consumer: 'b', n: 20, oldest: 20 },
    ])
    expect(await count()).toBe(3)
    expect(await count()).toBe(0)
  })
})
