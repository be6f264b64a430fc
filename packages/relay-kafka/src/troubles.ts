import { answers } from './answers.ts'
import { answerOf } from './failure.ts'

/** Remembers which partitions have failed in a request of their own, to keep them out of the way of healthy partitions. */
export interface Troubles {
  failed(partition: string, error: unknown, now: number): void
  succeeded(partition: string, now: number): void
  mayShare(partition: string): boolean
  /**
   * Whether the partition gets the current producer for itself, while the other partitions continue with a new producer.
   * Kafka answers the requests of a connection in order, so a partition that waits for a replica blocks its connection.
   */
  takesProducer(partition: string, now: number): boolean
}

/** An earlier success is no recovery, because the search for a refused record alternates between successes and failures. */
const recoveryMs = 5000
/** One frozen replica can slow down hundreds of partitions, which must not cause hundreds of logins. */
const betweenProducersMs = 1000

export function createTroubles(): Troubles {
  const failedAt = new Map<string, number>()
  const slow = new Set<string>()
  let takenAt = -Infinity
  return {
    failed(partition, error, now) {
      failedAt.set(partition, now)
      if (answerOf(error) === answers.partition.REQUEST_TIMED_OUT) slow.add(partition)
      else slow.delete(partition)
    },
    succeeded(partition, now) {
      slow.delete(partition)
      if (now - (failedAt.get(partition) ?? now) >= recoveryMs) failedAt.delete(partition)
    },
    mayShare: (partition) => !failedAt.has(partition),
    takesProducer(partition, now) {
      if (!slow.has(partition) || now - takenAt < betweenProducersMs) return false
      takenAt = now
      return true
    },
  }
}
