import type { Arrival, DestinationReader } from '@inorder/core'
import { createKafkaTopics, until } from '@inorder/harness'
import kafkajs, { type Admin, type Kafka, type KafkaConfig } from 'kafkajs'
import type { KafkaRecord } from '../src/index.ts'
import { kafkaReader } from './clients.ts'

const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, logLevel, ResourcePatternTypes } = kafkajs

/** A plain client next to the publisher, to read and change the cluster. */
export interface Observer extends AsyncDisposable {
  readonly kafka: Kafka
  readonly admin: Admin
  /** Creates a topic with `partitions` partitions and waits for its leaders. */
  readonly createTopic: (topic: string, partitions?: number, config?: Record<string, string>) => Promise<void>
  /** Waits until `count` access rules are in force: the broker applies a change after it was answered. */
  readonly rulesInForce: (count: number) => Promise<void>
  /** All records of a topic, partition by partition. */
  readonly arrivals: (topic: string) => Promise<Arrival[]>
  readonly read: (topic: string) => Promise<KafkaRecord[]>
}

export async function observe(where: KafkaConfig): Promise<Observer> {
  const config = { ...where, logLevel: logLevel.NOTHING }
  const kafka = new kafkajs.Kafka({ ...config, retry: { retries: 10, initialRetryTime: 50 } })
  const admin = kafka.admin()
  await admin.connect()
  const arrivals = (topic: string): Promise<Arrival[]> => all(kafkaReader({ config, topics: [topic] }))
  return {
    kafka,
    admin,
    arrivals,
    async createTopic(topic, partitions = 3, settings = {}) {
      const configEntries = Object.entries(settings).map(([name, value]) => ({ name, value }))
      await createKafkaTopics(admin, [{ topic, numPartitions: partitions, configEntries }])
    },
    async rulesInForce(count) {
      const all = {
        resourceType: AclResourceTypes.ANY,
        resourcePatternType: ResourcePatternTypes.ANY,
        operation: AclOperationTypes.ANY,
        permissionType: AclPermissionTypes.ANY,
      }
      const look = async (): Promise<void> => {
        const { resources } = await admin.describeAcls(all)
        const found = resources.flatMap(({ acls }) => acls).length
        if (found !== count) throw new Error(`${found} access rules are in force instead of ${count}`)
      }
      await until(look, { timeoutMs: 20_000 })
    },
    read: async (topic) =>
      (await arrivals(topic)).flatMap((each) => ('event' in each ? [each.event as KafkaRecord] : [])),
    [Symbol.asyncDispose]: () => admin.disconnect(),
  }
}

/** Everything that a reader finds. */
export async function all(reader: DestinationReader, signal = new AbortController().signal): Promise<Arrival[]> {
  const found: Arrival[] = []
  for await (const arrival of reader.read(signal)) found.push(arrival)
  return found
}
