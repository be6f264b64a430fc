import type { Cluster, KafkaConfig } from 'kafkajs'
import { noop } from '@inorder/core/internal/kit'
import type { Range } from '../reader.ts'
import { type Client, createClient } from './client.ts'

/** The brokers behind a consumer of kafkajs, for requests that the reader and the receiver send themselves. */
export interface OpenCluster {
  /** The connected cluster, with the metadata of this topic. */
  readonly knowing: (topic: string) => Promise<Cluster>
  readonly ranges: (topic: string, since?: Date) => Promise<Range[]>
  readonly close: () => Promise<void>
}

/** Connects with its first request. */
export function openCluster(config: KafkaConfig, requestTimeoutMs: number): OpenCluster {
  const client = createClient(config, requestTimeoutMs)
  const cluster = clusterOf(client)
  let connecting: Promise<void> | undefined

  async function knowing(topic: string): Promise<Cluster> {
    await (connecting ??= cluster.connect())
    await cluster.addTargetTopic(topic)
    return cluster
  }

  return {
    knowing,
    ranges: async (topic, since) => rangesOf(await knowing(topic), topic, since),
    async close() {
      client.destroy(new Error('The client was closed'))
      // Nothing can be sent any more; this stops timers of the client.
      await cluster.disconnect().catch(noop)
      await client.ended
    },
  }
}

async function rangesOf(cluster: Cluster, topic: string, since: Date | undefined): Promise<Range[]> {
  const partitions = cluster.findTopicPartitionMetadata(topic).map(({ partitionId }) => ({ partition: partitionId }))
  const [lows, highs] = [new Map<number, bigint>(), new Map<number, bigint>()]
  for (const [offsets, where] of [
    [highs, { fromBeginning: false }],
    [lows, since === undefined ? { fromBeginning: true } : { fromTimestamp: since.getTime() }],
  ] as const) {
    const [found] = await cluster.fetchTopicsOffset([{ topic, partitions, ...where }])
    for (const { partition, offset } of found?.partitions ?? []) offsets.set(partition, BigInt(offset))
  }
  return partitions.map(({ partition }) => {
    const [from, end] = [lows.get(partition), highs.get(partition)]
    if (from === undefined || end === undefined) throw new Error(`The offsets of partition ${partition} are not known`)
    return { partition, from, end }
  })
}

/**
 * kafkajs exposes the cluster behind a consumer to partition assigners. That consumer never runs, and joins no
 * group.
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
