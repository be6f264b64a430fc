import { createKafkaTopics, startKafka, startKafkaCluster, startProxy } from '@inorder/harness'
import kafkajs from 'kafkajs'
import { type BrokerOptions, serverFaults, type StartedBroker } from './broker.ts'

export async function kafka(open: AsyncDisposableStack, { proxied }: BrokerOptions): Promise<StartedBroker> {
  // Clients connect to the address that the broker advertises, so the proxy needs its port before the broker starts.
  const proxy = proxied ? open.use(await startProxy(1)) : undefined
  const server = open.use(await startKafka(proxy && { advertisedPort: proxy.port }))
  proxy?.retarget(server.port)
  return { ...accessTo([`127.0.0.1:${(proxy ?? server).port}`]), server, proxy, faults: serverFaults(server) }
}

export async function kafkaCluster(open: AsyncDisposableStack): Promise<StartedBroker> {
  const nodes = (await startKafkaCluster(3)).map((node) => open.use(node))
  const [server] = nodes
  if (server === undefined) throw new Error('The Kafka cluster has no node.')
  let turn = 0
  const next = (): typeof server => nodes[turn++ % nodes.length] ?? server
  return {
    ...accessTo(nodes.map(({ broker }) => broker)),
    server,
    proxy: undefined,
    faults: {
      // Each node leads a third of the partitions.
      'leader killed': (meanwhile) => serverFaults(next()).killed(meanwhile),
      'leader paused': (meanwhile) => serverFaults(next()).paused(meanwhile),
      'leader restarted': (meanwhile) => meanwhile().then(() => next().restart()),
      async 'too few replicas in sync'(meanwhile) {
        const [one, other] = [next(), next()]
        await Promise.all([one.kill(), other.kill()])
        await meanwhile()
        await Promise.all([one.restart(), other.restart()])
      },
    },
  }
}

/**
 * Each node leads three partitions of a topic, so that their batches share requests. A partition has a replica on each node, and
 * an acknowledged event is on a majority of the nodes.
 */
function accessTo(brokers: string[]): Omit<StartedBroker, 'server' | 'proxy' | 'faults'> {
  const retry = { retries: 10, initialRetryTime: 50 }
  const client = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, retry })
  const configEntries = [{ name: 'min.insync.replicas', value: String(Math.ceil(brokers.length / 2)) }]
  const layout = { numPartitions: 3 * brokers.length, replicationFactor: brokers.length, configEntries }
  return {
    address: { kind: 'kafka', brokers },
    variables: { KAFKA_BROKERS: brokers.join() },
    create: (topics) =>
      connected(client.admin(), (admin) =>
        createKafkaTopics(
          admin,
          topics.map((topic) => ({ topic, ...layout })),
        ),
      ),
    remove: (topic) => connected(client.admin(), (admin) => admin.deleteTopics({ topics: [topic] })),
    send: (topic, messages) =>
      connected(client.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner }), (producer) =>
        producer.send({ topic, messages: messages.map(({ body, ...rest }) => ({ ...rest, value: body })) }),
      ),
  }
}

async function connected<Client extends kafkajs.Admin | kafkajs.Producer>(
  client: Client,
  use: (client: Client) => Promise<unknown>,
): Promise<void> {
  await client.connect()
  await use(client).finally(() => client.disconnect())
}
