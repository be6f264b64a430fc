import { behindHandle, resultOf } from '../contract/handle.ts'
import { slotOfText } from '../contract/key-hash.ts'
import type { NewEvent } from '../storage/write/insert-events.ts'

/** What an outbox knows about the transactions of `outbox.transaction`. A savepoint on the same object shares the record. */
export interface RunningTransactions<Tx> {
  /** Registers an enqueue, if its transaction is one of these. The caller gets the returned promise. */
  track<T>(tx: Tx, enqueue: Promise<T>): Promise<T>
  /** Notes the slots of these events, so that the wake-up reaches only their relays. */
  wrote(tx: Tx, events: readonly NewEvent[]): void
  /**
   * Runs `work`, and waits for the enqueues that it started without awaiting them. A failed one makes the transaction
   * fail: otherwise it would commit without its event.
   *
   * `slots` is undefined where they are unknown: `work` may have written its events with SQL, or with another handle.
   */
  within<Given extends Tx, T>(
    tx: Given,
    work: (tx: Given) => Promise<T>,
  ): Promise<{ readonly result: T; readonly slots: readonly number[] | undefined }>
}

interface Running {
  readonly calls: Map<Promise<unknown>, Call<unknown>>
  readonly slots: Set<number>
}

/** More events than this reach every relay anyway. */
const mostNamed = 100

/**
 * A promise that knows whether its result was ever asked for. `await` and `Promise.all` call `then` of a promise that has a class
 * of its own.
 */
class Call<T> extends Promise<T> {
  isAwaited = false
  hasFailed = false

  static override get [Symbol.species](): PromiseConstructor {
    return Promise
  }

  override then<R = T, E = never>(
    onResult?: ((value: T) => R | PromiseLike<R>) | null,
    onError?: ((reason: unknown) => E | PromiseLike<E>) | null,
  ): Promise<R | E> {
    this.isAwaited = true
    return super.then(onResult, onError)
  }
}

export function createRunningTransactions<Tx>(): RunningTransactions<Tx> {
  const running = new Map<Tx, Running>()
  let unnamed = 0

  function recordOf(tx: Tx): Running | undefined {
    try {
      return running.get(behindHandle(tx))
    } catch {
      // The handle has ended. Its enqueue must not fail the next transaction on that connection.
      return undefined
    }
  }

  return {
    track<T>(tx: Tx, enqueue: Promise<T>): Promise<T> {
      const calls = recordOf(tx)?.calls
      if (calls === undefined) return enqueue
      const call = new Call<T>((resolve) => {
        resolve(enqueue)
      })
      calls.set(enqueue, call)
      enqueue.then(
        () => calls.delete(enqueue),
        () => (call.hasFailed = true),
      )
      // The transaction reports a failure that was not awaited. It must not appear a second time as unhandled.
      void Promise.prototype.then.call(call, undefined, () => undefined)
      return call
    },
    wrote(tx, events) {
      const slots = recordOf(tx)?.slots
      if (slots === undefined || events.length > mostNamed) unnamed += 1
      else for (const event of events) slots.add(slotOfText(laneText(event)))
    },
    async within(tx, work) {
      const key = behindHandle(tx)
      const outer = running.get(key)
      const record: Running = outer ?? { calls: new Map(), slots: new Set() }
      const { calls, slots } = record
      const before = unnamed
      running.set(key, record)
      try {
        const result = await resultOf(work(tx))
        for (const [enqueue, { isAwaited, hasFailed }] of calls)
          if (!hasFailed || (outer === undefined && !isAwaited)) await enqueue
        return { result, slots: slots.size > 0 && unnamed === before ? [...slots] : undefined }
      } finally {
        await Promise.allSettled(calls.keys())
        if (outer === undefined) running.delete(key)
      }
    },
  }
}

/** What the column `lane` hashes in an outbox that orders by key. The relays of any other ignore the slots. */
function laneText({ ordering, topic, key, eventId }: NewEvent): string {
  if (ordering === 'total') return ''
  return ordering === 'none' || key === null ? eventId.toLowerCase() : `${topic}\x1f${key}`
}
