import { fromPg, type Publisher } from '@inorder/core'
import { findOutboxes, type ManyRelays, relayMany } from '@inorder/core/many'
import type pg from 'pg'

/** Relays the outbox of every tenant. */
export async function relayTenants(pool: pg.Pool, publisher: Publisher): Promise<ManyRelays> {
  const client = fromPg(pool)
  const relays = relayMany({
    publisher,
    outboxes: () => findOutboxes({ client, schemas: ['tenant_*'] }),
    onOutbox({ outbox = 'The list of outboxes', ok, cause }) {
      if (ok) console.error(`${outbox} is available again`)
      else console.error(`${outbox} is unavailable:`, cause)
    },
    onFailed({ eventId }, cause, outbox) {
      console.error(`Event ${eventId} of ${outbox} has failed:`, cause)
    },
  })
  await relays.start()
  return relays
}
