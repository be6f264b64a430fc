import { fromPg, readJson } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { kafkaReceiver } from '@inorder/relay-kafka'
import pg from 'pg'

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
export const billing = createConsumer({
  name: 'billing',
  client: fromPg(pool),
  receiver: kafkaReceiver({ config: { brokers: [process.env.KAFKA_BROKER ?? 'localhost:9092'] }, topic: 'payments' }),
  startAt: 'now',
  decode({ text }) {
    const { paymentId, orderId } = JSON.parse(text) as Record<string, string>
    return { id: paymentId, key: orderId }
  },
  handlers: {
    payments: (event, { tx }) => tx.query('insert into receipts values ($1, $2)', [event.key, readJson(event)]),
  },
})
await billing.migrate()
await billing.start()
