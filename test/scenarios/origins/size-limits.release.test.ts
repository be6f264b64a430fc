import { exampleEvent } from '@inorder/conformance'
import type { OutboxEvent, Publisher } from '@inorder/core'
import { anybody, type Broker, canStartBroker, startBroker } from '@inorder/harness-brokers'
import { sqsFifoPublisher } from '@inorder/relay-sqs-fifo'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { readAll } from '../brokers/read-all.ts'

const origin = '123456789012@1767312379536123'
const withPayload = (bytes: number): Partial<OutboxEvent> => ({ payload: Buffer.from(`"${'x'.repeat(bytes)}"`) })
const headersOf = (count: number): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`h${index}`, 'x']))

/** Publishes the largest event that would fit without an origin, and one that is 200 bytes smaller. Returns the origins that arrive. */
async function originsAtTheLimit(
  broker: Broker,
  publisher: Publisher,
  partOf: (bytes: number) => Partial<OutboxEvent>,
): Promise<unknown[]> {
  const topic = `limit-${crypto.randomUUID()}`
  await broker.create([topic])
  await publisher.connect(AbortSignal.timeout(30_000))
  onTestFinished(() => publisher.close())
  const eventOf = (bytes: number): OutboxEvent => exampleEvent({ topic, id: '1', origin: undefined, ...partOf(bytes) })
  let most = 0
  for (let step = 2 ** 20; step >= 1; step /= 2)
    if (publisher.validate?.(eventOf(most + step)) === undefined) most += step

  const events = [most, most - 200].map((bytes) => ({ ...eventOf(bytes), origin }))
  for (const event of events) {
    expect(publisher.validate?.(event)).toBeUndefined()
    expect(await publisher.publish([event], AbortSignal.timeout(30_000))).toMatchObject({ acknowledged: 1 })
  }
  const arrived = (await readAll(await broker.reader([topic]))).map(({ event }) => event)
  expect(arrived.map(({ headers }) => headers)).toEqual(events.map(({ headers }) => headers))
  expect(arrived.map(({ payload }) => payload?.length)).toEqual(events.map(({ payload }) => payload?.length))
  return arrived.map((event) => event.origin)
}

describe.skipIf(!canStartBroker('sqs'))('on SQS', () => {
  let broker: Broker
  beforeAll(async () => {
    broker = await startBroker('sqs')
  }, 120_000)
  afterAll(() => broker[Symbol.asyncDispose]())

  test.each([
    [0, {}],
    [1, {}],
    [50, {}],
    [1, { format: 'structured' as const }],
    [1, { cloudEvents: { source: '/shop' } }],
  ])(
    'an event with %i headers and the options %j goes without its origin if only that does not fit',
    async (count, options) => {
      const config = { ...anybody, endpoint: `http://127.0.0.1:${broker.server.port}` }
      const publisher = sqsFifoPublisher({ config, queue: ({ topic }) => `${topic}.fifo`, ...options })
      const partOf = (bytes: number) => ({ ...withPayload(bytes), headers: headersOf(count) })
      expect(await originsAtTheLimit(broker, publisher, partOf)).toEqual([undefined, origin])
    },
  )
})

test.skipIf(!canStartBroker('kafka'))(
  'on Kafka an event goes without its origin if only that does not fit',
  async () => {
    await using broker = await startBroker('kafka', { durable: false })
    expect(await originsAtTheLimit(broker, await broker.publisher(), withPayload)).toEqual([undefined, origin])
  },
)

test.skipIf(!canStartBroker('rabbitmq'))(
  'on RabbitMQ the origin takes no room from the headers of an event',
  async () => {
    await using broker = await startBroker('rabbitmq', { durable: false })
    const partOf = (bytes: number) => ({ headers: { long: 'x'.repeat(bytes) } })
    expect(await originsAtTheLimit(broker, await broker.publisher(), partOf)).toEqual([origin, origin])
  },
)
