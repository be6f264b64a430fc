import { once } from 'node:events'
import { expect, it } from 'vitest'
import { relayMany } from '../../src/entries/many.ts'
import { createOutbox, fromPg } from '../../src/index.ts'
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

it.each(['createOutbox', 'relay', 'relayMany'])('the logger of %s gets the failure of an event', async (owner) => {
  await using fixture = await outboxFixture()
  const lines: string[] = []
  const logger = { warn: () => undefined, error: (text: string) => lines.push(text) }
  const client = fromPg(fixture.pool)
  const publisher = testPublisher(() => ({ acknowledged: 0, failure: { kind: 'permanent', cause: 'too large' } }))
  await using outbox = createOutbox({ client, ...(owner === 'createOutbox' && { logger }) })
  await outbox.transaction(fixture.pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: {} }))
  await using relay =
    owner === 'relayMany'
      ? relayMany({ outboxes: [{ client }], publisher, logger })
      : outbox.relay({ publisher, ...(owner === 'relay' && { logger }) })
  await relay.start()
  await expect
    .poll(() => lines)
    .toEqual([expect.stringMatching(/^Outbox outbox: event 1 \(orders\/a\) failed.*too large/)])
})
