import { defineEvents } from '@inorder/core'
import { z } from 'zod'

const schema = z.object({ order: z.string(), cents: z.int() })
const ofOrder = { schema, key: ({ order }: z.infer<typeof schema>) => order }

/** What the shop and Billing agree on. The events of one order stay in sequence, because they share topic and key. */
export const events = defineEvents(
  { 'order.placed': ofOrder, 'order.paid': ofOrder, 'order.refunded': ofOrder },
  { topic: 'orders' },
)
