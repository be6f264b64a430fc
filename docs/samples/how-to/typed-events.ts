import { defineEvents, fromPg, type OutboxFor, type Receiver } from '@inorder/core'
import { createConsumer, type HandlersFor } from '@inorder/core/consumer'
import pg from 'pg'
import { z } from 'zod'

const client = fromPg(new pg.Pool({ connectionString: process.env.DATABASE_URL }))
const events = defineEvents({
  'order.placed': { topic: 'orders', schema: z.object({ id: z.int(), at: z.coerce.date() }), key: (order) => order.id },
})

export const place = (outbox: OutboxFor<typeof client, typeof events>, id: number) =>
  outbox.transaction((tx) => outbox.enqueue(tx, { type: 'order.placed', payload: { id, at: new Date() } }))

const handlers: HandlersFor<typeof client, typeof events> = {
  'order.placed': ({ payload }, { tx }) => tx.query('insert into invoices values ($1, $2)', [payload.id, payload.at]),
}
export const billing = (receiver: Receiver) => createConsumer({ name: 'billing', client, events, handlers, receiver })
