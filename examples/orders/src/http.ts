import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { Hono } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { HTTPException } from 'hono/http-exception'
import type pg from 'pg'
import { z } from 'zod'
import { databaseIsAway, type Tx } from './database.ts'
import { largestBytes, newOrder, type NewOrder, type OrdersOutbox, totalOf } from './events.ts'

export interface ApiParts {
  readonly pool: pg.Pool
  readonly outbox: OrdersOutbox
}

interface Problem {
  readonly path: string
  readonly message: string
}

/**
 * The Orders API. It answers as soon as the transaction has committed, and never talks to the broker.
 *
 * An `Idempotency-Key` (a UUID) becomes the id of the order, so a client that got no answer asks again with the same key
 * and places no second order.
 */
export function createApi({ pool, outbox }: ApiParts): Hono {
  const api = new Hono()

  api.use(bodyLimit({ maxSize: largestBytes, onError: (c) => c.json({ error: 'The order is too large.' }, 413) }))

  api.post('/orders', async (c) => {
    const key = z.uuid().safeParse(c.req.header('idempotency-key') ?? randomUUID())
    const body: unknown = await c.req.json().catch(() => undefined)
    const order = newOrder.safeParse(body)
    const problems = [
      ...(key.success ? [] : [{ path: 'Idempotency-Key', message: 'must be a UUID' }]),
      ...(body === undefined ? [{ path: '', message: 'must be JSON' }] : order.success ? [] : problemsOf(order.error)),
    ]
    if (!key.success || !order.success) return c.json({ error: 'The order was not taken.', problems }, 400)
    const { status, isNew } = await place(key.data, order.data)
    if (status === undefined)
      return c.json({ error: `The Idempotency-Key ${key.data} was used for another order. Take a new one.` }, 409)
    return c.json({ id: key.data, status, totalCents: totalOf(order.data) }, isNew ? 201 : 200)
  })

  api.post('/orders/:id/cancel', async (c) => {
    const id = z.uuid().safeParse(c.req.param('id'))
    const found = id.success && (await cancel(id.data))
    return found ? c.json({ id: id.data, status: 'CANCELLED' }) : c.json({ error: 'There is no such order.' }, 404)
  })

  api.notFound((c) => c.json({ error: 'There is POST /orders and POST /orders/:id/cancel.' }, 404))

  api.onError((error, c) => {
    if (error instanceof HTTPException) return c.json({ error: error.message }, error.status)
    console.error(error)
    return c.json({ error: 'This is a fault of the API.' }, 500)
  })

  /** Commits the order and its event, or neither. An existing order with this id stays unchanged. */
  function place(id: string, order: NewOrder): Promise<{ isNew: boolean; status: string | undefined }> {
    return commit(async (tx) => {
      const values = [id, order.customer, totalOf(order), JSON.stringify(order.lines)]
      const { rowCount } = await tx.query(
        `insert into orders values ($1, $2, 'PAID', $3, $4) on conflict (id) do nothing`,
        values,
      )
      if (rowCount === 0) return { isNew: false, status: await statusOf(tx, id, order) }
      const payload = { orderId: id, totalCents: totalOf(order), ...order }
      await outbox.enqueue(tx, { type: 'order.placed', payload })
      return { isNew: true, status: 'PAID' }
    })
  }

  /** The lock on the row of the order is what keeps its events in the order of their commits. */
  function cancel(id: string): Promise<boolean> {
    return commit(async (tx) => {
      const lock = 'select status from orders where id = $1 for no key update'
      const { rows } = await tx.query<{ status: string }>(lock, [id])
      if (rows[0]?.status !== 'PAID') return rows.length > 0
      await tx.query(`update orders set status = 'CANCELLED' where id = $1`, [id])
      await outbox.enqueue(tx, { type: 'order.cancelled', payload: { orderId: id } })
      return true
    })
  }

  async function commit<T>(work: Parameters<typeof outbox.transaction<T>>[1]): Promise<T> {
    try {
      return await outbox.transaction(pool, work)
    } catch (cause) {
      if (!databaseIsAway(cause)) throw cause
      const message = 'The database does not answer. Try again with the same Idempotency-Key.'
      throw new HTTPException(503, { message, cause })
    }
  }

  return api
}

/** Undefined when the order of this id is another one. */
async function statusOf(tx: Tx, id: string, { customer, lines }: NewOrder): Promise<string | undefined> {
  const { rows } = await tx.query<NewOrder & { status: string }>(
    'select status, customer, lines from orders where id = $1',
    [id],
  )
  const [there] = rows
  const same = isDeepStrictEqual([there?.customer, there?.lines], [customer, lines])
  return same ? there?.status : undefined
}

function problemsOf({ issues }: z.ZodError): Problem[] {
  return issues.map(({ path, message }) => ({ path: path.map((step) => `/${String(step)}`).join(''), message }))
}
