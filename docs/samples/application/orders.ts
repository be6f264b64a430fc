import { closeOnSignal, createOutbox } from '@inorder/core'
import { rabbitMqPublisher } from '@inorder/relay-rabbitmq'
import { serveMetrics } from '@inorder/telemetry/prometheus'
import { pino } from 'pino'
import { client, orders, pool } from './database.ts'
import { events } from './events.ts'

const url = process.env.RABBITMQ_URL ?? 'amqp://localhost'
const outbox = createOutbox({ client, events, logger: pino() })
const metrics = await serveMetrics({ port: Number(process.env.PORT ?? 9464), client })
await outbox.migrate()
await outbox.relay({ publisher: rabbitMqPublisher({ url, exchange: 'shop' }) }).start()
closeOnSignal(outbox, metrics, pool)

await outbox.transaction(async (tx) => {
  for (const order of await tx.insert(orders).values({ total: 10 }).returning())
    await outbox.enqueue(tx, { type: 'order.placed', payload: { ...order, at: new Date() } })
})
