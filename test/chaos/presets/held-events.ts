import { setTimeout as delay } from 'node:timers/promises'
import { createOutbox, fromPg } from '@inorder/core'
import type pg from 'pg'
import type { Preset } from '../preset.ts'
import { untilPublished } from '../rest.ts'
import { repeatedly } from '../tempo.ts'

/** Events run out of attempts and block their keys until an operator requeues them, while other sessions lock rows. */
export const heldEvents: Preset = {
  name: 'held-events',
  about: 'events are held after two attempts and requeued, while another session locks rows',
  fixture: { rejected: 0.25, maxAttempts: 2 },
  async injectFaults({ db, random, faults, writers }, until) {
    await using outbox = createOutbox({ client: fromPg(db) })
    const operator = outbox.operator({ actor: 'chaos' })
    const requeue = async (): Promise<void> => {
      const { changed } = await operator.requeue({ status: 'held' })
      if (changed > 0) faults.strike('held events requeued')
    }
    const often = { random, minMs: 50, maxMs: 300 }
    await Promise.all([repeatedly(often, until, requeue), repeatedly(often, until, () => lockRows(db))])
    // Events are held until the last one is published, so the operator stays until then.
    await writers.stop()
    const published = new AbortController()
    const rest = untilPublished(db, 60_000, published.signal).finally(() => {
      published.abort()
    })
    await Promise.all([rest, repeatedly(often, published.signal, requeue)])
  },
}

/** Like a forgotten psql session. */
async function lockRows(db: pg.Pool): Promise<void> {
  const client = await db.connect()
  await client.query('begin')
  await client.query(
    `select from outbox.events where status = 'pending' order by id desc limit 3 for update skip locked`,
  )
  await delay(30)
  await client.query('commit')
  client.release()
}
