import { available } from '@inorder/harness'
import { canStartBroker } from '@inorder/harness-brokers'
import { describe, expect, test } from 'vitest'
import { patience, play } from '../play.ts'

// short.test.ts has Redis. `npm run nightly -- effects` runs the full campaign on each broker.

describe.each(['rabbitmq-quorum', 'rabbitmq-classic', 'kafka', 'sqs'] as const)('on %s', (broker) => {
  test.skipIf(!canStartBroker(broker))(
    'each event takes effect once and in order while relays, consumers, the broker and both databases fail',
    { timeout: patience },
    async () => {
      const verdict = await play(0, 'effects', broker, '--short')
      expect(verdict).toMatchObject({ applied: verdict.events, lost: 0, doubled: 0, outOfOrder: 0 })
      expect(verdict.events).toBeGreaterThan(500)
    },
  )
})

test.skipIf(!available('redis', { own: true }) || !available('pgbouncer'))(
  'each event takes effect once and in order through the same faults, with Drizzle behind PgBouncer',
  { timeout: patience },
  async () => {
    const verdict = await play(0, 'effects', 'redis', '--short', '--pooled')
    expect(verdict).toMatchObject({ applied: verdict.events, lost: 0, doubled: 0, outOfOrder: 0 })
  },
)
