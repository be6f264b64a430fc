import { connect } from 'amqplib'

const connection = await connect(process.env.RABBITMQ_URL ?? 'amqp://localhost')
const channel = await connection.createChannel()
await channel.deleteExchange('shop')
// Give the new exchange the type and the arguments of the old exchange.
await channel.assertExchange('shop', 'topic', { durable: true, autoDelete: false })
await connection.close()
