import { createOutbox, fromPg, type Publisher } from '@inorder/core'
import type pg from 'pg'

export function openPeople(pool: pg.Pool, publisher: Publisher) {
  const outbox = createOutbox({ client: fromPg(pool) })
  const dayMs = 24 * 60 * 60 * 1000
  const relay = outbox.relay({ publisher, retainPublishedMs: 3 * dayMs })

  async function erasePerson(id: string): Promise<void> {
    const operator = outbox.operator({ actor: 'support' })
    const report = await operator.erase({ topic: 'people', key: id }, { reason: 'the person asked' })
    if (report.skipped > 0) throw new Error(`${report.skipped} events are still on their way. Try again.`)
  }

  return { outbox, relay, erasePerson }
}
