// The same with require(), as a program that is not made of ECMAScript modules.
const { createOutbox, fromPg } = require('@inorder/core')
const { redisStreamsPublisher, redisStreamsReader } = require('@inorder/relay-redis-streams')
const pg = require('pg')

async function run() {
  const connection = process.env.REDIS_URL
  const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
  const outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()

  for (const type of ['placed', 'paid', 'sent']) {
    await outbox.transaction(pool, async (tx) => {
      for (const key of ['order-1', 'order-2'])
        await outbox.enqueue(tx, { topic: 'orders', key, type, payload: { key } })
    })
  }

  const publisher = redisStreamsPublisher({ connection })
  await outbox.relay({ publisher }).drain()
  const proof = await outbox.operator({ actor: 'user' }).verify(redisStreamsReader({ connection, streams: ['orders'] }))
  console.log(JSON.stringify({ ok: proof.ok, events: proof.events, keys: proof.keys }))
  await Promise.all([outbox.close(), publisher.close()])
  await pool.end()
}

void run()
