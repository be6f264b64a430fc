// The same service on the next version: it migrates and continues with the remaining events.
import { createOutbox, fromPg } from '@inorder/core'
import { decodeEntry, redisStreamsPublisher, redisStreamsReader } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import pg from 'pg'

const connection = process.env.REDIS_URL
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const redis = new Redis(connection)
const outbox = createOutbox({ client: fromPg(pool) })

const beforehand = await redis.xlen('orders')
await outbox.migrate()
await outbox.transaction(pool, (tx) =>
  outbox.enqueue(tx, { topic: 'orders', key: 'half-way', type: 'refunded', payload: {} }),
)
const publisher = redisStreamsPublisher({ connection })
await outbox.relay({ publisher }).drain()
const proof = await outbox.operator({ actor: 'user' }).verify(redisStreamsReader({ connection, streams: ['orders'] }))

// What a consumer sees that drops duplicates, without any help of the library's own proof.
const seen = new Set()
const arrived = {}
for (const [, fields] of await redis.xrangeBuffer('orders', '-', '+')) {
  const { eventId, key, type } = decodeEntry(fields)
  if (seen.has(eventId)) continue
  seen.add(eventId)
  arrived[key] = [...(arrived[key] ?? []), type]
}
console.log(JSON.stringify({ beforehand, ok: proof.ok, again: (await redis.xlen('orders')) - seen.size, arrived }))
redis.disconnect()
await Promise.all([outbox.close(), publisher.close()])
await pool.end()
