import { startKafka } from '@inorder/harness'
import { afterAll, beforeAll, describe } from 'vitest'
import { positionTest, testPositions } from '../../core/test/support/position-cases.ts'
import { clients } from './clients.ts'
import { observe } from './fixture.ts'

async function startBroker() {
  const server = await startKafka()
  const config = { brokers: [server.broker] }
  return { server, config, direct: await observe(config) }
}

type Broker = Awaited<ReturnType<typeof startBroker>>

describe('the positions of an inbox', () => {
  let brokers: [Broker, Broker]

  beforeAll(async () => {
    brokers = [await startBroker(), await startBroker()]
  }, 240_000)

  afterAll(async () => {
    for (const { server, direct } of brokers) {
      await direct[Symbol.asyncDispose]()
      await server.stop()
    }
  })

  describe.each(Object.entries(clients))('with %s', (_, { kafkaReceiver }) => {
    async function open(topic: string, broker: 0 | 1) {
      const { config, direct } = brokers[broker]
      // A deleted topic would fail the calls of other tests on a shared client.
      const withOwn = async <T>(use: (own: typeof direct) => Promise<T>): Promise<T> => {
        await using own = await observe(config)
        return await use(own)
      }
      const batchOf = (labels: string[]) => ({ topic, messages: labels.map((value) => ({ value, partition: 1 })) })
      await withOwn((own) => own.createTopic(topic, 2))
      return {
        receiver: () => kafkaReceiver({ config, topic }),
        async send(...labels: string[]) {
          const producer = direct.kafka.producer()
          await producer.connect()
          await producer.send(batchOf(labels)).finally(() => producer.disconnect())
        },
        async transact(label: string, end: 'commit' | 'abort') {
          const producer = direct.kafka.producer({ transactionalId: topic, idempotent: true })
          await producer.connect()
          const transaction = await producer.transaction()
          await transaction.send(batchOf([label]))
          await transaction[end]().finally(() => producer.disconnect())
        },
        isAcknowledged: (groupId: string) =>
          withOwn(async ({ admin }) => {
            const [committed] = await admin.fetchOffsets({ groupId, topics: [topic] })
            const [own, end] = [committed?.partitions, await admin.fetchTopicOffsets(topic)].map(
              (offsets) => offsets?.find(({ partition }) => partition === 1)?.offset,
            )
            return own === end
          }),
        moveToEnd: (groupId: string) =>
          withOwn(async ({ admin }) =>
            admin.setOffsets({ groupId, topic, partitions: await admin.fetchTopicOffsets(topic) }),
          ),
        removeMarks: (groupId: string) =>
          withOwn(async ({ admin }) => {
            const [committed] = await admin.fetchOffsets({ groupId, topics: [topic] })
            await admin.setOffsets({ groupId, topic, partitions: committed?.partitions ?? [] })
          }),
        deleteMessages: () =>
          withOwn(async ({ admin }) =>
            admin.deleteTopicRecords({ topic, partitions: await admin.fetchTopicOffsets(topic) }),
          ),
        createAgain: () =>
          withOwn(async (own) => {
            await own.admin.deleteTopics({ topics: [topic] })
            await own.createTopic(topic, 2)
          }),
      }
    }

    testPositions(open)

    positionTest(open, 'the holes that transactions leave are no gap', async ({ source, inbox, expect }) => {
      const first = await inbox.start()
      await source.transact('a1', 'commit')
      await inbox.reaches('a1')
      await source.transact('a2', 'abort')
      await inbox.reaches('a1')
      await first.stop()
      await source.transact('a3', 'commit')
      await inbox.runTo('a1 a3')
      expect(inbox.said('ahead of the inbox')).toBe(false)
    })
  })
})
