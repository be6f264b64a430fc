import { until } from './until.ts'

/** The admin client of kafkajs. */
interface Admin<Topic> {
  createTopics(options: { topics: Topic[]; waitForLeaders: boolean }): Promise<unknown>
  listTopics(): Promise<string[]>
  fetchTopicOffsets(topic: string): Promise<unknown>
}

/**
 * Creates topics and waits for their leaders. The broker learns of a topic only after it has answered, and the wait of kafkajs
 * fails until then.
 */
export async function createKafkaTopics<Topic extends { readonly topic: string }>(
  admin: Admin<Topic>,
  topics: NoInfer<Topic>[],
): Promise<void> {
  await admin.createTopics({ topics, waitForLeaders: false })
  for (const { topic } of topics) {
    const lead = async (): Promise<void> => {
      // A question that names an unknown topic also fails the other calls that this client has in flight.
      if (!(await admin.listTopics()).includes(topic)) throw new Error(`The broker does not know the topic ${topic}`)
      await admin.fetchTopicOffsets(topic)
    }
    await until(lead, { timeoutMs: 20_000, everyMs: 50 })
  }
}
