// The relay: it publishes the shop's events to SQS. Run as many as you like; they share the keys.
import { closeOnSignal, createOutbox, fromPg } from '@inorder/core'
import { sqsFifoPublisher } from '@inorder/relay-sqs-fifo'
import pg from 'pg'
import { config, queue } from './queue.ts'
import { setting } from './settings.ts'

const pool = new pg.Pool({ connectionString: setting('DATABASE_URL') })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

// Each key is a message group.
const publisher = sqsFifoPublisher({ config, queue })
await outbox.relay({ publisher }).start()
console.log('The relay runs.')

// Finishes what is in flight, and hands its keys to the other relays.
closeOnSignal(outbox, pool)
