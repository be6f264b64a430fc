import { createServer } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'
import { closeOnSignal, createOutbox, fromDrizzle } from '@inorder/core'
import { createConsumer, type HandlersFor } from '@inorder/core/consumer'
import { rabbitMqPublisher, rabbitMqReceiver } from '@inorder/relay-rabbitmq'
import { traceContext, traceHandler } from '@inorder/telemetry'
import { createMetrics } from '@inorder/telemetry/prometheus'
import { trace } from '@opentelemetry/api'
import { eq } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import { pgTable, text } from 'drizzle-orm/pg-core'
import pg from 'pg'

// A service as people deploy it: an HTTP server, a relay and a consumer in one process, on one pool of the default size.

const columns = () => ({ key: text(), type: text(), trace: text() })
const [requests, effects] = [pgTable('requests', columns()), pgTable('effects', columns())]
const traceId = (): string | undefined => trace.getActiveSpan()?.spanContext().traceId

// Handlers that have taken the whole pool keep it for 5 seconds. With this timeout, that makes a request fail.
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, connectionTimeoutMillis: 4000 })
pool.on('error', (error) => console.error(error.message))
const db = drizzle(pool)
const client = fromDrizzle(db)
const url = process.env.RABBITMQ_URL ?? ''

const handle: HandlersFor<typeof client>[string] = async ({ key, type }, { tx }) => {
  // The delay stands for a call to another service. The lookup after it needs a second connection of the pool.
  if (type === 'placed') await delay(Number(process.env.DELAY_MS ?? 0))
  await db
    .select()
    .from(requests)
    .where(eq(requests.key, String(key)))
  await tx.insert(effects).values({ key, type, trace: traceId() })
}

const outbox = createOutbox({ client, traceContext })
const billing = createConsumer({
  name: 'billing',
  client,
  traceHandler,
  receiver: rabbitMqReceiver({ url, queue: 'billing', bindings: [{ exchange: 'amq.topic', routingKey: 'orders' }] }),
  handlers: { placed: handle, paid: handle, shipped: handle },
})
await outbox.migrate()
await billing.migrate()
const metrics = createMetrics({ client }, { client, schema: billing.schema })
await billing.start()
await outbox.relay({ publisher: rabbitMqPublisher({ url, exchange: 'amq.topic' }) }).start()

function save(path: string): Promise<string> {
  const [, key = '', type = ''] = path.split('/')
  return trace.getTracer('shop').startActiveSpan(`POST ${type}`, async (span) => {
    await outbox.transaction(async (tx) => {
      await tx.insert(requests).values({ key, type, trace: traceId() })
      await outbox.enqueue(tx, { topic: 'orders', key, type, payload: {} })
    })
    span.end()
    return 'saved'
  })
}

const server = createServer({ keepAliveTimeout: 65_000 }, ({ url: path = '' }, response) => {
  const answer = path === '/metrics' ? metrics.text() : save(path)
  answer.then(
    (body) => response.end(body),
    (error: unknown) => response.writeHead(500).end(String(error)),
  )
})
server.listen(Number(process.env.PORT), '127.0.0.1')
closeOnSignal(server, billing, outbox, metrics, pool)
