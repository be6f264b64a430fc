import { createOutbox, defineEvents, fromPg } from '@inorder/core'
import type pg from 'pg'
import { z } from 'zod'
import { topic } from './brokers/broker.ts'

const cents = z.int().min(0).max(100_000_000)
/** The largest value of an integer column. */
const largestTotalCents = 2_147_483_647
const line = z.strictObject({ sku: z.string().min(1).max(64), quantity: z.int().min(1).max(10_000), unitCents: cents })

/** The body of POST /orders. Wholesale customers order tens of thousands of lines. */
export const newOrder = z
  .strictObject({ customer: z.email(), lines: z.array(line).min(1).max(50_000) })
  .refine((order) => totalOf(order) <= largestTotalCents, {
    path: ['lines'],
    error: `The total must be at most ${largestTotalCents} cents`,
  })
export type NewOrder = z.infer<typeof newOrder>

/** In cents. */
export function totalOf({ lines }: { readonly lines: readonly z.infer<typeof line>[] }): number {
  return lines.reduce((sum, { quantity, unitCents }) => sum + quantity * unitCents, 0)
}

// Unlike a request, an event may have unknown fields, because its producer can be newer than its consumer.
const eventLines = z.array(z.object(line.shape))
const placed = z.object({ orderId: z.uuid(), customer: z.string(), totalCents: z.int(), lines: eventLines })
const cancelled = z.object({ orderId: z.uuid() })

/** The payload of each event, by its name. */
export type Schemas = { 'order.placed': typeof placed; 'order.cancelled': typeof cancelled }

/** Every event of the system. The events of an order share topic and key, so they arrive in sequence. */
export const events = defineEvents(
  {
    'order.placed': { schema: placed, key: ({ orderId }) => orderId },
    'order.cancelled': { schema: cancelled, key: ({ orderId }) => orderId },
  },
  { topic },
)

/** Above the usual 900,000 bytes, because of the orders of wholesale customers. A broker with a lower limit refuses the event. */
export const largestBytes = 4 * 1024 * 1024

/** Names the client type of the pool, so that transactions have it too. */
export const openOutbox = (pool: pg.Pool) =>
  createOutbox({ client: fromPg(pool), events, maxPayloadBytes: largestBytes })

export type OrdersOutbox = ReturnType<typeof openOutbox>
