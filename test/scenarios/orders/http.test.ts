import { randomUUID } from 'node:crypto'
import pg from 'pg'
import { beforeAll, describe, expect, test } from 'vitest'
import { createTables } from '../../../examples/orders/src/database.ts'
import { openOutbox } from '../../../examples/orders/src/events.ts'
import { createApi } from '../../../examples/orders/src/http.ts'
import { freshOutbox } from '../../../packages/core/test/support/fresh-outbox.ts'
import { order } from './orders-fixture.ts'

describe('the Orders API', () => {
  let pool: pg.Pool
  let api: ReturnType<typeof createApi>

  beforeAll(async () => {
    pool = new pg.Pool({ connectionString: await freshOutbox(), max: 4 })
    const outbox = openOutbox(pool)
    await createTables('orders', pool)
    api = createApi({ pool, outbox })
    return async () => {
      await outbox.close()
      await pool.end()
    }
  })

  async function post(path: string, body: string, headers: Record<string, string> = {}) {
    const answer = await api.request(path, { method: 'POST', body, headers })
    return { status: answer.status, body: (await answer.json()) as Record<string, unknown> }
  }

  async function written(): Promise<unknown> {
    const { rows } = await pool.query<Record<string, unknown>>(
      'select (select count(*)::int from orders) orders, (select count(*)::int from outbox.events) events',
    )
    return rows[0]
  }

  test('writes the order and its event, in one transaction', async () => {
    const { status, body } = await post('/orders', JSON.stringify(order))
    expect([status, body]).toEqual([201, { id: expect.any(String) as string, status: 'PAID', totalCents: 2500 }])
    const { rows } = await pool.query(
      `select o.status, e.topic, e.key, e.type, o.xmin = e.xmin together from orders o join outbox.events e on e.key = o.id::text
where o.id = $1`,
      [body.id],
    )
    expect(rows).toEqual([{ status: 'PAID', topic: 'orders', key: body.id, type: 'order.placed', together: true }])
  })

  test.each([
    ['invalid JSON', '{', [{ path: '', message: 'must be JSON' }]],
    ['nothing', '', [{ path: '', message: 'must be JSON' }]],
    ['no customer', JSON.stringify({ lines: order.lines }), [{ path: '/customer' }]],
    ['no lines', JSON.stringify({ ...order, lines: [] }), [{ path: '/lines' }]],
    [
      'more cents than the table holds',
      JSON.stringify({ ...order, lines: [{ sku: 'gold', quantity: 10_000, unitCents: 1_000_000 }] }),
      [{ path: '/lines' }],
    ],
    ['an unknown field', JSON.stringify({ ...order, discount: 1 }), [{ path: '' }]],
    [
      'several mistakes',
      JSON.stringify({ customer: 'nobody', lines: [{ sku: '', quantity: 0.5, unitCents: -1 }] }),
      [{ path: '/customer' }, { path: '/lines/0/sku' }, { path: '/lines/0/quantity' }, { path: '/lines/0/unitCents' }],
    ],
  ])('answers 400 to %s, names each problem and writes nothing', async (_, body, problems) => {
    const before = await written()
    const answer = await post('/orders', body)
    expect(answer.status).toBe(400)
    expect(answer.body.problems).toEqual(
      problems.map((problem) => expect.objectContaining(problem) as Record<string, unknown>),
    )
    expect(await written()).toEqual(before)
  })

  test('answers 400 to an Idempotency-Key that is not a UUID', async () => {
    const answer = await post('/orders', JSON.stringify(order), { 'idempotency-key': '42' })
    expect([answer.status, answer.body.problems]).toEqual([
      400,
      [{ path: 'Idempotency-Key', message: 'must be a UUID' }],
    ])
  })

  test('answers 413 to an order that is too large', async () => {
    const before = await written()
    expect((await post('/orders', 'x'.repeat(5 * 1024 * 1024))).status).toBe(413)
    expect(await written()).toEqual(before)
  })

  test('creates no second order for the same Idempotency-Key, and none for a key with another order', async () => {
    const headers = { 'idempotency-key': randomUUID() }
    expect((await post('/orders', JSON.stringify(order), headers)).status).toBe(201)
    const after = await written()
    expect((await post('/orders', JSON.stringify(order), headers)).status).toBe(200)
    const other = { ...order, customer: 'other@example.com' }
    expect((await post('/orders', JSON.stringify(other), headers)).status).toBe(409)
    expect(await written()).toEqual(after)
  })

  test('cancels once, and reports an unknown order', async () => {
    const { body } = await post('/orders', JSON.stringify(order))
    const cancel = `/orders/${String(body.id)}/cancel`
    const answers = [await post(cancel, ''), await post(cancel, '')]
    expect(answers.map(({ status }) => status)).toEqual([200, 200])
    const { rows } = await pool.query('select type from outbox.events where key = $1 order by id', [body.id])
    expect(rows).toEqual([{ type: 'order.placed' }, { type: 'order.cancelled' }])
    expect((await post(`/orders/${randomUUID()}/cancel`, '')).status).toBe(404)
    expect((await post('/orders/42/cancel', '')).status).toBe(404)
  })
})
