import kafkajs from 'kafkajs'

const weekMs = 7 * 24 * 3600 * 1000

/** Creates the topic unless it exists. Its number of partitions stays: more of them would move keys. */
export async function createTopic(cluster: kafkajs.KafkaConfig, topic: string): Promise<void> {
  const admin = new kafkajs.Kafka({ ...cluster, logLevel: kafkajs.logLevel.NOTHING }).admin()
  await admin.connect()
  try {
    const { brokers } = await admin.describeCluster()
    const replicas = Math.min(3, brokers.length)
    const config = {
      'cleanup.policy': 'delete',
      // Longer than a consumer can be down.
      'retention.ms': weekMs,
      // An acknowledged event is on two brokers of three, and only one of these may lead.
      'min.insync.replicas': Math.max(1, replicas - 1),
      'unclean.leader.election.enable': false,
    }
    const configEntries = Object.entries(config).map(([name, value]) => ({ name, value: String(value) }))
    const topics = [{ topic, numPartitions: 6, replicationFactor: replicas, configEntries }]
    // The wait of kafkajs fails if the broker has not learned of the topic yet. The relay waits for it anyway.
    await admin.createTopics({ topics, waitForLeaders: false })
  } finally {
    await admin.disconnect()
  }
}
