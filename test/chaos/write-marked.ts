import { randomUUID } from 'node:crypto'
import { createOutbox, fromPg } from '@inorder/core'
import { monotonicTime } from '@inorder/harness'
import { book } from './business-rows.ts'
import { deadlyHeader } from './faulty-publisher.ts'
import type { Fixture } from './fixture.ts'
import { fingerprintOf } from './payload.ts'

/** A hot key, so that other writers have events before and after a marked one. */
export const marked = { topic: 'a', key: 'k0', lane: 'a/k0' } as const

/** Commits an event with this header, and adds it to the ledger. Resolves with its event id. */
export async function writeMarked({ db, writers }: Fixture, tx: string, header: string): Promise<string> {
  await using outbox = createOutbox({ client: fromPg(db) })
  const { topic, key, lane } = marked
  const eventId = randomUUID()
  const event = { topic, key, eventId, payload: Buffer.from(tx), headers: { [header]: 'yes' } }
  await outbox.transaction(db, async (session) => {
    const sentAt = monotonicTime()
    await outbox.enqueue(session, event)
    await book(session, tx, [eventId])
    const [payload, deadly] = [fingerprintOf(event.payload), header === deadlyHeader]
    const events = [{ eventId, payload, lane, delayed: false, withdrawn: false, deadly, sentAt }]
    writers.ledger.hear({ kind: 'committing', tx, events })
  })
  writers.ledger.hear({ kind: 'committed', tx, at: monotonicTime() })
  return eventId
}
