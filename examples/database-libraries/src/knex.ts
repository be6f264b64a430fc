import { randomUUID } from 'node:crypto'
import { setInterval } from 'node:timers/promises'
import { createOutbox, fromKnex } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import knexFactory from 'knex'
import { setting } from './settings.ts'
import './tables.ts'

/** Knex warns of each connection that it finds ended, and the outbox ends those that it no longer needs. */
function warn(message: string): void {
  if (!message.includes('Connection ended unexpectedly')) console.warn(message)
}

// The relay and the consumer need ten connections, and each running handler one more.
const knex = knexFactory({
  client: 'pg',
  connection: setting('DATABASE_URL'),
  pool: { min: 0, max: 20 },
  log: { warn },
})
const client = fromKnex(knex)
const outbox = createOutbox({ client })
await outbox.migrate()

// The shop: the row and its event commit together, or neither does.
const topic = 'knex-orders'
const id = randomUUID()
await outbox.transaction(async (trx) => {
  await trx('orders').insert({ id, status: 'placed' })
  await outbox.enqueue(trx, { topic, key: id, type: 'order.placed', payload: { id } })
})

// Your own transactions work too. `wake` saves the relay the wait for its next poll.
await knex.transaction(async (trx) => {
  await trx('orders').where({ id }).update({ status: 'paid' })
  await outbox.enqueue(trx, { topic, key: id, type: 'order.paid', payload: { id } })
})
outbox.wake()

const url = setting('REDIS_URL')
await outbox.relay({ publisher: redisStreamsPublisher({ url }) }).start()

// The consumer: each handler gets a transaction of Knex, which commits once for each event.
const consumer = createConsumer({
  name: 'knex',
  client,
  receiver: redisStreamsReceiver({ url, stream: topic }),
  handlers: {
    // This handler gets every type of the topic. An event without a handler would wait, and a handler of null ignores its type.
    [topic]: ({ key, type }, { tx }) => tx('notices').insert({ order_id: key, about: type }),
  },
})
await consumer.migrate()
await consumer.start()

// A service would keep running. This program shows the notices of its order and ends.
for await (const _ of setInterval(100, undefined, { signal: AbortSignal.timeout(60_000) })) {
  const written = await knex<{ order_id: string; about: string }>('notices').where({ order_id: id }).orderBy('n')
  if (written.length < 2) continue
  console.log(`Knex wrote notices of ${written.map(({ about }) => about).join(' and ')}.`)
  break
}
await consumer.stop()
await outbox.close()
await knex.destroy()
