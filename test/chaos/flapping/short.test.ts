import { expect, test } from 'vitest'
import { canStartBroker } from '@inorder/harness-brokers'
import { patience, play } from '../play.ts'

// This test runs with every change. The release run plays all cases, in full.release.test.ts.

test.skipIf(!canStartBroker('sqs'))(
  'a relay keeps up with a plain loop while SQS comes and goes',
  { timeout: patience },
  async () => {
    const verdict = await play(0, 'flapping', 'relay-sqs-errors', '--seconds', '30')
    expect(verdict).toMatchObject({ cases: [{ name: 'relay-sqs-errors' }] })
  },
)
