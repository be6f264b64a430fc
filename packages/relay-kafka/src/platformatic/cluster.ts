import { Admin, type Broker, type Callback, type Connection } from '@platformatic/kafka'
import { noop } from '@inorder/core/internal/kit'
import type { Range } from '../reader.ts'
import { addressesOf, clientOptions, type KafkaConfig } from './config.ts'
import { guardConnections } from './connections.ts'
import { inKafkaTerms } from './errors.ts'

/** One connection to each broker, for requests that the reader and the receiver send themselves. */
export interface OpenCluster {
  readonly admin: Admin
  readonly connect: (broker: Broker | undefined) => Promise<Connection>
  readonly ranges: (topic: string, since?: Date) => Promise<Range[]>
  readonly close: () => Promise<void>
}

const [oldest, newest] = [-2n, -1n]

/** Connects with its first request. */
export function openCluster(config: KafkaConfig, requestTimeoutMs: number): OpenCluster {
  const admin = new Admin({ ...clientOptions(config, requestTimeoutMs), retries: 2, retryDelay: 50 })
  const pool = admin.connections
  const connections = guardConnections([pool], addressesOf(config), requestTimeoutMs)
  const get = pool.get.bind(pool) as (broker: Broker | undefined, callback: Callback<Connection>) => void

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

  return {
    admin,
    connect: (broker) =>
      new Promise((resolve, reject) => {
        get(broker, (error, connection) => {
          if (connection === undefined) reject(error ?? new Error('The client gave no connection'))
          else resolve(connection)
        })
      }),
    async ranges(topic, since) {
      try {
        const { topics } = await admin.metadata({ topics: [topic], forceUpdate: true })
        const partitions = (topics.get(topic)?.partitions ?? []).map((_, partition) => partition)
        const ends = await offsetsOf(topic, partitions, newest)
        const starts = await offsetsOf(topic, partitions, BigInt(since?.getTime() ?? oldest))
        return partitions.map((partition) => ({ partition, from: starts[partition] ?? 0n, end: ends[partition] ?? 0n }))
      } catch (error) {
        throw inKafkaTerms(error)
      }
    },
    async close() {
      connections.destroy(new Error('The client was closed'))
      // Nothing can be sent any more; this stops timers of the client.
      await admin.close().catch(noop)
      await connections.ended
    },
  }
}
