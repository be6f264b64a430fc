import { isSilence } from './connection.ts'
import { queryCanceled, sqlState } from './sql-state.ts'

const leastShare = 1 / 1024

/**
 * Makes one kind of statement carry less after it has timed out. On a narrow link, or on a server that is slow for each row, the same
 * statement would otherwise time out for ever.
 *
 * A timeout leaves a quarter. An answer within a quarter of the deadline doubles the portion again, so an outage costs only a few
 * small statements.
 */
export class Portion {
  readonly #timeoutMs: number
  #share = 1

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs
  }

  /** Returns how many rows or bytes the next statement may have instead of `usual`, which is at least one. */
  of(usual: number): number {
    return Math.ceil(usual * this.#share)
  }

  /** Takes the answer of a statement that was just sent, and learns from how it ends. */
  async watch<T>(answer: Promise<T>): Promise<T> {
    const began = performance.now()
    try {
      const result = await answer
      if (performance.now() - began < this.#timeoutMs / 4) this.#share = Math.min(1, this.#share * 2)
      return result
    } catch (error) {
      if (isSilence(error) || sqlState(error) === queryCanceled) this.#share = Math.max(leastShare, this.#share / 4)
      throw error
    }
  }
}
