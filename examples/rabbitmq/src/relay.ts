// The relay: it publishes the shop's events to RabbitMQ. Run as many as you like; they share the keys.
import { closeOnSignal, createOutbox, fromPg } from '@inorder/core'
import { rabbitMqPublisher } from '@inorder/relay-rabbitmq'
import pg from 'pg'
import { setting } from './settings.ts'

const pool = new pg.Pool({ connectionString: setting('DATABASE_URL') })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

// The routing key is the topic. Events wait in the outbox until a consumer has bound its queue to the exchange.
const publisher = rabbitMqPublisher({ url: setting('RABBITMQ_URL'), exchange: 'shop' })
await outbox.relay({ publisher }).start()
console.log('The relay runs.')

// Finishes what is in flight, and hands its keys to the other relays.
closeOnSignal(outbox, pool)
