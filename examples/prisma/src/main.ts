import { randomUUID } from 'node:crypto'
import { setInterval } from 'node:timers/promises'
import { createOutbox, fromPg, fromPrisma } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { PrismaPg } from '@prisma/adapter-pg'
import pg from 'pg'
import { PrismaClient } from './generated/prisma/client.ts'
import { setting } from './settings.ts'
import './tables.ts'

// The relay and the consumer need ten connections, and each running handler one more.
const pool = new pg.Pool({ connectionString: setting('DATABASE_URL'), max: 20 })
const prisma = new PrismaClient({ adapter: new PrismaPg(pool) })
// Prisma cannot lend the connections that relays need. They come from the pool of its adapter.
const client = fromPrisma(prisma, fromPg(pool))
const outbox = createOutbox({ client })
await outbox.migrate()

// The shop: the row and its event commit together, or neither does.
const topic = 'prisma-orders'
const id = randomUUID()
await outbox.transaction(async (tx) => {
  await tx.order.create({ data: { id, status: 'placed' } })
  await outbox.enqueue(tx, { topic, key: id, type: 'order.placed', payload: { id } })
})

// Your own transactions work too. `wake` saves the relay the wait for its next poll.
await prisma.$transaction(
  async (tx) => {
    // This lock makes a second change of the order wait for the commit.
    // `update` would not take that lock for a nested write, which changes only the order's relations.
    await tx.$executeRaw`select id from orders where id = ${id} for no key update`
    await tx.order.update({ where: { id }, data: { status: 'paid' } })
    await outbox.enqueue(tx, { topic, key: id, type: 'order.paid', payload: { id } })
  },
  // By default Prisma waits 2 s for a connection and rolls back after 5 s.
  { maxWait: 10_000, timeout: 10_000 },
)
outbox.wake()

const url = setting('REDIS_URL')
await outbox.relay({ publisher: redisStreamsPublisher({ url }) }).start()

// The consumer: each handler gets a transaction of Prisma, which commits once for each event.
const consumer = createConsumer({
  name: 'prisma',
  client,
  receiver: redisStreamsReceiver({ url, stream: topic }),
  handlers: {
    // This handler gets every type of the topic. An event without a handler would wait, and a handler of null ignores its type.
    [topic]: ({ key, type }, { tx }) => tx.notice.create({ data: { orderId: key, about: type } }),
  },
})
await consumer.migrate()
await consumer.start()

// A service would keep running. This program shows the notices of its order and ends.
for await (const _ of setInterval(100, undefined, { signal: AbortSignal.timeout(60_000) })) {
  const written = await prisma.notice.findMany({ where: { orderId: id }, orderBy: { n: 'asc' } })
  if (written.length < 2) continue
  console.log(`Prisma wrote notices of ${written.map(({ about }) => about).join(' and ')}.`)
  break
}
await consumer.stop()
await outbox.close()
await prisma.$disconnect()
await pool.end()
