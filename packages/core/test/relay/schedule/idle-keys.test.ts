import { expect, it } from 'vitest'
import type { Failure } from '../../../src/index.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

const answers: Readonly<Record<string, Failure>> = {
  rejected: { kind: 'rejected', cause: new Error('no') },
  'no answer': { kind: 'unknown', cause: new Error('timeout') },
  'destination is down': { kind: 'unavailable', destination: 'down', cause: new Error('connection refused') },
}

it('the health of a relay shows why keys publish nothing', async () => {
  await using fixture = await outboxFixture(({ key }) => answers[key ?? ''], {
    publisher: { destination: ({ key }) => (key === 'destination is down' ? 'down' : 'up') },
  })
  await fixture.enqueue(...Object.keys(answers).map((key) => ({ key, payload: 'x' })))
  await using relay = fixture.relay({ backoffMinMs: 60_000, breakerMinMs: 60_000 })
  await relay.start()
  await expect.poll(() => relay.health().waitingKeys).toEqual({ blocked: 1, uncounted: 1, destination: 1, reading: 0 })
})
