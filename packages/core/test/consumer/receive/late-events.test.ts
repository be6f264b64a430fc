import { expect, test } from 'vitest'
import { evidenceOfMessages, placeRows } from '../../../src/consumer/receive/late/place-late-events.ts'
import { type DeliveredEvent, fromPg } from '../../../src/index.ts'
import { namesOf } from '../../../src/postgres/schema/names.ts'
import { consumerFixture, effect, labelOf, message } from '../../support/consumer-fixture.ts'

/** The number in the label is the row id in the outbox, and the second at which the event was created. */
function sent(label: string, more: Partial<DeliveredEvent> = {}) {
  const id = label.slice(1)
  return message(label, { id, createdAt: new Date(Date.UTC(2026, 0, 1, 0, 0, Number(id))), ...more })
}
const replayed = (label: string, more: Partial<DeliveredEvent> = {}) => sent(label, { requeues: 1, ...more })

test.each([
  ['goes before a held event and the events behind it', [replayed('a1')], 'a1 a3 a5 a7', ['a1']],
  ['stays behind the earlier events of its key', [replayed('a6')], 'a3 a5 a6 a7', []],
  [
    'finds its place together with other late events',
    ['a1', 'a2', 'a4', 'a9'].map((label) => replayed(label)),
    'a1 a2 a3 a4 a5 a7 a9',
    ['a1', 'a2'],
  ],
  ['goes before a later event of its own batch', [sent('a9'), replayed('a8')], 'a3 a5 a7 a8 a9', []],
  ['moves nothing of another key', [replayed('b1')], 'a3 a5 a7 b1', ['b1']],
  [
    'moves nothing if it was not replayed, because its transaction may have committed later',
    [sent('a1')],
    'a3 a5 a7 a1',
    [],
  ],
  [
    'moves nothing if it was created later, as in a restored outbox',
    [replayed('a1', { createdAt: new Date() })],
    'a3 a5 a7 a1',
    [],
  ],
  ['moves nothing if its id is not a number', [replayed('a1', { id: 'one' })], 'a3 a5 a7 a1', []],
])('an event with a lower row id %s', async (_, late, order, effects) => {
  await using fixture = await consumerFixture()
  const replica = await fixture.started({
    maxAttempts: 1,
    handlers: {
      orders: (event, context) =>
        labelOf(event) === 'a3' ? Promise.reject(new Error('no such order')) : effect(event, context),
    },
  })
  await replica.store(['a3', 'a5', 'a7'].map((label) => sent(label)))
  await replica.drain()
  await replica.store(late)
  await replica.drain()

  expect(Object.keys(await fixture.rows()).join(' ')).toBe(order)
  expect(await fixture.effects()).toEqual(effects)
  const withFailure = await fixture.pool.query(
    'select status from inbox_billing.failures join inbox_billing.events on id = event',
  )
  expect(withFailure.rows).toEqual([{ status: 'held' }])
})

test.each([
  ['failed', { onExhausted: 'skip', handlers: { orders: () => Promise.reject(new Error('no such order')) } }],
  ['was skipped', { handlers: { orders: null } }],
] as const)(
  'a late event goes before a later event that %s, so that a requeue or replay of both keeps the order',
  async (_, options) => {
    await using fixture = await consumerFixture()
    const replica = await fixture.started({ maxAttempts: 1, ...options })
    await replica.store([sent('a2')])
    await replica.drain()
    await replica.store([replayed('a1')])
    expect(Object.keys(await fixture.rows())).toEqual(['a1', 'a2'])
  },
)

test.each([
  ['fails', ['a1', 'a2', 'a3', 'a4']],
  ['succeeds', ['a2', 'a1', 'a3', 'a4']],
])(
  'a late event waits for the running handler of its key, which then %s, and a new event stays last',
  async (end, effects) => {
    await using fixture = await consumerFixture()
    let finish: (() => void) | undefined
    const start = () =>
      fixture.started({
        backoffMinMs: 10,
        handlers: {
          async orders(event, context) {
            if (finish === undefined) {
              await new Promise<void>((resolve) => (finish = resolve))
              if (end === 'fails') throw new Error('no such order')
            }
            await effect(event, context)
          },
        },
      })
    const waitsFor = (kind: string) => async () =>
      (
        await fixture.pool.query(
          'select from pg_stat_activity where datname = current_database() and wait_event = $1',
          [kind],
        )
      ).rowCount
    const [one, other] = [await start(), await start()]
    await one.store([sent('a2')])
    await expect.poll(() => finish).toBeDefined()
    const late = one.store([sent('a3'), replayed('a1')])
    await expect.poll(waitsFor('transactionid')).toBe(1)
    const next = other.store([sent('a4')])
    await expect.poll(waitsFor('advisory')).toBe(1)
    finish?.()
    await Promise.all([late, next])
    await expect.poll(() => fixture.effects()).toEqual(effects)
  },
)

test('placing a late event does not read the earlier copies of a large repair, even in a table without statistics', async () => {
  await using fixture = await consumerFixture()
  await (await fixture.started()).stop()
  await fixture.pool.query(`alter table inbox_billing.events set (autovacuum_enabled = off);
    insert into inbox_billing.events (topic, key, payload, outbox_id, came_by)
    select 'orders', 'order-' || n % 10, lpad('', 200)::bytea, n, 'replay' from generate_series(1, 20000) n`)
  // Autovacuum counts the rows before it analyses the columns.
  await fixture.pool.query('vacuum inbox_billing.events')
  const connection = await fromPg(fixture.pool).connect()
  const numberOf = async (text: string) => Number((await connection.run({ text, values: [] })).rows[0]?.[0])
  const rowsRead = `select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relid = 'inbox_billing.events'::regclass`
  try {
    await connection.run({ text: 'begin', values: [] })
    const [newest, before] = [await numberOf('select max(id) from inbox_billing.events'), await numberOf(rowsRead)]
    await placeRows(connection, namesOf('inbox_billing'), [String(newest)], evidenceOfMessages)
    expect((await numberOf(rowsRead)) - before).toBeLessThan(20)
  } finally {
    await connection.run({ text: 'rollback', values: [] })
    await connection.close()
  }
})
