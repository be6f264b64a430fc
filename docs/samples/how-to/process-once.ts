import { createInbox, createOutbox, fromPg } from '@inorder/core'
import type pg from 'pg'

export interface Message {
  readonly eventId: string
  readonly key: string | null
}

/** Resolves when the message may be acknowledged to the broker. */
export function openBilling(pool: pg.Pool) {
  const inbox = createInbox({ client: fromPg(pool) })
  const outbox = createOutbox({ client: fromPg(pool) })
  return {
    inbox,
    async consume({ eventId, key }: Message): Promise<'done' | 'done before'> {
      const { duplicate } = await outbox.transaction((tx) =>
        inbox.processOnce(tx, { consumer: 'billing', eventId }, () =>
          tx.query('insert into invoices (order_id, about) values ($1, $2)', [key, 'order.placed']),
        ),
      )
      return duplicate ? 'done before' : 'done'
    },
    close: () => outbox.close(),
    /** Run this once a day. Ids stay twice as long as published events, because a replay can send those again. */
    forget: () => inbox.purge({ consumer: 'billing', retentionMs: 14 * 24 * 3600 * 1000 }),
  }
}
