import { canStartBroker } from '@inorder/harness-brokers'
import { expect, test } from 'vitest'
import { fourBrokers } from '../broker-options.ts'
import { patience, play } from '../play.ts'
import { serverOf } from './command.ts'

test.for(fourBrokers)(
  'after consumers, topics and producers have joined on %s, all tables are equal, and only late consumers have waited',
  { timeout: patience },
  async (broker, { skip }) => {
    skip(!canStartBroker(serverOf(broker)))
    expect(await play(0, 'joins', broker)).toMatchObject({ lost: 0, outOfOrder: 0, broken: [] })
  },
)
