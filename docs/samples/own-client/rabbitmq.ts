import { decodeMessage } from '@inorder/relay-rabbitmq'
import { connect, type ConsumeMessage } from 'amqplib'
import { apply } from './apply.ts'

// Never call `channel.cancel` before you exit. The next process would overtake the message that is still open.
function exit(reason: unknown): never {
  console.error(reason)
  process.exit(1)
}

const url = new URL(process.env.RABBITMQ_URL ?? 'amqp://localhost')
if (!url.searchParams.has('heartbeat')) url.searchParams.set('heartbeat', '10')
const connection = await connect(url.href, { timeout: 10_000 })
const channel = await connection.on('error', exit).createChannel()
channel.on('error', exit).on('close', () => exit('RabbitMQ has closed the channel.'))

// If the exchange were not durable, a restart of RabbitMQ could delete it, and the bindings of all services with it.
await channel.assertExchange('shop', 'topic', { durable: true, autoDelete: false })
await channel.assertQueue('billing', {
  durable: true,
  exclusive: false,
  autoDelete: false,
  // With a single active consumer, only one of your processes gets messages.
  // Each exit counts as a delivery, and by default RabbitMQ 4 drops a message after 20 deliveries.
  arguments: { 'x-queue-type': 'quorum', 'x-single-active-consumer': true, 'x-delivery-limit': 1_000_000 },
})
await channel.bindQueue('billing', 'shop', 'orders')

async function take(message: ConsumeMessage | null): Promise<void> {
  if (message === null) exit('RabbitMQ has cancelled the consumer.')
  await apply(decodeMessage(message))
  channel.ack(message)
}

// With a higher prefetch, a client can run the callback for several messages at once, as amqplib does.
await channel.prefetch(1)
await channel.consume('billing', (message) => void take(message).catch(exit), { noAck: false })
