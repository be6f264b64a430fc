import type { HandlersFor } from '@inorder/core/consumer'
import { eq } from 'drizzle-orm'
import { type client, invoices } from './database.ts'
import type { events } from './events.ts'

export const handlers: HandlersFor<typeof client, typeof events> = {
  async 'order.placed'({ payload }, { tx }) {
    await tx.insert(invoices).values({ orderId: payload.id, total: payload.total })
  },
  async 'order.paid'({ payload }, { tx }) {
    const { rowCount } = await tx.update(invoices).set({ paid: true }).where(eq(invoices.orderId, payload.id))
    if (rowCount === 0) throw new Error(`Order ${String(payload.id)} has no invoice`)
  },
}
