import type { DestinationReader } from '@inorder/core'
import { warnOfIgnored } from '@inorder/core/internal/kit'
import { checkReaderOptions, createReader, type ReaderClient, type ReaderOptions } from '../reader.ts'
import { openCluster } from './cluster.ts'
import { accessOf, configProblems, type KafkaConfig, sortedConfig } from './config.ts'
import { inKafkaTerms } from './errors.ts'
import { fetchRecords } from './fetch.ts'

export type KafkaReaderOptions = ReaderOptions<KafkaConfig>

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
  return createReader(options, { access: accessOf(config), open: (timeoutMs) => createReaderClient(config, timeoutMs) })
}

function createReaderClient(config: KafkaConfig, requestTimeoutMs: number): ReaderClient {
  const { admin, connect, ranges, close } = openCluster(config, requestTimeoutMs)
  return {
    ranges,
    close,
    async fetch(topic, partition, from) {
      try {
        const { topics, brokers } = await admin.metadata({ topics: [topic] })
        const leader = await connect(brokers.get(topics.get(topic)?.partitions[partition]?.leader ?? -1))
        return (await fetchRecords(leader, [{ topic, partition, from }]))?.[0]
      } catch (error) {
        throw inKafkaTerms(error)
      }
    },
  }
}
