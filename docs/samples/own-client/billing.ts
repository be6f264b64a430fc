import { defineEvents, type EncodedEvent } from '@inorder/core'
import type pg from 'pg'
import { z } from 'zod'

// List only the types that this service handles.
export const events = defineEvents(
  {
    'order.placed': { schema: z.object({ id: z.int(), total: z.int() }), key: (order) => order.id },
    'order.paid': { schema: z.object({ id: z.int() }), key: (order) => order.id },
  },
  { topic: 'orders' },
)

export async function handle(message: EncodedEvent, tx: pg.ClientBase): Promise<void> {
  const { name, payload } = await events.decode(message)
  if (name === 'order.placed') {
    await tx.query('insert into invoices values ($1, $2, false)', [payload.id, payload.total])
  }
  if (name === 'order.paid') {
    const { rowCount } = await tx.query('update invoices set paid = true where order_id = $1', [payload.id])
    if (rowCount === 0) throw new Error(`Order ${payload.id} has no invoice`)
  }
}
