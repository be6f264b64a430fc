import { kafkaPublisher, kafkaReceiver } from '@inorder/relay-kafka'
import kafkajs from 'kafkajs'
import { firstUse, setting } from '../settings.ts'
import { type Broker, topic } from './broker.ts'

/** Replicas of a consumer that receive at the same time. More cannot be added without an empty topic: keys would move. */
const partitions = 6

/** One topic, a consumer group for each consumer. */
export function kafkaBroker(): Broker {
  const config = { brokers: setting('KAFKA_BROKERS').split(','), clientId: 'orders' }
  const kafka = new kafkajs.Kafka({ ...config, logLevel: kafkajs.logLevel.NOTHING, connectionTimeout: 5000 })
  return {
    publisher: () => kafkaPublisher({ config }),
    receiver: () => kafkaReceiver({ config, topic }),
    async setUp() {
      // A publisher that connects turns off a faulty timer of kafkajs, for which Node.js prints a TimeoutNegativeWarning.
      const publisher = kafkaPublisher({ config })
      await firstUse('KAFKA_BROKERS', publisher.connect(AbortSignal.timeout(30_000))).finally(() => publisher.close())
      const admin = kafka.admin({ retry: { retries: 1 } })
      try {
        await admin.connect()
        const { brokers } = await admin.describeCluster()
        const replicas = Math.min(3, brokers.length)
        const settings = {
          'cleanup.policy': 'delete',
          // An acknowledged event is on two brokers of three, and only one of these may lead.
          'min.insync.replicas': Math.max(1, replicas - 1),
          'unclean.leader.election.enable': false,
        }
        const configEntries = Object.entries(settings).map(([name, value]) => ({ name, value: String(value) }))
        const topics = [{ topic, numPartitions: partitions, replicationFactor: replicas, configEntries }]
        // The wait of kafkajs fails if the broker has not learned of the topic yet. The relay waits for it anyway.
        await admin.createTopics({ topics, waitForLeaders: false })
      } finally {
        await admin.disconnect()
      }
    },
  }
}
