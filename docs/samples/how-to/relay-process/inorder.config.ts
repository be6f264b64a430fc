import { defineConfig } from '@inorder/cli'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'

// The connection string of the database comes from --url, INORDER_DATABASE_URL or DATABASE_URL.
export default defineConfig({
  schema: 'outbox',
  // The options of "npx @inorder/cli relay run". The publisher is a function, so that other commands do not need the broker.
  relay: {
    publisher: () => redisStreamsPublisher({ url: process.env.REDIS_URL ?? 'redis://localhost:6379' }),
  },
  // The port on which the relay serves /livez, /readyz and /metrics.
  http: { port: 8080 },
})
