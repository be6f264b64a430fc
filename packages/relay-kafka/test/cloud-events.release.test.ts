import { exampleEvent as event } from '@inorder/conformance'
import { type KafkaServer, startKafka } from '@inorder/harness'
import { type CloudEvent, Kafka } from 'cloudevents'
import type { KafkaMessage } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { decodeRecord } from '../src/index.ts'
import { kafkaPublisher } from './clients.ts'
import { observe, type Observer } from './fixture.ts'

const source = 'https://shop.example/orders'
const traceparent = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01'

describe('kafkaPublisher with cloudEvents', () => {
  let server: KafkaServer
  let direct: Observer

  beforeAll(async () => {
    server = await startKafka()
    direct = await observe({ brokers: [`127.0.0.1:${server.port}`] })
  })

  afterAll(async () => {
    await direct[Symbol.asyncDispose]()
    await server.stop()
  })

  /** Publishes to a separate topic and returns what a plain consumer receives. */
  async function throughKafka(topic: string, parts: Parameters<typeof event>[0][]): Promise<KafkaMessage[]> {
    await direct.createTopic(topic, 1)
    const publisher = kafkaPublisher({ config: { brokers: [`127.0.0.1:${server.port}`] }, cloudEvents: { source } })
    const signal = AbortSignal.timeout(20_000)
    await publisher.connect(signal)
    const run = parts.map((part) => event({ ...part, topic }))
    expect((await publisher.publish(run, signal)).failure).toBeUndefined()
    await publisher.close()
    const consumer = direct.kafka.consumer({ groupId: topic })
    await consumer.connect()
    await consumer.subscribe({ topic, fromBeginning: true })
    const messages: KafkaMessage[] = []
    await new Promise<void>((resolve, reject) => {
      const eachMessage = ({ message }: { message: KafkaMessage }): Promise<void> => {
        if (messages.push(message) === parts.length) resolve()
        return Promise.resolve()
      }
      consumer.run({ eachMessage }).catch(reject)
    })
    await consumer.disconnect()
    return messages
  }

  test('publishes records that the CloudEvents SDK reads as the enqueued event', async () => {
    const one = event({ id: '42', headers: { traceparent, tenant: 'a' }, payload: Buffer.from('{"total":10}') })
    const [message] = await throughKafka('binary', [one])
    const headers = textsOf(message)
    const [read] = [
      Kafka.toEvent({ ...message, key: String(message?.key), headers, body: message?.value } as never),
    ].flat()
    const parsed = read as CloudEvent<unknown>
    expect(parsed.validate()).toBe(true)
    expect(parsed).toMatchObject({
      specversion: '1.0',
      id: one.eventId,
      source,
      type: one.type,
      subject: one.key,
      time: one.createdAt.toISOString(),
      datacontenttype: 'application/json',
      sequence: '00000000000000000042',
      partitionkey: one.key,
      traceparent,
      data: { total: 10 },
    })
  })

  test('publishes a tombstone as a null value, and its headers are read back unchanged', async () => {
    const parts = [{ payload: null }, { payload: Buffer.from([0, 255]), headers: { tenant: 'a' } }]
    const messages = await throughKafka('tombstones', parts)
    expect(messages.map(({ value }) => value)).toEqual([null, Buffer.from([0, 255])])
    expect(messages.map((message) => textsOf(message).ce_specversion)).toEqual(['1.0', '1.0'])
    const read = await direct.read('tombstones')
    expect(read).toMatchObject([{ payload: null, headers: {} }, { headers: { tenant: 'a' } }])
    expect(read[1]?.headers).toEqual({ tenant: 'a' })
    expect(messages.map((message) => decodeRecord(message).eventId)).toEqual(read.map(({ eventId }) => eventId))
  })
})

test('an event with a header that collides with an attribute is permanent, and the events before it are sent', () => {
  const publisher = kafkaPublisher({ config: { brokers: ['127.0.0.1:1'] }, cloudEvents: { source } })
  expect(publisher.validate?.(event({ headers: { ce_id: 'mine' } }))?.reason).toContain('The header ce_id')
  expect(publisher.validate?.(event())).toBeUndefined()
})

test('an event for which an option returns no text is permanent', () => {
  const cloudEvents = { source, type: () => 7 as never }
  const publisher = kafkaPublisher({ config: { brokers: ['127.0.0.1:1'] }, cloudEvents })
  expect(publisher.validate?.(event())?.reason).toContain('attribute type')
})

test('a source that is not a URI reference is refused when the publisher is created', () => {
  const options = { config: { brokers: ['127.0.0.1:1'] }, cloudEvents: { source: 'two words' } }
  expect(() => kafkaPublisher(options)).toThrow(/cloudEvents must be .*source must be a URI-reference/)
})

function textsOf(message: KafkaMessage | undefined): Record<string, string> {
  return Object.fromEntries(Object.entries(message?.headers ?? {}).map(([name, value]) => [name, String(value)]))
}
