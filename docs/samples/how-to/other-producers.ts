import { fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { kafkaReceiver } from '@inorder/relay-kafka/platformatic'
import pg from 'pg'

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })

const bootstrapBrokers = (process.env.KAFKA_BROKERS ?? 'localhost:9092').split(',').map((broker) => broker.trim())
export const billing = createConsumer({
  name: 'billing',
  client: fromPg(pool),
  receiver: kafkaReceiver({ config: { bootstrapBrokers }, topic: 'payments' }),
  startAt: 'now',
  decode({ text }) {
    const { paymentId, orderId } = JSON.parse(text) as Record<string, string>
    return { id: paymentId, key: orderId }
  },
  handlers: {
    payments: async (event, { tx }) => {
      const payment = event.payload && new TextDecoder().decode(event.payload)
      await tx.query('insert into receipts (order_id, payment) values ($1, $2)', [event.key, payment])
    },
  },
})

await billing.migrate()
await billing.start()
