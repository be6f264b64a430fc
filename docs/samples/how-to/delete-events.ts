import { createOutbox, fromPg, type Publisher } from '@inorder/core'
import type pg from 'pg'

export function openOutbox(pool: pg.Pool, publisher: Publisher) {
  const outbox = createOutbox({ client: fromPg(pool) })
  const dayMs = 24 * 60 * 60 * 1000
  const relay = outbox.relay({ publisher, retainPublishedMs: 3 * dayMs })
  return { outbox, relay }
}
