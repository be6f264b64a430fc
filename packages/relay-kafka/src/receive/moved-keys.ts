import type { ReceiverContext } from '@inorder/core'
import { howToAddPartitions } from '../findings.ts'
import type { Place, Range, ReadRecord } from '../reader.ts'
import { decodeRecord, partitionOfKey } from '../record.ts'
import { type GroupClient, inTime } from './group-client.ts'

/**
 * Notices events that were written before partitions were added, and are read after relays began to use those. A later event of the
 * key can overtake them. The record itself shows that, so it also works if the consumer was down during the change.
 */
export class MovedKeys {
  readonly #client: GroupClient
  readonly #damage: ReceiverContext['damage']
  /** The partitions of each topic at the last look. */
  readonly #ranges = new Map<string, readonly Range[]>()
  /** How many partitions a topic had at its last report. */
  readonly #reported = new Map<string, number>()

  constructor(client: GroupClient, damage: ReceiverContext['damage']) {
    this.#client = client
    this.#damage = damage
  }

  /** Reads the partitions of a topic, and remembers them. */
  async ranges(topic: string, signal: AbortSignal): Promise<readonly Range[]> {
    const ranges = await inTime(this.#client.ranges(topic), signal)
    this.#ranges.set(topic, ranges)
    return ranges
  }

  async check({ topic, partition }: Place, records: readonly ReadRecord[], signal: AbortSignal): Promise<void> {
    const known = this.#ranges.get(topic) ?? []
    if (this.#reported.get(topic) === known.length || !hasMovedKey(records, partition, known)) return
    // The record may be newer than what is known here. kafkajs learns of new partitions only with the leaders.
    await inTime(this.#client.leaders(topic), signal)
    const ranges = await this.ranges(topic, signal)
    if (!hasMovedKey(records, partition, ranges)) return
    this.#reported.set(topic, ranges.length)
    await this.#damage?.(
      `The topic ${topic} grew to ${ranges.length} partitions while it had unread events, so those of a key may take effect out of order.`,
      `Check the effects of the events around that change. ${howToAddPartitions}.`,
      `${topic} has ${ranges.length} partitions`,
    )
  }
}

/** A relay may use only the first partitions (its option `partitions`), but at least those that have ever had a record. */
function hasMovedKey(records: readonly ReadRecord[], partition: number, ranges: readonly Range[]): boolean {
  if (records.length === 0) return false
  const used = Math.max(0, ...ranges.filter(({ end }) => end > 0n).map((each) => each.partition)) + 1
  const counts = Array.from({ length: ranges.length - used + 1 }, (_, more) => used + more)
  return records.some((record) => {
    const { key } = record
    return key !== null && counts.every((count) => partitionOfKey(key, count) !== partition) && isEvent(record)
  })
}

/** Other producers may choose partitions in another way. */
function isEvent(record: ReadRecord): boolean {
  try {
    decodeRecord(record)
    return true
  } catch {
    return false
  }
}
