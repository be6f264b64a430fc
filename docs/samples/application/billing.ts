import { closeOnSignal } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { rabbitMqReceiver } from '@inorder/relay-rabbitmq'
import { serveMetrics } from '@inorder/telemetry/prometheus'
import { pino } from 'pino'
import { client, pool } from './database.ts'
import { events } from './events.ts'
import { handlers } from './handlers.ts'

const url = process.env.RABBITMQ_URL ?? 'amqp://localhost'
const receiver = rabbitMqReceiver({ url, queue: 'billing', bindings: [{ exchange: 'shop', routingKey: 'orders' }] })
const billing = createConsumer({ name: 'billing', client, events, handlers, receiver, logger: pino() })
const metrics = await serveMetrics({ port: Number(process.env.PORT ?? 9465), client, schema: billing.schema })
await billing.migrate()
await billing.start()
closeOnSignal(billing, metrics, pool)
