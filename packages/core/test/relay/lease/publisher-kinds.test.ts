import { expect, it } from 'vitest'
import { wrapPublisher } from '../../../src/entries/adapter.ts'
import { handlerPublisher } from '../../../src/entries/handlers.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

const ofBroker = { publisher: { kind: 'kafka' } }
const jobs = (name?: string) => handlerPublisher({ jobs: () => undefined }, name === undefined ? {} : { name })

it('a relay is refused beside a relay of its group with another kind of publisher, until that relay has stopped', async () => {
  await using fixture = await outboxFixture(undefined, ofBroker)
  const broker = await fixture.polling()
  const publisher = wrapPublisher(jobs(), { around: (_, send) => send() })
  for (const how of ['start', 'drain'] as const)
    await expect(fixture.relay({ publisher })[how]()).rejects.toMatchObject({
      code: 'TOPICS_OVERLAP',
      message: expect.stringMatching(/kind handlers, .* kind kafka.* its own group and topics/) as string,
    })
  await broker.stop()
  expect((await fixture.polling({ publisher })).health().slots).toBe(256)
})

it('of two relays with different kinds that start at the same time, one is refused', async () => {
  await using fixture = await outboxFixture(undefined, ofBroker)
  const starts = await Promise.allSettled([fixture.relay().start(), fixture.relay({ publisher: jobs() }).start()])
  expect(starts.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
})

it('publishers with other names, or without a kind, share a group', async () => {
  await using fixture = await outboxFixture()
  for (const options of [{ publisher: jobs('one') }, { publisher: jobs('two') }, {}])
    await fixture.relay(options).start()
  expect((await fixture.pool.query('select from outbox.relays')).rowCount).toBe(3)
})

it('different kinds run side by side if each has its own group and topics', async () => {
  await using fixture = await outboxFixture(undefined, ofBroker)
  await fixture.polling({ topics: ['orders'] })
  await fixture.polling({ publisher: jobs(), group: 'jobs', topics: ['jobs'] })
  await fixture.enqueue({ payload: 'order' }, { topic: 'jobs', payload: 'job' })
  await expect.poll(() => fixture.states()).toEqual({ published: 2 })
  expect(fixture.delivered).toEqual(['order'])
})
