import { canStartBroker, startBroker } from '@inorder/harness-brokers'
import { describe, expect, it } from 'vitest'
import { insertEvents } from '../../../packages/core/test/support/outbox-fixture.ts'
import { dashboardFixture } from '../../../packages/dashboard/test/dashboard-fixture.ts'

const patience = { timeout: 90_000, interval: 250 }

/** The publisher accepts an event of this size, but the broker does not. fauxqs stands in for SQS, because ElasticMQ ignores the limit of a queue. */
const refusals = [
  {
    title: 'Kafka',
    name: 'kafka',
    bytes: 2_000_000,
    maxEventBytes: 3_000_000,
    refusal: 'is larger than max.message.bytes',
  },
  {
    title: 'RabbitMQ',
    name: 'rabbitmq',
    bytes: 200_000,
    maxEventBytes: 1_000_000,
    refusal: 'to the max_message_size of the server',
  },
  { title: 'SQS', name: 'sns', bytes: 200_000, maxEventBytes: 1_000_000, refusal: 'must be shorter than 100000 bytes' },
] as const

describe.each(refusals)('with $title behind it, the dashboard', ({ name, bytes, maxEventBytes, refusal }) => {
  it.skipIf(!canStartBroker(name))(
    'names an outage and its end, and then an event that the broker refuses, and one that the publisher refuses',
    { timeout: 240_000 },
    async () => {
      await using broker = await startBroker(name, {
        destinations: ['orders'],
        proxied: true,
        rabbitMqSettings: { max_message_size: '100000' },
        sqsAttributes: { MaximumMessageSize: '100000' },
      })
      await using fixture = await dashboardFixture()
      const page = async (path: string): Promise<string> => (await fixture.get(path)).text.replaceAll(/<[^>]*>/g, ' ')
      const firstPage = (): Promise<string> => page('now')
      await fixture.outbox
        .relay({ publisher: await broker.publisher({ maxEventBytes }), onSignal: () => undefined })
        .start()
      await expect.poll(firstPage, patience).toContain('Healthy')

      broker.proxy?.refuse(true)
      broker.proxy?.reset()
      await insertEvents(fixture.pool, 1, {})
      await expect.poll(firstPage, patience).toMatch(/is unavailable.*Nothing is lost/s)
      broker.proxy?.refuse(false)
      await expect.poll(firstPage, patience).toMatch(/^(?!.*is unavailable)\s*Healthy/s)

      const payloadOf = (size: number): string => `convert_to(repeat('x', ${size}), 'UTF8')`
      await insertEvents(fixture.pool, 1, { key: `'large'`, payload: payloadOf(bytes) })
      await expect.poll(firstPage, patience).toContain('is held: it blocks its key')
      for (const path of ['now', 'failures', 'blocked', 'event?id=2']) expect(await page(path), path).toContain(refusal)

      await insertEvents(fixture.pool, 1, { key: `'larger'`, payload: payloadOf(maxEventBytes + 1) })
      await expect.poll(() => page('failures'), patience).toContain(`accepts at most ${maxEventBytes}`)
    },
  )
})
