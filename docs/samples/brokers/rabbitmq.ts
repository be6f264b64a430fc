import { rabbitMqPublisher, rabbitMqReceiver } from '@inorder/relay-rabbitmq'

const url = 'amqp://localhost'

export const publisher = rabbitMqPublisher({ url, exchange: 'shop' })

export const receiver = rabbitMqReceiver({
  url,
  queue: 'billing',
  bindings: [{ exchange: 'shop', routingKey: 'orders' }],
})

export const expiringReceiver = rabbitMqReceiver({ url, queue: 'notifications', accept: ['expiry'] })
