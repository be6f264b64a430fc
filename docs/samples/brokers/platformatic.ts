import { kafkaPublisher, kafkaReceiver } from '@inorder/relay-kafka/platformatic'

const config = { bootstrapBrokers: ['localhost:9092'], clientId: 'shop' }

export const publisher = kafkaPublisher({ config })
export const receiver = kafkaReceiver({ config, topic: 'orders' })
