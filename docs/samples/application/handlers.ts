import type { HandlersFor } from '@inorder/core/consumer'
import { type client, invoices } from './database.ts'
import type { events } from './events.ts'

export const handlers: HandlersFor<typeof client, typeof events> = {
  async 'order.placed'({ payload }, { tx }) {
    await tx.insert(invoices).values({ order: payload.id, total: payload.total })
  },
}
