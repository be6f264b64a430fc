import { kafkaPublisher, kafkaReceiver } from '@inorder/relay-kafka'

const config = { brokers: ['localhost:9092'], clientId: 'shop' }

export const publisher = kafkaPublisher({ config })
export const receiver = kafkaReceiver({ config, topic: 'orders' })

export const compactedReceiver = kafkaReceiver({ config, topic: 'prices', accept: ['compaction'] })
