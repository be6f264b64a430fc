// The relay: it publishes the shop's events to NATS JetStream. Run as many as you like; they share the keys.
import { closeOnSignal, createOutbox, fromPg } from '@inorder/core'
import pg from 'pg'
import { natsPublisher } from './nats-publisher.ts'
import { setting } from './settings.ts'
import { createStream } from './stream.ts'

const pool = new pg.Pool({ connectionString: setting('DATABASE_URL') })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

const servers = setting('NATS_URL')
await createStream(servers, 'orders')
const publisher = natsPublisher({ servers, streams: ['orders'] })
await outbox.relay({ publisher }).start()
console.log('The relay runs.')

// Finishes what is in flight, and hands its keys to the other relays.
closeOnSignal(outbox, pool)
