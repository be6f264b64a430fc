import { closeOnSignal, createOutbox } from '@inorder/core'
import { rabbitMqPublisher } from '@inorder/relay-rabbitmq'
import Fastify from 'fastify'
import { pino } from 'pino'
import { client, pool } from './database.ts'
import { events } from './events.ts'
import { addRoutes } from './routes.ts'

const outbox = createOutbox({ client, events, logger: pino() })
await outbox.migrate()

const publisher = rabbitMqPublisher({ url: process.env.RABBITMQ_URL ?? 'amqp://localhost', exchange: 'shop' })
const relay = outbox.relay({ publisher })
await relay.start()

const server = Fastify()
addRoutes(server, outbox)
server.get('/livez', (_request, reply) => reply.code(relay.health().live ? 200 : 503).send())
await server.listen({ host: process.env.HOST ?? 'localhost', port: Number(process.env.PORT ?? 3000) })

closeOnSignal(server, outbox, pool)
