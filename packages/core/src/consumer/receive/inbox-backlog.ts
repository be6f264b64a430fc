import type { Session } from '../../postgres/connection/session.ts'
import { firstLane } from '../../postgres/schema/lane.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { countBacklogStatement, countReadyStatement, readNumber, readReadyCount } from './inbox-state.sql.ts'

const countEveryMs = 1000

/** The receiver stores nothing during a count, and 100,000 keys would take seconds. This many keys estimate the rest within about 3 %. */
const sampledKeys = 1000

/** Tells whether an inbox has `maxBacklog` events that only wait for a handler. The events of blocked keys do not count. */
export class InboxBacklog {
  readonly #session: Session
  readonly #names: Names
  readonly #maxBacklog: number
  #events = 0
  #countedAt = -Infinity
  /** Each sample takes the next keys, so that one unusual key cannot mislead all of them. */
  #sampleFrom = firstLane(0)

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
      this.#events = all < this.#maxBacklog ? all : await this.#estimateReady()
      this.#countedAt = performance.now()
    }
    return this.#events >= this.#maxBacklog
  }

  /** Lanes are hashes, so the keys of a range of lanes are a random sample. The result is exact if the inbox has fewer keys than a sample. */
  async #estimateReady(): Promise<number> {
    const from = this.#sampleFrom
    const statement = countReadyStatement(this.#names, { from, keys: sampledKeys, events: this.#maxBacklog })
    const { events, lastLane } = readReadyCount((await this.#session.run(statement)).rows)
    this.#sampleFrom = lastLane ?? firstLane(0)
    if (lastLane !== null) return (events * 2 ** 64) / (Number(lastLane) - Number(from))
    return from === firstLane(0) ? events : this.#estimateReady()
  }
}
