import { closeOnSignal, createOutbox } from '@inorder/core'
import { rabbitMqPublisher } from '@inorder/relay-rabbitmq'
import { traceContext } from '@inorder/telemetry'
import { createMetrics } from '@inorder/telemetry/prometheus'
import Fastify from 'fastify'
import { pino } from 'pino'
import { client, pool } from './database.ts'
import { events } from './events.ts'
import { addRoutes } from './routes.ts'
import { traceRequests, tracing } from './tracing.ts'

const outbox = createOutbox({ client, events, traceContext, logger: pino() })
await outbox.migrate()

const metrics = createMetrics({ client })
const url = process.env.RABBITMQ_URL ?? 'amqp://localhost'
const relay = outbox.relay({ publisher: rabbitMqPublisher({ url, exchange: 'shop' }) })
await relay.start()

const server = Fastify()
traceRequests(server)
addRoutes(server, outbox)
server.get('/metrics', async (_request, reply) => {
  const text = await metrics.text()
  return reply.type(metrics.contentType).send(text)
})
server.get('/livez', (_request, reply) => {
  const status = relay.health().live ? 200 : 503
  return reply.code(status).send()
})
await server.listen({ host: process.env.HOST ?? 'localhost', port: Number(process.env.PORT ?? 3000) })

closeOnSignal(server, outbox, metrics, () => tracing.shutdown(), pool)
