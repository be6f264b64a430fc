import { startKafka, until } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { positionTest, testPositions } from '../../core/test/support/position-cases.ts'
import { clients } from './clients.ts'
import { observe } from './fixture.ts'

async function startBroker() {
  const server = await startKafka()
  const config = { brokers: [server.broker] }
  return { server, config, direct: await observe(config) }
}

const patience = { timeout: 60_000, interval: 200 }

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
          withOwn(async ({ admin }) => {
            // A member that has stopped during a rebalance stays in its group until its session expires.
            const state = async () => (await admin.describeGroups([groupId])).groups[0]?.state
            await until(async () => expect(['Empty', 'Dead']).toContain(await state()), { timeoutMs: 90_000 })
            await admin.setOffsets({ groupId, topic, partitions: await admin.fetchTopicOffsets(topic) })
          }),
        removeMarks: (groupId: string) =>
          withOwn(async ({ admin }) => {
            const [committed] = await admin.fetchOffsets({ groupId, topics: [topic] })
            await admin.setOffsets({ groupId, topic, partitions: committed?.partitions ?? [] })
          }),
        deleteMessages: () =>
          withOwn(async ({ admin }) =>
            admin.deleteTopicRecords({ topic, partitions: await admin.fetchTopicOffsets(topic) }),
          ),
        deleteGroup: (groupId: string) => withOwn(({ admin }) => admin.deleteGroups([groupId])),
        /** Starts an ordinary consumer of kafkajs in this group, and resolves with it once it has joined. */
        async previousClient(groupId: string) {
          const consumer = direct.kafka.consumer({ groupId, maxWaitTimeInMs: 200 })
          await consumer.subscribe({ topic, fromBeginning: true })
          await consumer.run({ eachMessage: () => Promise.resolve() })
          return consumer
        },
        createAgain: () =>
          withOwn(async (own) => {
            await own.admin.deleteTopics({ topics: [topic] })
            await own.createTopic(topic, 2)
          }),
      }
    }

    testPositions(open)

    positionTest(
      open,
      'a group that has only lost its offsets reads again, and reports no damage',
      async ({ name, source, inbox, expect }) => {
        await source.send('a1')
        await inbox.runTo('a1')
        await source.deleteGroup(name)
        await source.send('a2')
        await inbox.runTo('a1 a2')
        expect(await inbox.damage()).toEqual([])
      },
    )

    positionTest(
      open,
      'a consumer that takes a group over repeats nothing that the previous client has read meanwhile',
      async ({ name, source, inbox, expect }) => {
        const previous = await source.previousClient(name)
        const readsItself = (label: string) =>
          source.send(label).then(() => expect.poll(() => source.isAcknowledged(name), patience).toBe(true))
        await readsItself('a1')
        const first = await inbox.start()
        await expect.poll(() => inbox.column('table inbox_billing.positions'), patience).not.toEqual([])
        const restore = await inbox.backUp()
        await readsItself('a2')
        await previous.disconnect()
        await source.send('a3')
        await inbox.reaches('a3')
        expect([inbox.said('has moved the group'), inbox.said('ahead of the inbox')]).toEqual([true, false])
        // A backup from before the inbox's first message still leads back to that message, and no further.
        await first.stop()
        await restore()
        await source.send('a4')
        await inbox.runTo('a3 a4')
      },
    )

    for (const [how, options] of [
      ['without startAt', {}],
      ['with startAt', { startAt: new Date(Date.now() - 3_600_000) }],
    ] as const)
      for (const unread of [['a2'], []])
        positionTest(
          open,
          `a consumer ${how} whose offsets and records have expired reports ${unread.length} losses`,
          async ({ name, source, inbox, expect }) => {
            await source.send('a1')
            await inbox.runTo('a1', options)
            for (const label of unread) await source.send(label)
            await Promise.all([source.deleteMessages(), source.deleteGroup(name)])
            await source.send('a3')
            await inbox.runTo('a1 a3', options)
            expect(await inbox.held()).toEqual(
              unread.map(() => expect.stringContaining('deleted the offsets 1 to 1') as string),
            )
          },
        )

    positionTest(
      open,
      'a running consumer with startAt reads the first records of a topic that is created again',
      async ({ source, inbox }) => {
        const receiver = source.receiver()
        let mayConnect = Promise.resolve()
        await source.send('old1', 'old2')
        await inbox.start({
          startAt: 'now',
          receiver: { ...receiver, check: (context) => mayConnect.then(() => receiver.check?.(context)) },
        })
        await source.send('a1')
        await inbox.reaches('a1')
        // The new topic has its records before the consumer connects again.
        mayConnect = source.createAgain().then(() => source.send('a2', 'a3', 'a4'))
        await mayConnect
        await inbox.reaches('a1 a2 a3 a4')
      },
    )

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
