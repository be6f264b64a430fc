import { exampleEvent as event } from '@inorder/conformance'
import { type CloudEvent, Kafka } from 'cloudevents'
import type { GetMessage } from 'amqplib'
import { describe, expect, test } from 'vitest'
import { decodeMessage, rabbitMqPublisher } from '../src/index.ts'
import { publish, setUpBench } from './fixture.ts'

const source = 'https://shop.example/orders'
const traceparent = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01'

describe('rabbitMqPublisher with cloudEvents', async () => {
  const { observer, connected } = await setUpBench()

  async function throughRabbitMq(queue: string, part: Parameters<typeof event>[0]): Promise<GetMessage> {
    await observer.createQueue(queue)
    const publisher = await connected({ cloudEvents: { source } })
    expect(await publish(publisher, [event({ ...part, topic: queue })])).toMatchObject({ acknowledged: 1 })
    const message = await observer.channel.get(queue, { noAck: true })
    if (message === false) throw new Error(`Nothing in ${queue}`)
    return message
  }

  test('publishes messages that the CloudEvents SDK reads as the enqueued event', async () => {
    const one = event({ id: '42', headers: { traceparent, tenant: 'a' }, payload: Buffer.from('{"total":10}') })
    const { content, properties } = await throughRabbitMq('cloud-events', one)
    // The prefix is that of the Kafka binding, and so is the reader of it.
    const headers: Record<string, string> = {
      ...(properties.headers as Record<string, string>),
      'content-type': String(properties.contentType),
    }
    const [read] = [Kafka.toEvent({ key: one.key, value: content, headers, body: content } as never)].flat()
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
    expect(headers.ce_partitionkey).toBe(one.key)
  })

  test('publishes messages that are read back with their headers, and a tombstone as a tombstone', async () => {
    const tombstone = await throughRabbitMq('cloud-tombstones', { payload: null, headers: { tenant: 'a' } })
    expect(decodeMessage(tombstone)).toMatchObject({ payload: null })
    expect(decodeMessage(tombstone).headers).toEqual({ tenant: 'a' })
  })
})

test('an event with a header that collides with an attribute is permanent', () => {
  const publisher = rabbitMqPublisher({ url: 'amqp://127.0.0.1:1', exchange: '', cloudEvents: { source } })
  expect(publisher.validate?.(event({ headers: { ce_id: 'mine' } }))?.reason).toContain('The header ce_id')
  expect(publisher.validate?.(event())).toBeUndefined()
})

test('an event for which an option returns no text is permanent', () => {
  const cloudEvents = { source, type: () => 7 as never }
  const publisher = rabbitMqPublisher({ url: 'amqp://127.0.0.1:1', exchange: '', cloudEvents })
  expect(publisher.validate?.(event())?.reason).toContain('attribute type')
})

test('a source that is not a URI reference is refused when the publisher is created', () => {
  const options = { url: 'amqp://127.0.0.1:1', exchange: '', cloudEvents: { source: '' } }
  expect(() => rabbitMqPublisher(options)).toThrow(/cloudEvents must be .*source must be a URI-reference/)
})
