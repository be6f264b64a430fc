import { expect, it, onTestFinished } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { consumerFixture, handReceiver, labelOf, message } from '../../support/consumer-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

/** A real outbox and its relay. The test decides which of the published messages reach a consumer that starts after them. */
async function ends() {
  const fixture = await consumerFixture()
  const outbox = createOutbox({ client: fromPg(fixture.pool) })
  onTestFinished(() => outbox.close().then(fixture[Symbol.asyncDispose]))
  await outbox.migrate()
  const published: ReturnType<typeof message>[] = []
  const rejectedKeys = new Set<string | null>()
  const publisher = testPublisher((batch) => {
    if (batch.some(({ key }) => rejectedKeys.has(key)))
      return { acknowledged: 0, failure: { kind: 'rejected', cause: new Error('no such key') } }
    published.push(...batch.map((sent) => message(labelOf(sent), sent)))
    return { acknowledged: batch.length }
  })

  async function publish(labels: string[], maxEventBytes = Infinity): Promise<void> {
    for (const label of labels)
      await outbox.transaction((tx) =>
        outbox.enqueue(tx, { topic: 'orders', key: label.charAt(0), payload: Buffer.from(label) }),
      )
    const capabilities = { ...publisher.capabilities, maxEventBytes }
    await outbox.relay({ publisher: { ...publisher, capabilities }, maxAttempts: 1, onSignal() {} }).drain()
  }

  async function join() {
    const receiver = { ...handReceiver(), isEphemeral: false }
    const replica = await fixture.started({ receiver })
    return async function deliver(): Promise<string[]> {
      await receiver.store(published.splice(0))
      await replica.drain()
      return (await fixture.effects()).toSorted()
    }
  }
  return {
    rejectedKeys,
    publish,
    join,
    loseMessages: () => published.splice(0),
    operator: outbox.operator({ actor: 'jane' }),
  }
}

it('an event that is too large does not begin its topic, so nobody waits for it', async () => {
  const { publish, join } = await ends()
  await publish(['a very large event'], 10)
  await publish(['b1'])
  expect(await (await join())()).toEqual(['b1'])
})

it.each([1, 2])(
  'the wait for a first event that its publisher has rejected ends with its requeue number %i',
  async (requeues) => {
    const { rejectedKeys, publish, join, operator } = await ends()
    rejectedKeys.add('a')
    await publish(['a1', 'b1'])
    const deliver = await join()
    expect(await deliver()).toEqual([])
    for (let round = 1; round <= requeues; round++) {
      if (round === requeues) rejectedKeys.clear()
      await operator.requeue({ topic: 'orders' })
      await publish([])
    }
    expect(await deliver()).toEqual(['a1', 'b1'])
  },
)

it.each(['at once', 'after a requeue'])(
  'the replay of a first event that was published %s ends no wait, because other keys may lack their past',
  async (when) => {
    const { rejectedKeys, publish, join, loseMessages, operator } = await ends()
    if (when === 'after a requeue') rejectedKeys.add('a')
    await publish(['a1', 'b1'])
    rejectedKeys.clear()
    await operator.requeue({ topic: 'orders' })
    await publish([])
    expect(loseMessages()).toHaveLength(2)
    const deliver = await join()
    expect(await operator.replay({ topic: 'orders', key: 'a' })).toMatchObject({ changed: 1 })
    await publish(['b2'])
    expect(await deliver()).toEqual([])
  },
)
