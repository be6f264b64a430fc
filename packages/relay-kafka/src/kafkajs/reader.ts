import { type DestinationReader, warnOfIgnored } from '@inorder/core'
import type { Cluster, KafkaConfig } from 'kafkajs'
import { checkReaderOptions, createReader, type Range, type ReaderClient, type ReaderOptions } from '../reader.ts'
import { noop } from '../session.ts'
import { type Client, createClient } from './client.ts'
import { accessOf, configProblems, sortedConfig } from './config.ts'
import { fetchRecords } from './fetch.ts'

export type KafkaReaderOptions = ReaderOptions<KafkaConfig>

/** Timeout of one answer. Only a dead connection or a frozen broker reaches it. */
const requestTimeoutMs = 30_000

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
  const client = createClient(config, requestTimeoutMs)
  const cluster = clusterOf(client)
  let connecting: Promise<void> | undefined

  async function clusterWith(topic: string): Promise<Cluster> {
    await (connecting ??= cluster.connect())
    await cluster.addTargetTopic(topic)
    return cluster
  }

  return {
    ranges: async (topic) => rangesOf(await clusterWith(topic), topic),
    fetch: async (topic, partition, from) => fetchRecords(await clusterWith(topic), topic, partition, from),
    async close() {
      client.destroy(new Error('The reader has finished'))
      // Nothing can be sent any more; this stops timers of the client.
      await cluster.disconnect().catch(noop)
      await client.ended
    },
  }
}

async function rangesOf(cluster: Cluster, topic: string): Promise<Range[]> {
  const partitions = cluster.findTopicPartitionMetadata(topic).map(({ partitionId }) => ({ partition: partitionId }))
  const [lows, highs] = [new Map<number, bigint>(), new Map<number, bigint>()]
  for (const [offsets, fromBeginning] of [
    [highs, false],
    [lows, true],
  ] as const) {
    const [found] = await cluster.fetchTopicsOffset([{ topic, partitions, fromBeginning }])
    for (const { partition, offset } of found?.partitions ?? []) offsets.set(partition, BigInt(offset))
  }
  return partitions.map(({ partition }) => {
    const [from, end] = [lows.get(partition), highs.get(partition)]
    if (from === undefined || end === undefined) throw new Error(`The offsets of partition ${partition} are not known`)
    return { partition, from, end }
  })
}

/**
 * kafkajs exposes the cluster behind a consumer to partition assigners. Nothing is assigned here: no group is joined,
 * which would need rights and a clean-up.
 */
function clusterOf({ kafka }: Client): Cluster {
  const found: Cluster[] = []
  kafka.consumer({
    groupId: 'inorder-reader',
    allowAutoTopicCreation: false,
    // The end of a partition is then that of all records, not the start of an open transaction.
    readUncommitted: true,
    partitionAssigners: [
      ({ cluster }) => {
        found.push(cluster)
        return {
          name: 'none',
          version: 0,
          assign: async () => [],
          protocol: () => ({ name: 'none', metadata: Buffer.alloc(0) }),
        }
      },
    ],
  })
  const [cluster] = found
  if (cluster === undefined) throw new Error('kafkajs gave no cluster to the assigner of partitions')
  return cluster
}
