import { randomUUID } from 'node:crypto'
import { createRandom } from '@inorder/harness'
import type pg from 'pg'
import { describe, expect, it } from 'vitest'
import { failed, insertEvents, type OutboxFixture } from '../support/outbox-fixture.ts'
import { type TransactionFixture, transactionFixture } from '../support/transaction-fixture.ts'

/** Writes one event of the order 7, or of another key. */
type Writer = (tx: pg.PoolClient, payload: string, key?: string) => Promise<unknown>

const insert: Writer = (tx, payload, key = '7') =>
  tx.query(`insert into outbox.events (topic, key, payload) values ('orders', $1, $2)`, [key, Buffer.from(payload)])

async function shop(): Promise<TransactionFixture & { enqueue7: Writer }> {
  const fixture = await transactionFixture()
  return {
    ...fixture,
    enqueue7: (tx, payload, key = '7') =>
      fixture.outbox.enqueue(tx, { topic: 'orders', key, payload: Buffer.from(payload) }),
  }
}

async function stored({ pool }: OutboxFixture): Promise<string[]> {
  const { rows } = await pool.query<{ row: string }>(
    `select concat(id, ' ', convert_from(payload, 'UTF8')) "row" from outbox.events order by id`,
  )
  return rows.map(({ row }) => row)
}

async function published(fixture: OutboxFixture): Promise<string[]> {
  await fixture.relay().drain()
  return fixture.delivered
}

describe('if a transaction enqueues first and commits last', () => {
  it.each(['enqueue', 'the SQL function', 'a plain INSERT'])('its event from %s goes last', async (how) => {
    const fixture = await shop()
    const call: Writer = (tx, payload) => tx.query(`select outbox.enqueue('orders', '7', $1)`, [payload])
    const write = { enqueue: fixture.enqueue7, 'the SQL function': call }[how] ?? insert
    const [slow, quick] = [await fixture.begin(), await fixture.begin()]
    await write(slow, '2')
    await write(quick, '1')
    await quick.query('commit')
    await slow.query('commit')
    expect(await published(fixture)).toEqual(['1', '2'])
  })

  it('its events keep their order, and only the events of the overtaken key get new ids', async () => {
    const fixture = await shop()
    const slow = await fixture.begin()
    for (const [payload, key] of [['other key', '8'], ['first'], ['second']] as const) await insert(slow, payload, key)
    await fixture.enqueue({ key: '7', payload: 'quick' })
    await insert(slow, 'third')
    await slow.query('commit')
    expect(await stored(fixture)).toEqual(['1 other key', '4 quick', '6 first', '7 second', '8 third'])
  })

  it('the events of its savepoints move too, and those of a savepoint that rolled back stay away', async () => {
    const fixture = await shop()
    const slow = await fixture.begin('begin; savepoint undone')
    await fixture.enqueue7(slow, 'undone')
    await slow.query('rollback to undone; savepoint kept')
    await fixture.enqueue7(slow, 'in a savepoint')
    await slow.query('release kept')
    await fixture.enqueue7(slow, 'outside')
    await fixture.enqueue({ key: '7', payload: 'quick' })
    await slow.query('commit')
    expect(await published(fixture)).toEqual(['quick', 'in a savepoint', 'outside'])
  })

  it('its event goes last although its role may only write', async () => {
    const fixture = await shop()
    const role = `writer_${randomUUID().slice(0, 8)}`
    await fixture.pool.query(`create role ${role}; grant usage on schema outbox to ${role};
      grant insert, select (id, event_id) on outbox.events to ${role}; grant select on outbox.settings to ${role}`)
    const slow = await fixture.begin(`set role ${role}; begin`)
    await fixture.enqueue7(slow, 'slow')
    await fixture.enqueue({ key: '7', payload: 'quick' })
    await slow.query('commit')
    expect(await published(fixture)).toEqual(['quick', 'slow'])
  })

  it('its event goes last in the mode total, whatever its key is', async () => {
    const fixture = await shop()
    const slow = await fixture.begin()
    await fixture.outbox.enqueue(slow, { topic: 'stock', key: null, ordering: 'total', payload: Buffer.from('slow') })
    await fixture.enqueue({ ordering: 'total', payload: 'quick' })
    await slow.query('commit')
    expect(await published(fixture)).toEqual(['quick', 'slow'])
  })

  it('its scheduled event moves behind its pending event, but keeps its id if it is alone in its key', async () => {
    const fixture = await shop()
    const slow = await fixture.begin()
    await insert(slow, 'pending')
    for (const key of ['7', '8'])
      await fixture.outbox.enqueue(slow, {
        topic: 'orders',
        key,
        delayMs: 60_000,
        payload: Buffer.from(`later ${key}`),
      })
    await fixture.enqueue({ key: '7', payload: 'quick 7' }, { key: '8', payload: 'quick 8' })
    await slow.query('commit')
    expect(await stored(fixture)).toEqual(['3 later 8', '4 quick 7', '5 quick 8', '6 pending', '7 later 7'])
  })

  it('its event waits behind the other event while that is held, and follows its requeue', async () => {
    const fixture = await shop()
    const slow = await fixture.begin()
    await insert(slow, 'slow')
    await insertEvents(fixture.pool, 1, { ...failed, key: `'7'`, status: `'held'` })
    await slow.query('commit')
    expect(await published(fixture)).toEqual([])
    await fixture.operator.requeue({ topic: 'orders' })
    expect(await published(fixture)).toEqual(['1', 'slow'])
  })

  it('its event follows the other event in a replay, although that was published before the commit', async () => {
    const fixture = await shop()
    const slow = await fixture.begin()
    await insert(slow, 'slow')
    await fixture.enqueue({ key: '7', payload: 'quick' })
    await fixture.relay().drain()
    await slow.query('commit')
    await fixture.relay().drain()
    await fixture.operator.replay({ topic: 'orders' })
    expect(await published(fixture)).toEqual(['quick', 'slow', 'quick', 'slow'])
  })

  it('a repeated request that waits for its event id learns of the duplicate, with the new row id', async () => {
    const fixture = await shop()
    const event = { topic: 'orders', key: '7', eventId: randomUUID(), payload: Buffer.from('slow') }
    const [slow, again] = [await fixture.begin(), await fixture.begin()]
    await fixture.outbox.enqueue(slow, event)
    await fixture.enqueue({ key: '7', payload: 'quick' })
    const repeated = fixture.outbox.enqueue(again, event)
    const waiting = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
    await expect.poll(async () => (await fixture.pool.query(waiting)).rowCount).toBe(1)
    await slow.query('commit')
    expect(await repeated).toMatchObject({ id: '4', duplicate: true })
    await again.query('commit')
    expect(await stored(fixture)).toEqual(['2 quick', '4 slow'])
  })

  it('its event goes last although the sequence has another name', async () => {
    const fixture = await shop()
    await fixture.pool.query('alter sequence outbox.events_id_seq rename to "Numbers"')
    const slow = await fixture.begin()
    await insert(slow, 'slow')
    await fixture.enqueue({ key: '7', payload: 'quick' })
    await slow.query('commit')
    expect(await stored(fixture)).toEqual(['2 quick', '3 slow'])
  })

  it('its event with its own created_at stays behind the event that it has enqueued before', async () => {
    const fixture = await shop()
    const slow = await fixture.begin()
    await fixture.enqueue7(slow, 'first')
    await slow.query(
      `insert into outbox.events (topic, key, payload, created_at) values ('orders', '7', 'second', clock_timestamp())`,
    )
    await fixture.enqueue({ key: '7', payload: 'quick' })
    await slow.query('commit')
    expect(await published(fixture)).toEqual(['quick', 'first', 'second'])
  })

  it.each([
    ['the usual plan', ''],
    ['a plan that meets them in another order', 'set local enable_nestloop = off; set local enable_indexscan = off'],
  ])('the events of its large import keep their order with %s', async (_, settings) => {
    const fixture = await shop()
    await insertEvents(fixture.pool, 5000, { key: `'8'` })
    await fixture.pool.query('analyze outbox.events')
    const slow = await fixture.begin(`begin; ${settings}`)
    await slow.query(`insert into outbox.events (topic, key, payload) select 'orders', '7', n::text::bytea from generate_series(1, 300) n;
      update outbox.events set type = 'stored later' where id % 2 = 1`)
    await fixture.enqueue({ key: '7', payload: 'quick' })
    await slow.query('commit')
    const rows = (await stored(fixture)).slice(5000)
    expect(rows.map((row) => row.split(' ')[1])).toEqual([
      'quick',
      ...Array.from({ length: 300 }, (_, n) => `${n + 1}`),
    ])
    expect(rows.at(-1)).toBe(settings === '' ? '5601 300' : '5901 300')
  })

  it('a restored row that has its xid by chance keeps its id, before the events that move', async () => {
    const fixture = await shop()
    const slow = await fixture.begin()
    await insert(slow, 'other key', '8')
    const { rows } = await slow.query<{ xid: string }>('select pg_current_xact_id()::text xid')
    await insertEvents(fixture.pool, 1, {
      key: `'7'`,
      xid: `'${rows[0]?.xid ?? ''}'::xid8`,
      created_at: `'2020-01-01'`,
    })
    await insert(slow, 'slow')
    await fixture.enqueue({ key: '7', payload: 'quick' })
    await slow.query('commit')
    expect(await stored(fixture)).toEqual(['1 other key', '2 1', '4 quick', '5 slow'])
  })

  it('its commit needs no temporary file, however many events of other keys were written meanwhile', async () => {
    const fixture = await shop()
    const slow = await fixture.begin(`begin; set local work_mem = '64kB'; set local temp_file_limit = 0`)
    await insert(slow, 'slow')
    await insertEvents(fixture.pool, 10_000, { key: 'n::text' })
    await slow.query('commit')
    expect((await stored(fixture)).at(-1)).toBe('10002 slow')
  })
})

describe('the commit reads each new row only a few times', () => {
  const rows = 2000
  const bulk = (columns = '', values = '') =>
    `insert into outbox.events (topic, key${columns}) overriding system value select 'orders', n${values} from generate_series(1, ${rows}) n`

  it.each([
    ['with many events', bulk()],
    ['with many events that it has deleted again', `${bulk()}; delete from outbox.events`],
    ['with imported ids, while the sequence has no last value', bulk(', id', ', n')],
    ['with restored rows', bulk(', xid', `, '1'::xid8`)],
  ])('%s', async (_, sql) => {
    const fixture = await shop()
    const tx = await fixture.begin(`begin; ${sql}`)
    const reads = `select seq_scan::int scans, pg_stat_get_xact_tuples_returned('outbox.events_pkey'::regclass)::int entries
      from pg_stat_xact_user_tables where relid = 'outbox.events'::regclass`
    const read = async () => (await tx.query<{ scans: number; entries: number }>(reads)).rows[0]
    const before = await read()
    await tx.query('set constraints all immediate')
    const after = await read()
    expect(after?.scans).toBe(before?.scans)
    expect(Number(after?.entries) - Number(before?.entries)).toBeLessThanOrEqual(4 * rows)
  })
})

it('serializable writers of different keys do not conflict', async () => {
  const fixture = await shop()
  const begin = () => fixture.begin('begin isolation level serializable')
  const [first, second] = [await begin(), await begin()]
  for (const round of ['1', '2']) {
    await insert(first, `first ${round}`, '7')
    await insert(second, `second ${round}`, '8')
  }
  for (const statement of ['set constraints all immediate', 'commit'])
    for (const tx of [first, second]) await tx.query(statement)
  expect(await fixture.states()).toEqual({ pending: 4 })
})

it('a running relay publishes each key in the order of its updates, wherever the calls of enqueue stand', async () => {
  const fixture = await shop()
  const { outbox, pool } = fixture
  await pool.query(`create table orders as select n::text id, '{}'::text[] updates from generate_series(1, 3) n`)
  await fixture.relay().start()
  const random = createRandom(7)
  const requests = Array.from({ length: 120 }, (_, n) => ({
    n: String(n),
    key: String(1 + (n % 3)),
    isFirst: random.chance(0.7),
  }))
  async function work(): Promise<void> {
    for (let next = requests.pop(); next !== undefined; next = requests.pop()) {
      const { n, key, isFirst } = next
      await outbox.transaction(async (tx) => {
        const enqueue = () => outbox.enqueue(tx, { topic: 'orders', key, payload: Buffer.from(n) })
        if (isFirst) await enqueue()
        const text = 'update orders set updates = updates || $1::text where id = $2'
        await tx.query({ text, values: [n, key], rowMode: 'array', types: { getTypeParser: () => String } })
        if (!isFirst) await enqueue()
      })
    }
  }
  await Promise.all(Array.from({ length: 8 }, work))
  await fixture.deliveries(120)
  const { rows } = await pool.query<{ id: string; updates: string[] }>('select id, updates from orders')
  for (const { id, updates } of rows)
    expect(fixture.delivered.filter((_, index) => fixture.events[index]?.key === id)).toEqual(updates)
})

describe('an event that is already due keeps its place', () => {
  it.each([{ delayMs: 0 }, { availableAt: new Date(1000) }])('with %j', async (delay) => {
    const fixture = await shop()
    await fixture.polling()
    await fixture.enqueue({ payload: 'placed', ...delay }, { payload: 'paid' })
    expect(await fixture.deliveries(2)).toEqual(['placed', 'paid'])
    const { rows } = await fixture.pool.query('select distinct xid from outbox.events')
    expect(rows, 'A relay gives an event another xid when it makes the event due.').toHaveLength(1)
  })

  it.each([
    ['now()', 'pending'],
    [`'2020-01-01'`, 'pending'],
    [`now() + interval '1 minute'`, 'scheduled'],
  ])('so the SQL function stores an event for %s as %s', async (time, status) => {
    const fixture = await shop()
    await fixture.pool.query(`select outbox.enqueue('orders', '7', available_at => ${time})`)
    expect(await fixture.states()).toEqual({ [status]: 1 })
  })
})
