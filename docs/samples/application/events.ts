import { defineEvents } from '@inorder/core'
import { z } from 'zod'

export const events = defineEvents(
  {
    'order.placed': { schema: z.object({ id: z.int(), total: z.int() }), key: (order) => order.id },
    'order.paid': { schema: z.object({ id: z.int() }), key: (order) => order.id },
  },
  { topic: 'orders' },
)
