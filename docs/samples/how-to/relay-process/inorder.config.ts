import { defineConfig } from '@inorder/cli'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'

export default defineConfig({
  relay: {
    publisher: () => redisStreamsPublisher({ url: process.env.REDIS_URL ?? 'redis://localhost:6379' }),
  },
  http: { port: Number(process.env.PORT ?? 8080) },
})
