import { exampleEvent as event } from '@inorder/conformance'
import type { Publisher } from '@inorder/core'
import { type KafkaServer, startKafka } from '@inorder/harness'
import type { ConsumerRunConfig, KafkaMessage } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { decodeRecord } from '../src/index.ts'
import { kafkaPublisher } from './clients.ts'
import { observe, type Observer } from './fixture.ts'

type Work = (message: KafkaMessage) => Promise<void>

/** How a consumer goes through a partition, and in which order it is then done with four events of a key. */
const ways: [string, (work: Work) => ConsumerRunConfig, number[]][] = [
  [
    'kept by a consumer that processes one record at a time',
    (work) => ({ eachMessage: ({ message }) => work(message) }),
    [0, 1, 2, 3],
  ],
  [
    // Documented for Kafka: You read with a plain Kafka client, and process records in parallel.
    'lost by one that processes several records in parallel',
    (work) => ({
      async eachBatch({ batch }) {
        await Promise.all(batch.messages.map(work))
      },
    }),
    [1, 2, 3, 0],
  ],
]

describe('the order of a key in a partition', () => {
  let server: KafkaServer
  let direct: Observer

  beforeAll(async () => {
    server = await startKafka()
    direct = await observe({ brokers: [server.broker] })
  })

  afterAll(async () => {
    await direct[Symbol.asyncDispose]()
    await server.stop()
  })

  test.each(ways)('is %s', { timeout: 60_000 }, async (_, runWith, order) => {
    const topic = `worked-on-${order.join('')}`
    await direct.createTopic(topic, 1)
    const events = Array.from({ length: 4 }, () => event({ topic }))
    const publisher = kafkaPublisher({ config: { brokers: [server.broker] } })
    await publisher.connect(AbortSignal.timeout(20_000))
    // One batch, which a consumer gets as a whole.
    expect(await publisher.publish(events, AbortSignal.timeout(20_000))).toMatchObject({ acknowledged: 4 })
    await publisher.close()

    const done: string[] = []
    const consumer = direct.kafka.consumer({ groupId: topic })
    await consumer.connect()
    await consumer.subscribe({ topic, fromBeginning: true })
    await consumer.run(
      runWith(async (message) => {
        const { eventId } = decodeRecord(message)
        // The first takes longest.
        if (eventId === events[0]?.eventId) for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate)
        done.push(eventId)
      }),
    )
    await expect.poll(() => done.length, { timeout: 20_000 }).toBe(4)
    await consumer.disconnect()
    expect(done).toEqual(order.map((index) => events[index]?.eventId))
  })

  test('is kept when partitions were added during a pause longer than metadataMaxAgeMs', async () => {
    await direct.createTopic('paused', 1)
    const publisher = kafkaPublisher({ config: { brokers: [server.broker] }, metadataMaxAgeMs: 1 })
    onTestFinished(() => publisher.close())
    await publisher.connect(AbortSignal.timeout(20_000))
    const publish = () => publisher.publish([event({ topic: 'paused', key: 'order-1' })], AbortSignal.timeout(20_000))
    await publish()
    await direct.admin.createPartitions({ topicPartitions: [{ topic: 'paused', count: 4 }] })
    await expect.poll(() => direct.admin.fetchTopicOffsets('paused')).toHaveLength(4)
    await expect.poll(publish).toMatchObject({ acknowledged: 1 })
    const used = (await direct.admin.fetchTopicOffsets('paused')).filter(({ high }) => high !== '0')
    expect(used.map(({ high }) => high)).toEqual(['1', '1'])
  })

  // Documented for Kafka: You add partitions to a topic.
  test('is reported at risk when partitions were added under a running publisher, unless their number is pinned', async () => {
    await direct.createTopic('grown', 2)
    const open = async (partitions?: number): Promise<Publisher> => {
      const options = { metadataMaxAgeMs: 1, ...(partitions === undefined ? {} : { partitions }) }
      const publisher = kafkaPublisher({ config: { brokers: [server.broker] }, ...options })
      await publisher.connect(AbortSignal.timeout(20_000))
      return publisher
    }
    const [loose, pinned] = [await open(), await open(2)]
    const publish = (by: Publisher): Promise<unknown> =>
      by.publish([event({ topic: 'grown' })], AbortSignal.timeout(20_000))
    for (const each of [loose, pinned]) await publish(each)
    await direct.admin.createPartitions({ topicPartitions: [{ topic: 'grown', count: 4 }] })
    const found = async (by: Publisher): Promise<string[]> => (await by.check()).findings.map(({ what }) => what)
    await expect.poll(() => found(loose)).toContainEqual(expect.stringContaining('(2 before, 4 now): keys have moved'))
    expect(await found(pinned)).toEqual([expect.stringContaining('one replica')])
    // The doctor gets what the publisher knows without a request, so the relay has to publish first.
    await expect
      .poll(async () => {
        await publish(loose)
        return loose.notices?.()
      })
      .toMatchObject([{ what: expect.stringContaining('(2 before, 4 now): keys have moved') as string }])
    expect(pinned.notices?.()).toEqual([])
    for (const each of [loose, pinned]) await each.close()
  })
})
