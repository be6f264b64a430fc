import { randomUUID } from 'node:crypto'
import { startKafka } from '@inorder/harness'
import { afterAll, beforeAll, describe, test } from 'vitest'
import { answerOf } from '../src/failure.ts'
import * as kafkaJsConfig from '../src/kafkajs/config.ts'
import * as kafkaJs from '../src/kafkajs/group-client.ts'
import * as platformatic from '../src/platformatic/group-client.ts'
import type { GroupClient, Member } from '../src/receive/group-client.ts'
import { groupAnswers } from '../src/receive/problems.ts'
import { createReceiver } from '../src/receiver.ts'
import { type Observer, observe } from './fixture.ts'
import { connect } from './receiver-connection.ts'

const clients = {
  kafkajs: (broker: string) => kafkaJs.createGroupClient({ brokers: [broker] }, 60_000),
  platformatic: (broker: string) => platformatic.createGroupClient({ bootstrapBrokers: [broker] }, 60_000),
}
/** A replica that waited for its former member would not continue within the time of a test. */
const sessionTimeoutMs = 300_000
const patience = { timeout: 30_000 }

const open = new AsyncDisposableStack()
let broker: string
let direct: Observer
beforeAll(async () => {
  broker = open.use(await startKafka()).broker
  direct = open.use(await observe({ brokers: [broker] }))
}, 240_000)
afterAll(() => open.disposeAsync())

describe.each(Object.entries(clients))(
  'a replica over %s whose LeaveGroup is lost with its connection',
  (_, openClient) => {
    /** Returns a receiver whose requests reach Kafka, except for its LeaveGroup. `joins` has the answer to each of its joins. */
    function replicaOf(topic: string) {
      const joins: Member[] = []
      function withoutLeave(): GroupClient {
        const client = openClient(broker)
        return {
          ...client,
          async coordinator(groupId) {
            const coordinator = await client.coordinator(groupId)
            return {
              ...coordinator,
              join: (request) => coordinator.join(request).then((joined) => (joins.push(joined), joined)),
              leave: () => Promise.reject(new Error('connection reset')),
            }
          },
        }
      }
      const openAdmin = (): never => {
        throw new Error('These tests make no check.')
      }
      const cluster = { access: kafkaJsConfig.accessOf({ brokers: [broker] }), openAdmin, open: withoutLeave }
      return { joins, receiver: createReceiver({ config: {}, topic, sessionTimeoutMs }, cluster) }
    }

    test('continues at once, and Kafka refuses a late commit of the lost connection', {
      timeout: 120_000,
    }, async (context) => {
      const { expect } = context
      const topic = `t${randomUUID()}`
      await direct.createTopic(topic, 2)
      const producer = direct.kafka.producer()
      await producer.connect()
      context.onTestFinished(() => producer.disconnect())
      const send = (value: string) =>
        producer.send({ topic, messages: [0, 1].map((partition) => ({ value, partition })) })
      const offsets = async (): Promise<unknown> =>
        (await direct.admin.fetchOffsets({ groupId: topic, topics: [topic] }))[0]?.partitions.map(
          ({ offset }) => offset,
        )

      // Kafka begins a new generation whenever the leader joins again, so the lost replica must be another member.
      const [leader, follower] = [replicaOf(topic), replicaOf(topic)]
      connect(context, leader.receiver, topic)
      await expect.poll(offsets, patience).toEqual(['0', '0'])
      const lost = connect(context, follower.receiver, topic)
      await expect.poll(() => follower.joins.length, patience).toBe(1)
      await send('before')
      await expect.poll(lost.ids, patience).toEqual(['before'])
      await expect.poll(offsets, patience).toEqual(['1', '1'])
      const [former] = follower.joins.slice(-1) as [Member]
      await lost.stop()

      const next = connect(context, follower.receiver, topic)
      await send('after')
      await expect.poll(next.ids, patience).toEqual(['after'])
      await expect.poll(offsets, patience).toEqual(['2', '2'])
      expect(follower.joins.at(-1)?.memberId).toBe(former.memberId)

      const late = openClient(broker)
      context.onTestFinished(() => late.close())
      await late.leaders(topic)
      const places = [0, 1].map((partition) => ({ topic, partition, from: 1n }))
      const refusal = await (await late.coordinator(topic)).commit(former, places).catch((error: unknown) => error)
      expect([answerOf(refusal), await offsets()]).toEqual([groupAnswers.illegalGeneration, ['2', '2']])
    })
  },
)
