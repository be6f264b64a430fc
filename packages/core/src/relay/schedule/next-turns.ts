import type { EventRow } from '../read/event-row.sql.ts'
import type { Batch } from './in-flight.ts'
import { type Key, reasonOfRoute, type Route } from './key.ts'
import type { Line, Places } from './places.ts'

export interface ReservedTurn {
  /** The event that will probably start when the running batch has ended. */
  readonly row: EventRow
  /** Lets its key start before all others. Returns false if the key has started meanwhile. Call it once, before the batch ends. */
  release(): boolean
}

/** Takes the id of the first event of a running batch. Returns undefined if it is unclear what will follow that batch. */
export type ReserveTurn = (id: string) => ReservedTurn | undefined

export interface NextTurnsOptions {
  readonly places: Pick<Places, 'lines' | 'active'>
  /** How long a key waits for its reserved turn, in ms. */
  readonly longestMs: number
  readonly roomFor: (destination: string) => number
  readonly routeOf: (row: EventRow) => Route
  /** Whether a route has neither a rate limit nor an outage. */
  readonly isUnhindered: (route: Route) => boolean
  /** Whether the events that a key has in memory may be published as they are. */
  readonly isReady: (key: Key) => boolean
}

/**
 * Predicts which key gets the room of a batch that is about to end, so that a consumer can claim that key's event with its COMMIT.
 * A reservation starts nothing: the key still has to pass all rules of the scheduler, such as pauses and leases. A reserved key is:
 *
 * waiting: the scheduler passes over it, so that it does not start in other room while its claim is on the way.
 * overdue: the batch is slow to end, so the key may start in any room.
 * due: the turn was released, and the key is the first that the scheduler tries. That ends the reservation.
 */
export class NextTurns {
  readonly #options: NextTurnsOptions
  readonly #running = new Map<string | undefined, Batch>()
  readonly #reserved = new Map<Key, { is: 'waiting' | 'overdue' | 'due'; readonly until: number }>()

  constructor(options: NextTurnsOptions) {
    this.#options = options
  }

  /** When the first waiting key becomes overdue. */
  get nextAt(): number {
    for (const { is, until } of this.#reserved.values()) if (is === 'waiting') return until
    return Infinity
  }

  started(batch: Batch): void {
    this.#running.set(batch.rows[0]?.id, batch)
    this.#reserved.delete(batch.key)
  }

  ended(batch: Batch): void {
    this.#running.delete(batch.rows[0]?.id)
  }

  isWaiting(key: Key): boolean {
    return this.#reserved.get(key)?.is === 'waiting'
  }

  reserveAfter(id: string, now: number): ReservedTurn | undefined {
    const batch = this.#running.get(id)
    const key = batch && this.#keyAfter(batch)
    const row = key?.queue[0]
    if (key === undefined || row === undefined || !this.#options.isReady(key)) return undefined
    const reservation = { is: 'waiting' as 'waiting' | 'due', until: now + this.#options.longestMs }
    this.#reserved.set(key, reservation)
    return {
      row,
      release: () => {
        reservation.is = 'due'
        return this.#reserved.get(key) === reservation
      },
    }
  }

  /** Returns the due keys that are still in a line. */
  takeDue(now: number): { readonly line: Line; readonly key: Key }[] {
    const { places, isUnhindered, isReady } = this.#options
    const due = []
    for (const [key, reservation] of this.#reserved) {
      if (reservation.is === 'waiting' && now >= reservation.until) reservation.is = 'overdue'
      if (reservation.is !== 'due') continue
      this.#reserved.delete(key)
      const line = key.route && places.lines.get(reasonOfRoute(key.route))
      if (line?.loaded.has(key) === true && isUnhindered(line) && isReady(key)) due.push({ line, key })
    }
    return due
  }

  #keyAfter(batch: Batch): Key | undefined {
    const { places, roomFor, isUnhindered } = this.#options
    const { destination } = batch
    if (!isUnhindered({ destination })) return undefined
    const line = places.lines.get(reasonOfRoute({ destination }))
    const room = roomFor(destination)
    // The room must go to another line if this destination has more than its share, or if the other line has nothing running.
    if (room < 0 || [...places.active].some((other) => other !== line && this.#isStarved(other, destination)))
      return undefined
    if (room > 0 || line === undefined) return this.#ownKey(batch)
    for (const key of line.loaded) if (!this.#reserved.has(key) && key.inFlight === 0) return key
    return line.parked.size + line.prefetching.size === 0 ? this.#ownKey(batch) : undefined
  }

  /** No other key waits for the room, so the key of the batch continues if its next event can start. */
  #ownKey({ key, destination }: Batch): Key | undefined {
    const { roomFor, routeOf, isUnhindered } = this.#options
    const route = key.queue[0] && routeOf(key.queue[0])
    if (route === undefined || !isUnhindered(route)) return undefined
    return route.destination === destination || roomFor(route.destination) > 0 ? key : undefined
  }

  /** Whether a line needs the room of the destination `by`. A topic with a rate limit has its own line at that destination. */
  #isStarved({ destination, loaded }: Line, by: string): boolean {
    if (loaded.size === 0) return false
    return destination === by || ![...this.#running.values()].some((batch) => batch.destination === destination)
  }
}
