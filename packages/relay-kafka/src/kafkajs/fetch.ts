import type { Broker } from 'kafkajs'
import { type Fetched, fetchLimits, type Place, type ReadRecord } from '../reader.ts'
import { type AbortedTransaction, consumable, type TransactionalRecord } from '../transactions.ts'
import { endOfEmptyBatches, keepingBatches } from './empty-batches.ts'

/** The fields used of a record that kafkajs fetched; its types do not define the answer. */
export interface FetchedRecord extends ReadRecord, Omit<TransactionalRecord, 'batchContext'> {
  readonly batchContext?: NonNullable<TransactionalRecord['batchContext']> & {
    readonly firstOffset: string
    readonly lastOffsetDelta: number
  }
}

interface FetchAnswer {
  /** How long the broker delays this client for its quota, in milliseconds. It returns no records then. */
  readonly clientSideThrottleTime?: number
  readonly responses: readonly {
    readonly topicName: string
    readonly partitions: readonly {
      readonly partition: number
      readonly abortedTransactions?: readonly AbortedTransaction[]
      readonly messages: readonly FetchedRecord[]
    }[]
  }[]
}

const readCommitted = 1

/**
 * Fetches partitions of one leader, even if compaction or a transaction left nothing to read there. The results have the
 * order of `places`. Undefined when one of the partitions has no such offset.
 */
export async function fetchRecords(
  broker: Broker,
  places: readonly Place[],
  maxBytes: number = fetchLimits.maxBytes,
): Promise<Fetched[] | undefined> {
  const { partitionBytes, maxWaitMs: maxWaitTime } = fetchLimits
  const topics = places.map(({ topic, partition, from }) => ({
    topic,
    partitions: [{ partition, fetchOffset: String(from), maxBytes: places.length === 1 ? maxBytes : partitionBytes }],
  }))
  const { keeping, batchesOf } = keepingBatches(broker)
  let answer: FetchAnswer
  try {
    // kafkajs shuffles the partitions, so each is sometimes the first.
    const request = { isolationLevel: readCommitted, maxWaitTime, minBytes: 1, maxBytes, topics }
    answer = (await keeping.fetch(request)) as FetchAnswer
  } catch (error) {
    if (error instanceof Error && error.name === 'KafkaJSOffsetOutOfRange') return undefined
    throw error
  }
  const waitMs = answer.clientSideThrottleTime ?? 0
  const answered = new Map(
    answer.responses.flatMap(({ topicName, partitions }) =>
      partitions.map((each) => [`${topicName}:${each.partition}`, each] as const),
    ),
  )
  return places.map(({ topic, partition, from }) => {
    const { messages = [], abortedTransactions = [] } = answered.get(`${topic}:${partition}`) ?? {}
    const records = consumable(messages, abortedTransactions).filter(({ offset }) => BigInt(offset) >= from)
    return { records, next: behind(messages, from, batchesOf(`${topic}:${partition}`)), waitMs }
  })
}

/**
 * The offset behind what arrived. A batch may end with records that compaction removed, so the end of the batch counts, not
 * its last record. An answer without a batch proves nothing: Kafka also gives it when a read of tiered storage is slow.
 */
export function behind(messages: readonly FetchedRecord[], from: bigint, batches: Buffer | undefined): bigint {
  const last = messages.at(-1)
  const { firstOffset, lastOffsetDelta = 0 } = last?.batchContext ?? { firstOffset: last?.offset }
  const end = firstOffset === undefined ? endOfEmptyBatches(batches) : BigInt(firstOffset) + BigInt(lastOffsetDelta)
  return end >= from ? end + 1n : from
}
