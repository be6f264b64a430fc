import { once } from 'node:events'
import { expect, it } from 'vitest'
import { outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

it('a relay without onSignal warns once that it cannot connect to its broker', async () => {
  await using fixture = await outboxFixture()
  const warnings: string[] = []
  const note = ({ name, message }: Error): void => {
    if (name === 'InorderWarning') warnings.push(message)
  }
  process.on('warning', note)
  let tries = 0
  const refused = testPublisher(() => ({ acknowledged: 0 }), {
    connect() {
      tries += 1
      return Promise.reject(new Error('connect ECONNREFUSED redis://user:hidden@localhost'))
    },
  })
  const first = once(process, 'warning')
  const relay = fixture.outbox.relay({ publisher: refused })
  await relay.start()
  await first
  await expect.poll(() => tries).toBeGreaterThan(2)
  await relay.stop()
  process.off('warning', note)
  expect(warnings).toEqual([
    expect.stringMatching(/^Outbox outbox: test is unavailable: .*ECONNREFUSED redis:\/\/\*\*\*@localhost/),
  ])
})
