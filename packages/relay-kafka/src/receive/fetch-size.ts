import { withDeadline } from '@inorder/core/adapter'
import { type Fetched, fetchLimits } from '../reader.ts'
import { answerMs } from './group-client.ts'

/** Kafka always returns one whole batch of records, so a lower limit would rarely make an answer smaller. */
const leastBytes = 65_536

/**
 * Decides how many bytes a fetch asks for. It outlives a connection, because a fetch that times out ends its connection, and the
 * same fetch would time out again on a slow network.
 */
export class FetchSize {
  readonly #deadlineMs: number
  #bytes: number = fetchLimits.maxBytes

  /** A long session timeout does not hide a silent broker, because heartbeats keep their own deadline. */
  constructor(sessionTimeoutMs: number) {
    this.#deadlineMs = Math.max(answerMs, sessionTimeoutMs)
  }

  /** Makes one fetch within its deadline. A slow fetch makes the next one smaller, and a quick one with records makes it larger. */
  async fetch(
    send: (maxBytes: number) => Promise<readonly Fetched[] | undefined>,
    signal: AbortSignal,
  ): Promise<readonly Fetched[] | undefined> {
    const [ms, asked, startedAt] = [this.#deadlineMs, this.#bytes, performance.now()]
    const message = `no answer within ${ms} ms to a fetch of up to ${asked} bytes. If this repeats on a slow network, raise sessionTimeoutMs`
    try {
      const fetched = await withDeadline({ ms, message, signal }, () => send(asked))
      const hasRecords = fetched?.some(({ records }) => records.length > 0) === true
      if (hasRecords && performance.now() - startedAt < ms / 4)
        this.#bytes = Math.min(fetchLimits.maxBytes, 2 * this.#bytes)
      return fetched
    } finally {
      if (performance.now() - startedAt > ms / 2) this.#bytes = Math.max(leastBytes, Math.floor(asked / 4))
    }
  }
}
