import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'

const url = 'redis://localhost:6379'

export const publisher = redisStreamsPublisher({ url })
export const receiver = redisStreamsReceiver({ url, stream: 'orders' })

export const replicatedPublisher = redisStreamsPublisher({
  url,
  waitReplicas: { count: 1, timeoutMs: 1000 },
})

export const trimmingReceiver = redisStreamsReceiver({ url, stream: 'orders', trimRead: true })
