import { createOutbox, fromPg, type Publisher } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import pg from 'pg'

// The guides show these pieces one at a time. They are alternatives, and not one program.
declare const publisher: Publisher, kafka: Publisher, sqs: Publisher
declare const url: string
const pool = new pg.Pool()

const outbox = createOutbox({ client: fromPg(pool), serializeWrites: true })
await outbox.migrate()

await outbox.relay({ publisher, maxPerSecond: { emails: 50 } }).start()

await outbox.relay({ publisher: kafka, group: 'to-kafka', topics: ['orders'] }).start()
await outbox.relay({ publisher: sqs, group: 'to-sqs', topics: ['emails', 'reminders'] }).start()

redisStreamsPublisher({ url, cloudEvents: { source: 'https://shop.example/orders' } })
