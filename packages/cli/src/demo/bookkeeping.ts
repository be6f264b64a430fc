import { fromPg, type OutboxEvent, type Receiver } from '@inorder/core'
import { type Consumer, type ConsumerSignal, createConsumer } from '@inorder/core/consumer'
import type pg from 'pg'
import { consumerName } from './demo-database.ts'

// The consumer of the shop: it writes one row for each event. The table has no unique constraint, so it would show a
// doubled effect.

export interface BookkeepingOptions {
  readonly pool: pg.Pool
  readonly receiver: Receiver
  readonly leaseMs: number
  /** Runs in the transaction of a handler, after its write. */
  readonly beforeCommit?: (event: OutboxEvent) => Promise<void>
  readonly onApplied: (eventId: string) => void
  readonly onSignal?: (signal: ConsumerSignal) => void
}

export function createBookkeeping(options: BookkeepingOptions): Consumer {
  const { pool, receiver, leaseMs, beforeCommit, onApplied, onSignal } = options
  return createConsumer({
    name: consumerName,
    client: fromPg(pool),
    db: pool,
    receiver,
    handlers: {},
    async otherwise(event, { tx }) {
      await tx.query('insert into inorder_demo_shop.effects (event_id) values ($1)', [event.eventId])
      await beforeCommit?.(event)
    },
    leaseMs,
    traceHandler: ({ event }, run) => run().then(() => onApplied(event.eventId)),
    // Without an observer, the consumer would print a warning about the outage that the demo has announced.
    onSignal: (signal) => onSignal?.(signal),
  })
}

/** The event id of each row that the consumer wrote, oldest first. */
export async function readEffects(db: pg.Pool): Promise<string[]> {
  const { rows } = await db.query<{ id: string }>(
    'select event_id::text id from inorder_demo_shop.effects order by number',
  )
  return rows.map(({ id }) => id)
}
