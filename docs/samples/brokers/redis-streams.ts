import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'

const url = 'redis://localhost:6379'
export const publisher = redisStreamsPublisher({ url })
export const receiver = redisStreamsReceiver({ url, stream: 'orders' })
