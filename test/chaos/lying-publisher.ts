import type { OutboxEvent, Publisher, RunResult } from '@inorder/core'
import { chance } from './chance.ts'

/** Shares of batches about which a publisher lies, to test the judge. */
export interface Lies {
  /** Acknowledges the last event of the batch without sending it. */
  readonly lost: number
  /** Sends the batch in reverse order. */
  readonly swapped: number
  /** Sends the events in order, and their payloads in reverse order. */
  readonly swappedPayloads: number
  /** Sends the batch twice. */
  readonly repeated: number
}

/** A publisher whose answers do not match what it sends. */
export function lyingPublisher(inner: Publisher, seed: number, lies: Lies): Publisher {
  const lie = (kind: keyof Lies, run: readonly OutboxEvent[]): boolean =>
    chance(seed, kind, run[0]?.eventId ?? '') < lies[kind]

  async function publish(run: readonly OutboxEvent[], signal: AbortSignal): Promise<RunResult> {
    if (lie('lost', run)) {
      const sent = run.length === 1 ? { acknowledged: 0 } : await inner.publish(run.slice(0, -1), signal)
      return sent.acknowledged === run.length - 1 ? { acknowledged: run.length } : sent
    }
    if (lie('swapped', run) && run.length > 1) return inner.publish(run.toReversed(), signal)
    if (lie('swappedPayloads', run) && run.length > 1) {
      const swapped = run.map((event, index) => ({ ...event, payload: run.at(-1 - index)?.payload ?? null }))
      return inner.publish(swapped, signal)
    }
    if (lie('repeated', run)) await inner.publish(run, signal)
    return inner.publish(run, signal)
  }

  return { ...inner, publish }
}
