import { setTimeout as delay } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { consumerFixture, handReceiver } from '../../support/consumer-fixture.ts'

it('a consumer begins to receive although every check of its broker takes over 30 seconds', async () => {
  await using fixture = await consumerFixture()
  const replica = await fixture.started({
    receiver: { ...handReceiver(), check: ({ signal }) => delay(31_000, undefined, { signal }) },
  })
  await expect.poll(() => replica.health().receiver.status, { timeout: 80_000, interval: 500 }).toBe('receiving')
})
