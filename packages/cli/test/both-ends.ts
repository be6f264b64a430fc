import { onTestFinished } from 'vitest'
import {
  type ConsumerFixture,
  consumerFixture,
  effect,
  labelOf,
  message,
  type Replica,
} from '../../core/test/support/consumer-fixture.ts'
import { type DatabaseFixture, databaseFixture } from './database.ts'
import type { Ended } from './terminal.ts'

export interface Ends {
  readonly shop: DatabaseFixture
  readonly billing: ConsumerFixture
  readonly replica: Replica
  /** Publishes events, each in its own transaction. Labels are as in `a1 a2 b1`. */
  readonly send: (labels: string, columns?: Record<string, string>) => Promise<void>
  /** Delivers them in this order. */
  readonly deliver: (labels: string) => Promise<void>
  readonly verify: (...flags: string[]) => Promise<Ended>
}

export const published = { status: `'published'`, published_at: 'clock_timestamp()', type: `'placed'` }

/** The types that the consumer does not need. */
export const ignored = { viewed: null, refunded: null }

/** An outbox and a consumer without a broker between them. */
export async function bothEnds(): Promise<Ends> {
  const [shop, billing] = [await databaseFixture(), await consumerFixture()]
  onTestFinished(() => shop.pool.end())
  onTestFinished(() => billing[Symbol.asyncDispose]())
  const replica = await billing.started({
    maxAttempts: 1,
    handlers: {
      ...ignored,
      placed: (event, context) =>
        labelOf(event) === 'p1' ? Promise.reject(new Error('no customer')) : effect(event, context),
    },
  })
  return {
    shop,
    billing,
    replica,
    async send(labels, columns) {
      for (const label of labels.split(' '))
        await shop.insert(1, { ...published, key: `'${label.charAt(0)}'`, payload: `'${label}'`, ...columns })
    },
    async deliver(labels) {
      for (const label of labels.split(' ')) {
        const { rows } = await shop.pool.query<object>(
          'select event_id "eventId", topic, key, type, created_at "createdAt" from outbox.events where payload = $1',
          [label],
        )
        await replica.store([message(label, rows[0])])
      }
      await replica.drain()
    },
    verify: (...flags) => shop.cli('verify', '--consumer', `billing=${billing.url}`, '--grace', '0', ...flags),
  }
}
