import { createPace } from '../../postgres/connection/pace.ts'
import type { RelaySettings } from '../relay-options.ts'
import { createPollRhythm, type PollRhythm } from './poll-rhythm.ts'

/** Waits between two rounds of reading, as long as the rhythm says. */
export class PollTimer {
  readonly #rhythm: PollRhythm
  readonly #pace = createPace()
  #isWoken = false

  constructor({ pollMinMs, pollMaxMs, lowLatency }: Pick<RelaySettings, 'pollMinMs' | 'pollMaxMs' | 'lowLatency'>) {
    this.#rhythm = createPollRhythm(pollMinMs, pollMaxMs, { lowLatency })
  }

  /** The next round is due, whatever the rhythm says. */
  wake(): void {
    this.#isWoken = true
    this.#pace.wake()
  }

  /** More work may follow that no wake-up announces. */
  expectMore(): void {
    this.#rhythm.quicken(performance.now())
    this.#pace.wake()
  }

  /** A wake-up named these slots of this relay, or any slot. */
  announced(slots: readonly number[] | undefined): void {
    this.#rhythm.announced(slots, performance.now())
    this.#pace.wake()
  }

  beginRound(): void {
    this.#isWoken = false
    this.#rhythm.began(performance.now())
  }

  found(slots: readonly number[]): void {
    this.#rhythm.found(slots, performance.now())
  }

  async untilNextRound(latestAt: number): Promise<void> {
    const endedAt = performance.now()
    for (let now = endedAt; !this.#isWoken; now = performance.now()) {
      const ms = Math.min(this.#rhythm.nextAt(endedAt, now), latestAt) - now
      // A timer may fire up to a millisecond early.
      if (now > endedAt && ms < 1) return
      await this.#pace.wait(ms)
    }
  }
}
