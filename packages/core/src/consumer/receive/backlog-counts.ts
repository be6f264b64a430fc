import type { WaitingMessages } from '../../contract/receiver.ts'
import type { BrokerBacklog } from '../../contract/relay-state.ts'

/** Compares what a receiver counts at its broker with its earlier counts. No I/O. */
export class BacklogCounts {
  /** By place: where its messages have waited, and from when that wait counts as a stall. */
  #waiting = new Map<string, { readonly position: string; readonly since: number }>()

  /** `received` is the number of messages that this connection has brought. */
  compare(places: readonly WaitingMessages[], received: number, now: number): BrokerBacklog {
    const before = this.#waiting
    this.forget()
    let stalled: BrokerBacklog['stalled']
    for (const { where, position = String(received), staleMs = 0 } of places.filter(({ messages }) => messages > 0)) {
      const known = before.get(where)
      const since = known?.position === position ? known.since : now + staleMs
      this.#waiting.set(where, { position, since })
      if (now - since > (stalled?.forMs ?? 0)) stalled = { where, forMs: Math.round(now - since) }
    }
    return { messages: places.reduce((sum, { messages }) => sum + messages, 0), ...(stalled && { stalled }) }
  }

  /** For a wait that the inbox has caused. */
  forget(): void {
    this.#waiting = new Map()
  }
}
