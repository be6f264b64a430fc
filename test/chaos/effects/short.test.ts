import { available } from '@inorder/harness'
import { expect, test } from 'vitest'
import { patience, play } from '../play.ts'

// Runs with every change. `npm run nightly -- effects` runs the full campaign on each broker.

test.skipIf(!available('redis', { own: true }))(
  'each event takes effect once and in order while relays, consumers, Redis and both databases fail',
  { timeout: patience },
  async () => {
    const verdict = await play(0, 'effects', 'redis', '--short')
    expect(verdict).toMatchObject({ applied: verdict.events, lost: 0, doubled: 0, outOfOrder: 0 })
    // The inbox had duplicates to drop, a pause outlasted a lease, and the poison event had events to block.
    const some = expect.toSatisfy((count: number) => count > 0) as unknown
    expect(verdict).toMatchObject({ consumers: { duplicates: some, leasesLost: some }, poison: { waited: some } })
    expect(verdict.events).toBeGreaterThan(500)
    expect(Object.keys(verdict.faults)).toHaveLength(16)
  },
)
