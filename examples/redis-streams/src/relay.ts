// The relay: it publishes the shop's events to Redis Streams. Run as many as you like; they share the keys.
import { closeOnSignal, createOutbox, fromPg } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { setting } from './settings.ts'

const pool = new pg.Pool({ connectionString: setting('DATABASE_URL') })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

// Each topic is a stream, which Redis creates with its first entry.
const publisher = redisStreamsPublisher({ url: setting('REDIS_URL') })
export const relay = outbox.relay({ publisher })
await relay.start()
console.log('The relay runs.')

// Finishes what is in flight, and hands its keys to the other relays.
closeOnSignal(outbox, pool)
