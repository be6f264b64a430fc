import { closeOnSignal } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { rabbitMqReceiver } from '@inorder/relay-rabbitmq'
import { traceHandler } from '@inorder/telemetry'
import { serveMetrics } from '@inorder/telemetry/prometheus'
import { pino } from 'pino'
import { client, pool } from './database.ts'
import { events } from './events.ts'
import { handlers } from './handlers.ts'
import { tracing } from './tracing.ts'

const receiver = rabbitMqReceiver({
  url: process.env.RABBITMQ_URL ?? 'amqp://localhost',
  queue: 'billing',
  bindings: [{ exchange: 'shop', routingKey: 'orders' }],
})
const billing = createConsumer({ name: 'billing', client, events, handlers, receiver, traceHandler, logger: pino() })
await billing.migrate()

const port = Number(process.env.PORT ?? 9464)
const metrics = await serveMetrics({ port, client, schema: billing.schema })
await billing.start()

closeOnSignal(billing, metrics, () => tracing.shutdown(), pool)
