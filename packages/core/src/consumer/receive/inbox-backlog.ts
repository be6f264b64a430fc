import type { Session } from '../../postgres/connection/session.ts'
import { firstLane } from '../../postgres/schema/lane.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { countBacklogStatement, countReadyStatement, readNumber, readReadyCount } from './inbox-state.sql.ts'

const countEveryMs = 1000

/** The receiver stores nothing during a count, and 100,000 keys would take seconds. This many keys estimate the rest within about 3 %. */
const sampledKeys = 1000

/** A replica counts only while its handlers are busy, so its samples are dropped after a break of this many ms. */
const outdatedMs = 10_000

/** The ready events of the keys from one lane on. `next` is the lane behind them, if there are further keys. */
interface Sample {
  readonly from: string
  readonly next: string | undefined
  readonly events: number
}

/** Tells whether an inbox has `maxBacklog` events that only wait for a handler. The events of blocked keys do not count. */
export class InboxBacklog {
  readonly #session: Session
  readonly #names: Names
  readonly #maxBacklog: number
  #events = 0
  #countedAt = -Infinity
  #samples: readonly Sample[] = []

  constructor(session: Session, names: Names, maxBacklog: number) {
    this.#session = session
    this.#names = names
    this.#maxBacklog = maxBacklog
  }

  /** These events count until the next count has looked at their keys. */
  stored(events: number): void {
    this.#events += events
  }

  /** The answer may be a second old. */
  async isFull(): Promise<boolean> {
    if (performance.now() >= this.#countedAt + countEveryMs) {
      const all = readNumber((await this.#session.run(countBacklogStatement(this.#names, this.#maxBacklog))).rows)
      if (all < this.#maxBacklog || performance.now() > this.#countedAt + outdatedMs) this.#samples = []
      this.#events = all < this.#maxBacklog ? all : await this.#estimateReady()
      this.#countedAt = performance.now()
    }
    return this.#events >= this.#maxBacklog
  }

  /**
   * Each call counts the next keys, so the result is exact for an inbox with fewer keys than a sample. Lanes are hashes, so a sample
   * shows at once if many keys are ready. A few keys with many events show only in the sum of the latest samples of all lanes.
   */
  async #estimateReady(): Promise<number> {
    const from = this.#samples.at(-1)?.next ?? firstLane(0)
    const statement = countReadyStatement(this.#names, { from, keys: sampledKeys, events: this.#maxBacklog })
    const { events, lastLane } = readReadyCount((await this.#session.run(statement)).rows)
    const share = (Number(lastLane ?? 2 ** 63) - Number(from)) / 2 ** 64
    // The samples of the last pass through all lanes count until this pass has reached their keys.
    const isReplaced = (older: Sample): boolean =>
      BigInt(older.from) >= BigInt(from) && (lastLane === null || BigInt(older.from) <= BigInt(lastLane))
    const next = lastLane === null ? undefined : String(BigInt(lastLane) + 1n)
    this.#samples = [...this.#samples.filter((older) => !isReplaced(older)), { from, next, events }]
    const counted = this.#samples.reduce((sum, sample) => sum + sample.events, 0)
    return Math.max(counted, lastLane === null ? 0 : events / share)
  }
}
