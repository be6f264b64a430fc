import { type DestinationReader, warnOfIgnored } from '@inorder/core'
import { Admin, type Broker } from '@platformatic/kafka'
import { checkReaderOptions, createReader, type ReaderClient, type ReaderOptions } from '../reader.ts'
import { noop } from '../session.ts'
import { accessOf, addressesOf, clientOptions, configProblems, type KafkaConfig, sortedConfig } from './config.ts'
import { guardConnections } from './connections.ts'
import { inKafkaTerms } from './errors.ts'
import { fetchRecords } from './fetch.ts'

export type KafkaReaderOptions = ReaderOptions<KafkaConfig>

/** Timeout of one answer. Only a dead connection or a frozen broker reaches it. */
const requestTimeoutMs = 30_000
const [oldest, newest] = [-2n, -1n]

/**
 * Reads topics back, each partition from its oldest record to the newest at the start of the reading. It joins no
 * consumer group and commits nothing, so it leaves no trace on the brokers; its user needs `Read` and `Describe` on the
 * topics. It waits for open transactions of other producers, and omits aborted ones.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 */
export function kafkaReader(options: KafkaReaderOptions): DestinationReader {
  const { config } = options
  checkReaderOptions(options, configProblems(config))
  warnOfIgnored('kafkaReader', sortedConfig(config).ignored)
  return createReader(options, { access: accessOf(config), open: () => createReaderClient(config) })
}

function createReaderClient(config: KafkaConfig): ReaderClient {
  const admin = new Admin({ ...clientOptions(config, requestTimeoutMs), retries: 2, retryDelay: 50 })
  const connections = guardConnections([admin.connections], addressesOf(config), requestTimeoutMs)

  async function offsetsOf(topic: string, partitions: readonly number[], timestamp: bigint): Promise<bigint[]> {
    const wanted = partitions.map((partitionIndex) => ({ partitionIndex, timestamp }))
    const [found] = await admin.listOffsets({ topics: [{ name: topic, partitions: wanted }] })
    const offsets = new Map(found?.partitions.map(({ partitionIndex, offset }) => [partitionIndex, offset]))
    return partitions.map((partition) => {
      const offset = offsets.get(partition)
      if (offset === undefined) throw new Error(`The offsets of partition ${partition} are not known`)
      return offset
    })
  }

  async function leaderOf(topic: string, partition: number): Promise<Broker | undefined> {
    const { topics, brokers } = await admin.metadata({ topics: [topic] })
    return brokers.get(topics.get(topic)?.partitions[partition]?.leader ?? -1)
  }

  return {
    async ranges(topic) {
      try {
        const { topics } = await admin.metadata({ topics: [topic], forceUpdate: true })
        const partitions = (topics.get(topic)?.partitions ?? []).map((_, partition) => partition)
        const ends = await offsetsOf(topic, partitions, newest)
        const starts = await offsetsOf(topic, partitions, oldest)
        return partitions.map((partition) => ({ partition, from: starts[partition] ?? 0n, end: ends[partition] ?? 0n }))
      } catch (error) {
        throw inKafkaTerms(error)
      }
    },
    async fetch(topic, partition, from) {
      try {
        return await fetchRecords(admin.connections, await leaderOf(topic, partition), { topic, partition, from })
      } catch (error) {
        throw inKafkaTerms(error)
      }
    },
    async close() {
      connections.destroy(new Error('The reader has finished'))
      // Nothing can be sent any more; this stops timers of the client.
      await admin.close().catch(noop)
      await connections.ended
    },
  }
}
