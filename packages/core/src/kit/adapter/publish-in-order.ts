import type { OutboxEvent } from '../../contract/event.ts'
import type { Failure, Receipt, RunResult } from '../../contract/publisher.ts'

/**
 * Publishes a batch until its first failure. What `send` throws is an unknown outcome of the event that it got.
 *
 * @param send sends `next`, and returns its receipt or its failure. It may instead send several of the first events of `rest`,
 * which begins with `next`, and return their result with a receipt for each acknowledged one.
 */
export async function publishInOrder(
  events: readonly OutboxEvent[],
  send: (next: OutboxEvent, rest: readonly OutboxEvent[]) => Promise<Receipt | Failure | RunResult>,
): Promise<RunResult> {
  const receipts: Receipt[] = []
  const stop = (failure: Failure): RunResult => ({ acknowledged: receipts.length, failure, receipts })
  try {
    for (let next = events[0]; next !== undefined; next = events[receipts.length]) {
      const sent = await send(next, receipts.length === 0 ? events : events.slice(receipts.length))
      if ('kind' in sent) return stop(sent)
      const { receipts: more = [], failure } = 'acknowledged' in sent ? sent : { receipts: [sent], failure: undefined }
      receipts.push(...more)
      if (failure !== undefined) return stop(failure)
      if (more.length === 0) throw new TypeError('publishInOrder: send returned neither a receipt nor a failure.')
    }
    return { acknowledged: receipts.length, receipts }
  } catch (cause) {
    return stop({ kind: 'unknown', cause })
  }
}
