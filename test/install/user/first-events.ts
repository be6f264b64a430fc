// The same in TypeScript, compiled with all strict options.
import { createOutbox, type EventInput, fromPg, OutboxError, type Publisher } from '@inorder/core'
import { redisStreamsPublisher, redisStreamsReader } from '@inorder/relay-redis-streams'
import pg from 'pg'

const types = ['placed', 'paid', 'sent'] as const

function orderEvent(key: string, type: (typeof types)[number]): EventInput {
  return { topic: 'orders', key, type, payload: { key } }
}

async function run(connection: string): Promise<void> {
  const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
  const outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()

  for (const type of types) {
    await outbox.transaction(pool, async (tx) => {
      const { rows } = await tx.query<{ key: string }>(`select 'order-' || n as key from generate_series(1, 2) n`)
      await outbox.enqueue(
        tx,
        rows.map(({ key }) => orderEvent(key, type)),
      )
    })
  }

  const publisher: Publisher = redisStreamsPublisher({ connection })
  const failed: string[] = []
  await outbox.relay({ publisher, onFailed: (event) => void failed.push(event.id) }).drain()
  const reader = redisStreamsReader({ connection, streams: ['orders'] })
  const proof = await outbox.operator({ actor: 'user' }).verify(reader)
  console.log(JSON.stringify({ ok: proof.ok && failed.length === 0, events: proof.events, keys: proof.keys }))
  await Promise.all([outbox.close(), publisher.close()])
  await pool.end()
}

run(process.env.REDIS_URL ?? '').catch((error: unknown) => {
  console.error(error instanceof OutboxError ? error.code : error)
  process.exitCode = 1
})
