import { available } from '@inorder/harness'
import { canStartBroker } from '@inorder/harness-brokers'
import { expect, test } from 'vitest'
import { fourBrokers } from '../broker-options.ts'
import { patience, play } from '../play.ts'

test.for(fourBrokers)(
  'a backfilled table equals the tables of its producer on %s',
  { timeout: patience },
  async (broker, { skip }) => {
    skip(!canStartBroker(broker) || !available('pgbouncer'))
    expect(await play(0, 'backfill', broker)).toMatchObject({
      lost: 0,
      outOfOrder: 0,
      faults: { 'backfill killed': 3, 'relay killed': 3, 'consumer killed': 6 },
    })
  },
)
