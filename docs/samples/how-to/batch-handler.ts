import { defineEvents, fromPg, type Receiver } from '@inorder/core'
import { createConsumer, inBatches } from '@inorder/core/consumer'
import pg from 'pg'
import { z } from 'zod'

declare const receiver: Receiver
const client = fromPg(new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 16 }))
const events = defineEvents(
  { 'order.placed': { schema: z.object({ id: z.int(), total: z.int() }), key: (order) => order.id } },
  { topic: 'orders' },
)

export const billing = createConsumer({
  name: 'billing',
  client,
  events,
  receiver,
  eventsPerTransaction: 20,
  keysPerTransaction: 20,
  handlers: {
    'order.placed': inBatches(async (batch, { tx }) => {
      await tx.query('insert into invoices (order_id, total) select * from unnest($1::int[], $2::int[])', [
        batch.map(({ payload }) => payload.id),
        batch.map(({ payload }) => payload.total),
      ])
    }),
  },
})
