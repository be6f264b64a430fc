import { createOutbox, defineEvents, fromPg, type Receiver } from '@inorder/core'
import { createConsumer, type HandlersFor } from '@inorder/core/consumer'
import pg from 'pg'
import { z } from 'zod'

declare const receiver: Receiver
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })

const events = defineEvents(
  {
    'order.placed': { schema: z.object({ id: z.int(), total: z.int() }), key: (order) => order.id },
    'order.paid': { schema: z.object({ id: z.int(), paidAt: z.coerce.date() }), key: (order) => order.id },
  },
  { topic: 'orders' },
)

const client = fromPg(pool)
const outbox = createOutbox({ client, events })
await outbox.transaction(async (tx) => {
  await tx.query("update orders set status = 'paid' where id = 7")
  await outbox.enqueue(tx, { type: 'order.paid', payload: { id: 7, paidAt: new Date() } })
})

const handlers: HandlersFor<typeof client, typeof events> = {
  async 'order.placed'({ payload }, { tx }) {
    await tx.query('insert into invoices (order_id, total) values ($1, $2)', [payload.id, payload.total])
  },
  async 'order.paid'({ payload }, { tx }) {
    await tx.query('update invoices set paid_at = $2 where order_id = $1', [payload.id, payload.paidAt])
  },
}
export const billing = createConsumer({ name: 'billing', client, events, handlers, receiver })
