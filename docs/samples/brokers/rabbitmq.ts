import { rabbitMqPublisher, rabbitMqReceiver } from '@inorder/relay-rabbitmq'

const [url, exchange] = ['amqp://localhost', 'shop']
export const publisher = rabbitMqPublisher({ url, exchange })
export const receiver = rabbitMqReceiver({ url, queue: 'billing', bindings: [{ exchange, routingKey: 'orders' }] })
