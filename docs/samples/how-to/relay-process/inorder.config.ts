import { defineConfig } from '@inorder/cli'
import { redisStreamsPublisher, redisStreamsReader } from '@inorder/relay-redis-streams'

// The database is that of --url, INORDER_DATABASE_URL or DATABASE_URL; `url` here is used where none of them is given.
export default defineConfig({
  schema: 'outbox',
  // What `inorder relay run` runs. A function, so that no other command needs the broker.
  relay: {
    publisher: () => redisStreamsPublisher({ connection: process.env.REDIS_URL ?? 'redis://localhost:6379' }),
  },
  // Where it answers /livez, /readyz and /metrics.
  http: { port: 8080 },
  // What `inorder verify` reads back: name your own destinations.
  reader: () => redisStreamsReader({ connection: process.env.REDIS_URL ?? 'redis://localhost:6379', streams: ['orders'] }),
})
