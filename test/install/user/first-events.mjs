// The first program of a user who has just installed the packages.
import { createOutbox, fromPg } from '@inorder/core'
import { redisStreamsPublisher, redisStreamsReader } from '@inorder/relay-redis-streams'
import pg from 'pg'

const connection = process.env.REDIS_URL
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

for (const type of ['placed', 'paid', 'sent']) {
  await outbox.transaction(pool, async (tx) => {
    for (const key of ['order-1', 'order-2']) await outbox.enqueue(tx, { topic: 'orders', key, type, payload: { key } })
  })
}

const publisher = redisStreamsPublisher({ connection })
await outbox.relay({ publisher }).drain()
const proof = await outbox.operator({ actor: 'user' }).verify(redisStreamsReader({ connection, streams: ['orders'] }))
console.log(JSON.stringify({ ok: proof.ok, events: proof.events, keys: proof.keys }))
await Promise.all([outbox.close(), publisher.close()])
await pool.end()
