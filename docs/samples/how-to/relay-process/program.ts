import { createServer } from 'node:http'
import { createOutbox, fromPg } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import pg from 'pg'

const graceMs = 10_000

// The relay keeps up to four connections. The others are for the rest of the program.
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 8 })
// Without a listener, losing an idle connection would end the process.
pool.on('error', (error) => console.error(error.message))
const outbox = createOutbox({ client: fromPg(pool) })
const relay = outbox.relay({
  publisher: redisStreamsPublisher({ url: process.env.REDIS_URL ?? 'redis://localhost:6379' }),
  onFailed: ({ eventId }, cause) => console.error(`Event ${eventId} has failed:`, cause),
})

const server = createServer(({ url }, response) => {
  const { live, database, state, leaseHolds } = relay.health()
  const ok = url === '/livez' ? live : state === 'running' && database.ok && leaseHolds
  response.writeHead(ok ? 200 : 503).end()
}).listen(Number(process.env.PORT ?? 8080))

for (const name of ['SIGINT', 'SIGTERM'] as const) process.once(name, () => void stop())

await relay.start()
console.log('The relay runs.')

async function stop(): Promise<void> {
  await relay.stop({ graceMs })
  await outbox.close()
  await pool.end()
  server.close()
  server.closeAllConnections()
}
