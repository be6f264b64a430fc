import { offAbort, onAbort } from './waits.ts'

export interface CoalesceOptions<Item, Outcome> {
  /** Most items in one batch. */
  readonly maxItems: number
  /** Largest sum of `sizeOf` in one batch. A larger item is sent alone. */
  readonly maxSize: number
  readonly sizeOf: (item: Item) => number
  /** Most batches in flight. With 1 no batch can overtake another. */
  readonly concurrency: number
  /** Sends one batch. Answers with one outcome for each item, in their order, and never rejects. */
  readonly send: (batch: readonly Item[]) => Promise<readonly Outcome[]>
}

/** Resolves with the outcome, or with undefined when the signal aborted before the item was sent. */
export type Submit<Item, Outcome> = (item: Item, signal: AbortSignal) => Promise<Outcome | undefined>

interface Waiting<Item, Outcome> {
  readonly item: Item
  readonly signal: AbortSignal
  readonly leave: () => void
  readonly settle: (outcome: Outcome | undefined) => void
  readonly fail: (cause: Error) => void
}

/**
 * Turns concurrent calls into batches, in the order of the calls. Items submitted while no batch may be sent join the
 * next one. The first batch waits for the end of the current turn of the event loop, so calls made together are sent
 * together.
 */
export function coalesce<Item, Outcome>(options: CoalesceOptions<Item, Outcome>): Submit<Item, Outcome> {
  const { maxItems, maxSize, sizeOf, concurrency, send } = options
  const queue = new Set<Waiting<Item, Outcome>>()
  let sending = 0
  let woken = false

  function next(): Waiting<Item, Outcome>[] {
    const batch: Waiting<Item, Outcome>[] = []
    let size = 0
    for (const waiting of queue) {
      size += sizeOf(waiting.item)
      if (batch.length > 0 && (batch.length === maxItems || size > maxSize)) break
      batch.push(waiting)
      queue.delete(waiting)
      offAbort(waiting.signal, waiting.leave)
    }
    return batch
  }

  async function sendNext(): Promise<void> {
    const batch = next()
    sending += 1
    try {
      const outcomes = await send(batch.map(({ item }) => item))
      for (const [index, { settle }] of batch.entries()) settle(outcomes[index])
    } catch (cause) {
      const error = cause instanceof Error ? cause : new Error(String(cause))
      for (const { fail } of batch) fail(error)
    } finally {
      sending -= 1
      wake()
    }
  }

  function wake(): void {
    if (woken || queue.size === 0 || sending >= concurrency) return
    woken = true
    setImmediate(() => {
      woken = false
      while (queue.size > 0 && sending < concurrency) void sendNext()
    })
  }

  return (item, signal) =>
    new Promise((settle, fail) => {
      const leave = (): void => {
        queue.delete(waiting)
        settle(undefined)
      }
      const waiting = { item, signal, leave, settle, fail }
      queue.add(waiting)
      onAbort(signal, leave)
      wake()
    })
}
