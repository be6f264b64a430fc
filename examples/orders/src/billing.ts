import { startConsumer } from './consumer.ts'
import { runProcess } from './run-process.ts'

// An invoice for each order, with the state that the order has.
await runProcess(() =>
  startConsumer('billing', {
    'order.placed': ({ payload: { orderId, totalCents } }, { tx }) =>
      tx.query(`insert into invoices values ($1, 'PAID', $2)`, [orderId, totalCents]),
    async 'order.cancelled'({ payload: { orderId } }, { tx }) {
      const { rowCount } = await tx.query(`update invoices set status = 'CANCELLED' where order_id = $1`, [orderId])
      // Otherwise order.placed was overtaken or lost.
      if (rowCount === 0) throw new Error(`There is no invoice of order ${orderId} to cancel.`)
    },
  }),
)
