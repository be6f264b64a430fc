// The relay: it publishes the shop's events to Kafka. Run as many as you like; they share the keys.
import { closeOnSignal, createOutbox, fromPg } from '@inorder/core'
import { kafkaPublisher } from '@inorder/relay-kafka'
import pg from 'pg'
import { setting } from './settings.ts'
import { createTopic } from './topic.ts'

const pool = new pg.Pool({ connectionString: setting('DATABASE_URL') })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

const config = { brokers: setting('KAFKA_BROKERS').split(',') }
const publisher = kafkaPublisher({ config, topics: ['orders'] })
// A relay connects its publisher by itself. Here the publisher connects before createTopic uses kafkajs, because that
// turns off a faulty timer of kafkajs, for which Node.js prints a TimeoutNegativeWarning.
await publisher.connect(AbortSignal.timeout(30_000))
await createTopic(config, 'orders')
await outbox.relay({ publisher }).start()
console.log('The relay runs.')

// Finishes what is in flight, and hands its keys to the other relays.
closeOnSignal(outbox, pool)
