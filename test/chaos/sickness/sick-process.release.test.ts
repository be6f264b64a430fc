import { available } from '@inorder/harness'
import { canStartBroker } from '@inorder/harness-brokers'
import { describe, expect, test } from 'vitest'
import { patience, play } from '../play.ts'
import { hasReleasedCores } from '../released-core.ts'

// A run mostly waits for the default leases, so two runs at a time do not starve each other.
describe.each([
  [
    ['rabbitmq-quorum', ''],
    ['redis', '--pooled --released'],
  ],
  [
    ['kafka', ''],
    ['sqs', ''],
  ],
] as const)('with the default options', (...runs) => {
  for (const [broker, flags] of runs) {
    const canRun = canStartBroker(broker) && (flags === '' || (available('pgbouncer') && hasReleasedCores()))
    test
      .skipIf(!canRun)
      .concurrent(
        `every key advances while one of three processes is sick, on ${broker} ${flags}`,
        { timeout: 2 * patience },
        async () => {
          const verdict = await play(0, 'effects', broker, '--sick', '--short', ...(flags.match(/\S+/g) ?? []))
          expect(verdict).toMatchObject({ applied: verdict.events, lost: 0, doubled: 0, outOfOrder: 0 })
          expect(verdict.events).toBeGreaterThan(1000)
        },
      )
  }
})
