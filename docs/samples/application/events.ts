import { defineEvents } from '@inorder/core'
import { z } from 'zod'

export const events = defineEvents({
  'order.placed': {
    topic: 'orders',
    schema: z.object({ id: z.int(), total: z.int(), at: z.coerce.date() }),
    key: (order) => order.id,
  },
})
