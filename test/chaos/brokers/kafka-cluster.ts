import { startKafkaCluster } from '@inorder/harness'
import { kafkaReader } from '@inorder/relay-kafka'
import { topics } from '../event-mix.ts'
import { readArrivals } from '../broker.ts'
import { createTopics, sendForeign } from './kafka.ts'
import { type BrokerPlan, serverBreakages } from './real-broker.ts'

/** Three nodes and three replicas of each partition. An acknowledged event is on at least two. */
export const kafkaCluster: BrokerPlan = {
  needs: ['kafka'],
  title: 'Kafka, three nodes',
  async start(open) {
    const [first, second, third] = await startKafkaCluster(3)
    if (first === undefined || second === undefined || third === undefined)
      throw new Error('three nodes were asked for')
    const nodes = [first, second, third].map((node) => open.use(node))
    const brokers = nodes.map(({ broker }) => broker)
    await createTopics(brokers, 3, 3, { 'min.insync.replicas': '2' })
    let turn = 0
    const next = (): typeof first => nodes[turn++ % nodes.length] ?? first
    return {
      address: { kind: 'kafka', brokers },
      proxy: undefined,
      read: () => readArrivals(kafkaReader({ config: { brokers }, topics })),
      sendForeign: (topic, text) => sendForeign(brokers, topic, text),
      breakages: {
        // Each node leads a third of the partitions.
        'leader killed': (wait) => serverBreakages(next()).killed(wait),
        'leader paused': (wait) => serverBreakages(next()).paused(wait),
        async 'leader restarted'(wait) {
          await wait()
          await next().restart()
        },
        async 'too few replicas in sync'(wait) {
          const [one, other] = [next(), next()]
          await Promise.all([one.kill(), other.kill()])
          await wait()
          await Promise.all([one.restart(), other.restart()])
        },
      },
    }
  },
}
