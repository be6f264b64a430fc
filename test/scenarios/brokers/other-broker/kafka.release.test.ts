import { available, createKafkaTopics, type KafkaServer, startKafka } from '@inorder/harness'
import kafkajs, { type Admin } from 'kafkajs'
import { afterAll, beforeAll, describe, test } from 'vitest'
import { clients } from '../../../../packages/relay-kafka/test/clients.ts'
import { testEveryBroker } from './every-broker.ts'
import { type NamedBroker, needsPerson, openShop, type TwoBrokers, usualName } from './shop.ts'

describe.skipIf(!available('kafka', { own: true }))('a relay to Kafka', () => {
  const open = new AsyncDisposableStack()
  type Cluster = { readonly server: KafkaServer; readonly admin: Admin }
  let clusters: Record<keyof TwoBrokers, Cluster>

  async function start(): Promise<Cluster> {
    const server = open.use(await startKafka())
    const admin = new kafkajs.Kafka({ brokers: [server.broker], logLevel: kafkajs.logLevel.NOTHING }).admin()
    await open.adopt(admin, () => admin.disconnect()).connect()
    return { server, admin }
  }

  function brokersOf(publisher: (broker: string) => ReturnType<NamedBroker['publisher']>): TwoBrokers {
    const named = ({ server, admin }: Cluster): NamedBroker => ({
      publisher: (host) => publisher(`${host}:${server.port}`),
      create: (topic) => createKafkaTopics(admin, [{ topic, numPartitions: 1 }]),
      count: async (topic) => Number((await admin.fetchTopicOffsets(topic))[0]?.high),
    })
    return { production: named(clusters.production), other: named(clusters.other) }
  }

  beforeAll(async () => {
    clusters = { production: await start(), other: await start() }
  }, 240_000)
  afterAll(() => open.disposeAsync())

  describe.each(Object.entries(clients))('with %s', (_, { kafkaPublisher }) => {
    testEveryBroker(() => brokersOf((broker) => kafkaPublisher({ config: { brokers: [broker] } })))
  })

  test('knows its hosts also if a function of kafkajs gives them', async () => {
    const brokers = brokersOf((broker) => clients.kafkajs.kafkaPublisher({ config: { brokers: () => [broker] } }))
    const shop = await openShop(brokers)
    await (await shop.running(brokers.production, usualName)).stop()
    await needsPerson(await shop.start(brokers.other, 'localhost'))
  })
})
