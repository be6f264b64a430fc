import { startConsumer } from './consumer.ts'
import { runProcess } from './run-process.ts'

const notify = 'insert into notices (order_id, about) values ($1, $2)'

// Customers get a notice of each step.
await runProcess(() =>
  startConsumer('notifications', {
    'order.placed': ({ name, payload }, { tx }) => tx.query(notify, [payload.orderId, name]),
    'order.cancelled': ({ name, payload }, { tx }) => tx.query(notify, [payload.orderId, name]),
  }),
)
