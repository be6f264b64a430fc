import { closeOnSignal } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { rabbitMqReceiver } from '@inorder/relay-rabbitmq'
import Fastify from 'fastify'
import { pino } from 'pino'
import { client, pool } from './database.ts'
import { events } from './events.ts'
import { handlers } from './handlers.ts'

const receiver = rabbitMqReceiver({
  url: process.env.RABBITMQ_URL ?? 'amqp://localhost',
  queue: 'billing',
  bindings: [{ exchange: 'shop', routingKey: 'orders' }],
})
const billing = createConsumer({ name: 'billing', client, events, handlers, receiver, logger: pino() })
await billing.migrate()
await billing.start()

const server = Fastify()
server.get('/livez', (_request, reply) => reply.code(billing.health().live ? 200 : 503).send())
await server.listen({ host: process.env.HOST ?? 'localhost', port: Number(process.env.PORT ?? 3001) })

closeOnSignal(server, billing, pool)
