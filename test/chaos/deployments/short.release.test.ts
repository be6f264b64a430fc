import { available } from '@inorder/harness'
import { expect, test } from 'vitest'
import { patience, play } from '../play.ts'

// `npm run nightly -- deployments` runs the full campaign.

test.skipIf(!available('redis', { own: true }))(
  'each event takes effect once and in order, or is skipped by a replica that ignores its type, while versions are deployed and rolled back',
  { timeout: patience },
  async () => {
    const some = expect.toSatisfy((count: number) => count > 0) as unknown
    expect(await play(0, 'deployments', '--short')).toMatchObject({
      broken: [],
      waited: some,
      rightlySkipped: some,
      faults: { 'replica killed': some, 'replica stopped': some },
    })
  },
)
