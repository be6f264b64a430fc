import type { OutboxEvent } from '../contract/event.ts'
import type { Failure } from '../contract/publisher.ts'
import { firstAbort, offAbort, onAbort } from '../contract/waits.ts'

/** Events of one key that wait for a transaction. */
export interface KeyPart {
  readonly events: readonly OutboxEvent[]
  /** Only keys of one handler share, so that a slow handler delays no other. */
  readonly handler: string | undefined
  readonly isAlone: boolean
  readonly signal: AbortSignal
}

/** How a transaction has ended, and how many events it had. */
export interface Applied {
  readonly failure: Failure | undefined
  readonly events: number
}

/** `since` is when its events began to wait. It never rejects. */
export type Apply = (events: readonly OutboxEvent[], signal: AbortSignal, since: number) => Promise<Failure | undefined>

interface WaitingPart {
  readonly part: KeyPart
  readonly since: number
  readonly leave: (cause: unknown) => void
  readonly resolve: (applied: Applied) => void
}

/** Spreads the keys that are ready over the idle connections. So keys share a transaction only when there are too few of those. */
export class SharedTransactions {
  readonly #mostKeys: number
  readonly #concurrency: () => number
  readonly #apply: Apply
  readonly #waiting = new Set<WaitingPart>()
  /** The first part of each running transaction. */
  readonly #running = new Set<KeyPart>()
  #isPlanned = false

  constructor(mostKeys: number, concurrency: () => number, apply: Apply) {
    this.#mostKeys = mostKeys
    this.#concurrency = concurrency
    this.#apply = apply
  }

  run(part: KeyPart): Promise<Applied> {
    return new Promise((resolve) => {
      const leave = (reason: unknown): void => {
        this.#waiting.delete(waiting)
        const cause = new Error('No connection was free for the handler in time. Lower keysPerTransaction', {
          cause: reason,
        })
        resolve({ failure: { kind: 'transient', cause }, events: 1 })
      }
      const waiting = { part, since: performance.now(), leave, resolve }
      this.#waiting.add(waiting)
      onAbort(part.signal, leave)
      this.#startSoon()
    })
  }

  /** After the turn of the event loop, in which more keys may come. */
  #startSoon(): void {
    if (this.#isPlanned) return
    this.#isPlanned = true
    setImmediate(() => {
      this.#isPlanned = false
      for (const first of this.#waiting) {
        const idle = this.#concurrency() - this.#running.size
        // While slow handlers have all connections, each other one may still run once.
        if (idle > 0 || ![...this.#running].some(({ handler }) => handler === first.part.handler))
          void this.#start(first, Math.min(this.#mostKeys, Math.ceil(this.#waiting.size / Math.max(1, idle))))
      }
    })
  }

  async #start(first: WaitingPart, keys: number): Promise<void> {
    const taken = [first]
    for (const other of first.part.isAlone ? [] : this.#waiting) {
      if (taken.length === keys) break
      if (other !== first && !other.part.isAlone && other.part.handler === first.part.handler) taken.push(other)
    }
    for (const each of taken) {
      this.#waiting.delete(each)
      offAbort(each.part.signal, each.leave)
    }
    const events = taken.flatMap(({ part }) => part.events)
    const deadline = firstAbort(taken.map(({ part }) => part.signal))
    this.#running.add(first.part)
    const failure = await this.#apply(events, deadline.signal, first.since)
    this.#running.delete(first.part)
    deadline.release()
    for (const { resolve } of taken) resolve({ failure, events: events.length })
    this.#startSoon()
  }
}
