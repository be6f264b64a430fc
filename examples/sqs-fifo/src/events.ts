import { defineEvents } from '@inorder/core'
import { z } from 'zod'

const schema = z.object({ order: z.string(), cents: z.int() })
const ofOrder = { topic: 'orders', schema, key: ({ order }: z.infer<typeof schema>) => order }

/** What the shop and Billing agree on. The order is the key, so the events of one order stay in sequence. */
export const events = defineEvents({ 'order.placed': ofOrder, 'order.paid': ofOrder, 'order.refunded': ofOrder })
