import type { Broker } from 'kafkajs'
import { type Fetched, fetchLimits, type Place, type ReadRecord } from '../reader.ts'
import { shuffled } from '../session.ts'
import { type AbortedTransaction, consumable, type TransactionalRecord } from '../transactions.ts'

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
      /** Records behind it are not returned yet, because a transaction is open. */
      readonly lastStableOffset: string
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
export async function fetchRecords(broker: Broker, places: readonly Place[]): Promise<Fetched[] | undefined> {
  const { maxBytes, partitionBytes, maxWaitMs: maxWaitTime } = fetchLimits
  const topics = places.map(({ topic, partition, from }) => ({
    topic,
    partitions: [{ partition, fetchOffset: String(from), maxBytes: places.length === 1 ? maxBytes : partitionBytes }],
  }))
  let answer: FetchAnswer
  try {
    // kafkajs shuffles the partitions, so each is sometimes the first.
    const request = { isolationLevel: readCommitted, maxWaitTime, minBytes: 1, maxBytes, topics }
    answer = (await broker.fetch(request)) as FetchAnswer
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
  const unserved: Place[] = []
  const fetched = places.map((place) => {
    const { topic, partition, from } = place
    const {
      messages = [],
      abortedTransactions = [],
      lastStableOffset = 0,
    } = answered.get(`${topic}:${partition}`) ?? {}
    const hasSome = waitMs === 0 && from < BigInt(lastStableOffset)
    if (hasSome && messages.length === 0) unserved.push(place)
    const records = consumable(messages, abortedTransactions).filter(({ offset }) => BigInt(offset) >= from)
    // Among several, a partition also gets nothing when the others have used up `maxBytes`.
    return { records, next: behind(messages, from, hasSome && places.length === 1), waitMs }
  })
  const [doubtful] = places.length === 1 ? [] : shuffled(unserved)
  if (doubtful === undefined) return fetched
  // Only a fetch of this partition alone shows whether its next batch is empty.
  const [alone] = (await fetchRecords(broker, [doubtful])) ?? []
  return fetched.map((each, index) => (places[index] === doubtful ? (alone ?? each) : each))
}

/**
 * The offset behind the fetched records. A batch may end with records that compaction removed, so the end of the batch
 * counts, not its last record. If records are available but none arrive, the batch there is empty: compaction keeps it
 * for the producer's state, and kafkajs does not report its end.
 */
export function behind(messages: readonly FetchedRecord[], from: bigint, mustHaveSome: boolean): bigint {
  const last = messages.at(-1)
  if (last === undefined) return mustHaveSome ? from + 1n : from
  const { batchContext, offset } = last
  const end =
    batchContext === undefined
      ? BigInt(offset)
      : BigInt(batchContext.firstOffset) + BigInt(batchContext.lastOffsetDelta)
  return end >= from ? end + 1n : from + 1n
}
