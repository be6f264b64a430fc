import { randomUUID } from 'node:crypto'
import { setInterval } from 'node:timers/promises'
import { createOutbox, fromKysely, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { type Generated, Kysely, PostgresDialect } from 'kysely'
import pg from 'pg'
import { setting } from './settings.ts'
import './tables.ts'

interface Tables {
  orders: { id: string; status: string }
  notices: { n: Generated<number>; order_id: string | null; about: string | null }
}

// The relay and the consumer need ten connections, and each running handler one more.
const pool = new pg.Pool({ connectionString: setting('DATABASE_URL'), max: 20 })
const db = new Kysely<Tables>({ dialect: new PostgresDialect({ pool }) })
// Kysely cannot lend the connections that relays need. They come from the pool of its dialect.
const client = fromKysely(db, fromPg(pool))
const outbox = createOutbox({ client })
await outbox.migrate()

// The shop: the row and its event commit together, or neither does.
const topic = 'kysely-orders'
const id = randomUUID()
await outbox.transaction(async (trx) => {
  await trx.insertInto('orders').values({ id, status: 'placed' }).execute()
  await outbox.enqueue(trx, { topic, key: id, type: 'order.placed', payload: { id } })
})

// Your own transactions work too. `wake` saves the relay the wait for its next poll.
await db.transaction().execute(async (trx) => {
  await trx.updateTable('orders').set({ status: 'paid' }).where('id', '=', id).execute()
  await outbox.enqueue(trx, { topic, key: id, type: 'order.paid', payload: { id } })
})
outbox.wake()

const url = setting('REDIS_URL')
await outbox.relay({ publisher: redisStreamsPublisher({ url }) }).start()

// The consumer: each handler gets a transaction of Kysely, which commits once for each event.
const consumer = createConsumer({
  name: 'kysely',
  client,
  receiver: redisStreamsReceiver({ url, stream: topic }),
  handlers: {
    // This handler gets every type of the topic. An event without a handler would wait, and a handler of null ignores its type.
    [topic]: ({ key, type }, { tx }) => tx.insertInto('notices').values({ order_id: key, about: type }).execute(),
  },
})
await consumer.migrate()
await consumer.start()

// A service would keep running. This program shows the notices of its order and ends.
for await (const _ of setInterval(100, undefined, { signal: AbortSignal.timeout(60_000) })) {
  const written = await db.selectFrom('notices').select('about').where('order_id', '=', id).orderBy('n').execute()
  if (written.length < 2) continue
  console.log(`Kysely wrote notices of ${written.map(({ about }) => about).join(' and ')}.`)
  break
}
await consumer.stop()
await outbox.close()
await db.destroy()
