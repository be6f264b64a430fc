import { createInbox, createOutbox, defineEvents, fromPg, type Receiver } from '@inorder/core'
import { createConsumer, type HandlersFor } from '@inorder/core/consumer'
import pg from 'pg'
import { z } from 'zod'

declare const receiver: Receiver, tx: pg.PoolClient, request: { uuid: string }
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })

const date = z.date().or(z.string()).pipe(z.coerce.date())
const events = defineEvents(
  {
    'order.placed': { schema: z.object({ id: z.int(), total: z.int() }), key: (order) => order.id },
    'order.paid': { schema: z.object({ id: z.int(), paidAt: date }), key: (order) => order.id },
    'order.overdue': { schema: z.object({ id: z.int() }), key: (order) => order.id },
  },
  { topic: 'orders' },
)

const client = fromPg(pool)
const outbox = createOutbox({ client, events })
await outbox.transaction(async (tx) => {
  const { rowCount } = await tx.query("update orders set status = 'paid' where id = 7 and status = 'placed'")
  // A repeated request changes no row, and must not announce a second payment.
  if (rowCount === 0) return
  await outbox.enqueue(tx, { type: 'order.paid', payload: { id: 7, paidAt: new Date() } })
})

const connection = await pool.connect()
try {
  await connection.query('begin')
  const { rowCount } = await connection.query("update orders set status = 'paid' where id = 7 and status = 'placed'")
  if (rowCount === 1) await outbox.enqueue(connection, { type: 'order.paid', payload: { id: 7, paidAt: new Date() } })
  await connection.query('commit')
  outbox.wake()
} catch (error) {
  await connection.query('rollback')
  throw error
} finally {
  connection.release()
}

export function placeOrder(requestKey: string, contents: { total: number; items: string[] }): Promise<number> {
  return outbox.transaction(async (tx) => {
    const json = JSON.stringify(contents)
    const inserted = await tx.query(
      `insert into orders (request_key, request_contents, total, status) values ($1, $2, $3, 'placed')
       on conflict (request_key) do nothing returning id`,
      [requestKey, json, contents.total],
    )
    const find = 'select id from orders where request_key = $1 and request_contents = $2'
    const [order] = (await tx.query<{ id: number }>(find, [requestKey, json])).rows
    if (!order) throw new Error(`The idempotency key ${requestKey} belongs to another order`)
    // The first request has already written the lines and the event.
    if (inserted.rows.length === 0) return order.id

    for (const item of contents.items)
      await tx.query('insert into lines (order_id, item) values ($1, $2)', [order.id, item])
    await outbox.enqueue(tx, { type: 'order.placed', payload: { id: order.id, total: contents.total } })
    return order.id
  })
}

const requests = createInbox({ client })
await outbox.transaction((tx) =>
  requests.processOnce(tx, { consumer: 'requests', eventId: request.uuid }, async () => {
    await tx.query("update orders set status = 'paid' where id = 7")
    await outbox.enqueue(tx, { type: 'order.paid', payload: { id: 7, paidAt: new Date() } })
  }),
)

/** Call this once a day. It deletes the idempotency keys that are older than 14 days. */
export const forgetOldRequests = () => requests.purge({ consumer: 'requests' })

const oneHour = 60 * 60 * 1000
const { eventId } = await outbox.enqueue(tx, { type: 'order.overdue', payload: { id: 7 }, delayMs: oneHour })
await tx.query('update orders set reminder = $1 where id = 7', [eventId])

await outbox.transaction(async (tx) => {
  const pay = "update orders set status = 'paid' where id = 7 returning reminder"
  const [order] = (await tx.query<{ reminder: string | null }>(pay)).rows
  if (order?.reminder) await outbox.cancel(tx, order.reminder)
})

const handlers: HandlersFor<typeof client, typeof events> = {
  async 'order.placed'({ payload }, { tx }) {
    await tx.query('insert into invoices (order_id, total) values ($1, $2)', [payload.id, payload.total])
  },
  async 'order.paid'({ payload }, { tx }) {
    const update = 'update invoices set paid_at = $2 where order_id = $1'
    const { rowCount } = await tx.query(update, [payload.id, payload.paidAt])
    // If order.placed was lost, the payment must wait for it, and not count as handled.
    if (rowCount === 0) throw new Error(`Order ${String(payload.id)} has no invoice`)
  },
  // Billing does not need reminders. Without this line, they would wait for a handler.
  'order.overdue': null,
}
export const billing = createConsumer({ name: 'billing', client, events, handlers, receiver })

export const instant = z
  .instanceof(Temporal.Instant)
  .or(z.iso.datetime({ offset: true }).transform((text) => Temporal.Instant.from(text)))
