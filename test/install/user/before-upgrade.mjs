// A service on the previous version. It dies after the broker's acknowledgement, before the outcome is stored.
import { createOutbox, fromPg } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

async function write(keys, types) {
  for (const type of types) {
    await outbox.transaction(pool, async (tx) => {
      for (const key of keys) await outbox.enqueue(tx, { topic: 'orders', key, type, payload: { key } })
    })
  }
}

// Half of a key's events are published, the others are pending.
const publisher = redisStreamsPublisher({ connection: process.env.REDIS_URL })
await write(['half-way'], ['placed', 'paid'])
await outbox.relay({ publisher }).drain()
await write(['half-way'], ['sent', 'returned'])
await write(['never-sent', 'sent-but-unknown'], ['placed', 'paid', 'sent'])

// Of the others none is sent, or two of three, and then this process ends.
const dying = {
  ...publisher,
  async publish(run, signal) {
    if (run[0].key !== 'sent-but-unknown') return new Promise(() => undefined)
    await publisher.publish(run.slice(0, 2), signal)
    process.kill(process.pid, 'SIGKILL')
  },
}
await outbox.relay({ publisher: dying }).drain()
