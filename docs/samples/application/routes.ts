import type { OutboxFor } from '@inorder/core'
import { and, eq } from 'drizzle-orm'
import type { FastifyInstance } from 'fastify'
import { z } from 'zod'
import { type client, orders } from './database.ts'
import type { events } from './events.ts'

const newOrder = z.object({ total: z.int32().positive() })
const payment = z.object({ orderId: z.int32() })

export function addRoutes(server: FastifyInstance, outbox: OutboxFor<typeof client, typeof events>): void {
  server.post('/orders', async (request, reply) => {
    const { data } = newOrder.safeParse(request.body)
    if (!data) return reply.code(400).send({ error: 'total must be a positive integer' })

    const placed = await outbox.transaction(async (tx) => {
      const [order] = await tx.insert(orders).values(data).returning()
      if (!order) throw new Error('The insert returned no order')
      await outbox.enqueue(tx, { type: 'order.placed', payload: { id: order.id, total: order.total } })
      return order
    })
    return reply.code(201).send(placed)
  })

  server.post('/payments', async (request, reply) => {
    const { data } = payment.safeParse(request.body)
    if (!data) return reply.code(400).send({ error: 'orderId must be an integer' })

    const paid = await outbox.transaction(async (tx) => {
      const unpaidOrder = and(eq(orders.id, data.orderId), eq(orders.paid, false))
      const [order] = await tx.update(orders).set({ paid: true }).where(unpaidOrder).returning()
      if (order) await outbox.enqueue(tx, { type: 'order.paid', payload: { id: order.id } })
      return order
    })
    if (!paid) return reply.code(404).send({ error: 'No unpaid order has this id' })
    return reply.send(paid)
  })
}
