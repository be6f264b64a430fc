import { available } from '@inorder/harness'
import { canStartBroker } from '@inorder/harness-brokers'
import { expect, test } from 'vitest'
import { fourBrokers } from '../broker-options.ts'
import { serverOf } from '../joins/command.ts'
import { patience, play } from '../play.ts'

test.for(fourBrokers)(
  'backfills on %s leave the tables of the producers, and one follow-up effect for each change',
  { timeout: patience },
  async (broker, { skip }) => {
    skip(!canStartBroker(serverOf(broker)) || !available('pgbouncer'))
    expect(await play(0, 'backfill', broker)).toMatchObject({
      lost: 0,
      outOfOrder: 0,
      faults: { 'backfill killed': 4, 'relay killed': 4, 'consumer killed': 8 },
    })
  },
)
