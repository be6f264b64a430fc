import type { ReceiverContext } from '@inorder/core'
import type { Place } from '../reader.ts'
import { type GroupClient, inTime } from './group-client.ts'

/** Where `startAt` lets the group begin. */
export interface Start extends Place {
  /** Whether the partition had a record of that time or later. */
  readonly isRecord: boolean
}

interface Asker extends Pick<ReceiverContext, 'name' | 'startAt'> {
  readonly client: GroupClient
}

const keyOf = ({ name, startAt }: Asker, topic: string): string => JSON.stringify([name, startAt, topic])

/**
 * Turns the time of `startAt` into offsets.
 *
 * The first answer is kept until the group has offsets. So a record that comes after the consumer's start counts, whatever time its producer
 * gives it. If the group later has no offsets again, the topic may be a new one, in which those numbers mean other records.
 */
export class Starts {
  readonly #first = new Map<string, readonly Start[] | 'outdated'>()

  /** The first check of a consumer calls this. */
  async fix(asker: Asker, topic: string, signal: AbortSignal): Promise<void> {
    if (!this.#first.has(keyOf(asker, topic))) await this.of(asker, topic, signal)
  }

  /** The list is empty without `startAt`. A partition that is newer than the list is read from its oldest record. */
  async of(asker: Asker, topic: string, signal: AbortSignal): Promise<readonly Start[]> {
    if (asker.startAt === undefined) return []
    const key = keyOf(asker, topic)
    const first = this.#first.get(key)
    if (typeof first === 'object') return first
    const ranges = await inTime(asker.client.ranges(topic, asker.startAt), signal)
    const starts = ranges.map(({ partition, from, end }) => ({
      topic,
      partition,
      from: from < 0n ? end : from,
      isRecord: from >= 0n,
    }))
    if (!this.#first.has(key)) this.#first.set(key, starts)
    return starts
  }

  /** Kafka has answered with these offsets of the group. */
  sawOffsets(asker: Asker, topic: string, committed: readonly Place[]): void {
    if (committed.some(({ from }) => from >= 0n)) this.#first.set(keyOf(asker, topic), 'outdated')
  }
}
