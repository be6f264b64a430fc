import { setTimeout as sleep } from 'node:timers/promises'
import { createInbox, type EncodedEvent, fromPg } from '@inorder/core'
import pg from 'pg'
import { events, handle } from './billing.ts'

const connectionString = process.env.DATABASE_URL
const pool = new pg.Pool({ connectionString, connectionTimeoutMillis: 5000, query_timeout: 60_000 })
const client = fromPg(pool)
const inbox = createInbox({ client })
await inbox.migrate()

/** Resolves when the message may be acknowledged. */
export async function apply(message: EncodedEvent & { eventId: string; key: string | null }): Promise<void> {
  const { eventId, topic, type, key } = message
  // `events.decode` throws for an event that it does not know, which would stop the loop.
  if (!Object.keys(events.definitions).some((name) => name === type || name === topic)) return
  for (;;) {
    try {
      await client.transaction(pool, (tx) =>
        inbox.processOnce(tx, { consumer: 'billing', eventId }, () => handle(message, tx)),
      )
      return
    } catch (error) {
      console.error(`The event ${eventId} of the key ${String(key)} has failed, and is tried again: ${String(error)}`)
      await sleep(1000)
    }
  }
}

/** Call this once a day. Ids stay for 14 days, which is twice as long as the outbox's events, because a replay can send those again. */
export const forgetOldIds = () => inbox.purge({ consumer: 'billing' })
