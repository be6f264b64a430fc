import type { DestinationReader } from '@inorder/core'
import { warnOfIgnored } from '@inorder/core/internal/kit'
import type { KafkaConfig } from 'kafkajs'
import { checkReaderOptions, createReader, type ReaderClient, type ReaderOptions } from '../reader.ts'
import { openCluster } from './cluster.ts'
import { accessOf, configProblems, sortedConfig } from './config.ts'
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
  const { knowing, ranges, close } = openCluster(config, requestTimeoutMs)
  return {
    ranges,
    close,
    async fetch(topic, partition, from) {
      const cluster = await knowing(topic)
      const [nodeId] = Object.keys(cluster.findLeaderForPartitions(topic, [partition]))
      if (nodeId === undefined) throw new Error(`Partition ${partition} no longer exists`)
      return (await fetchRecords(await cluster.findBroker({ nodeId }), [{ topic, partition, from }]))?.[0]
    },
  }
}
