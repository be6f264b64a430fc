import { compareIds } from '../../../postgres/schema/lane.ts'

/** A row of the inbox that has had no effect yet. */
export interface WaitingRow {
  readonly lane: string
  readonly id: string
  /** The event id in the outbox, also if the inbox has given the event a second id. */
  readonly eventId: string
  /** The row id in the outbox. It is null for a message of another producer, and if an earlier release stored the row. */
  readonly outboxId: string | null
  readonly createdAtMs: number
}

/** Tells whether there is evidence that the producer wrote `late` before `other`, which has the same key. */
export type Precedes = (late: WaitingRow, other: WaitingRow) => boolean

/**
 * The evidence in the messages themselves. A lower row id alone proves nothing, because ids repeat between shards and after a
 * restore of the outbox. So the times of creation must agree with the ids. For example, a replayed `order.placed` with the row id 10 passes its
 * `order.paid` with the row id 11, unless the payment's transaction began earlier. A repair needs no such evidence, because it looks up the order in the outbox.
 */
export const precedesByMessage: Precedes = (late, other) =>
  late.outboxId !== null &&
  other.outboxId !== null &&
  compareIds(late.outboxId, other.outboxId) < 0 &&
  late.createdAtMs <= other.createdAtMs

/**
 * Decides which rows must move to the end of the inbox, so that each late row stands before the first row that it precedes. All
 * other rows keep their order. It does no I/O, and takes the rows in pages, because one key can have millions.
 */
export class LateOrder {
  /** The late rows that have no place yet, by lane and in the order of the producer. */
  readonly #unplaced = new Map<string, WaitingRow[]>()
  readonly #placed = new Set<string>()
  /** Once a row of a lane has moved, all rows behind it must follow. */
  #movingLane: string | undefined

  constructor(late: readonly WaitingRow[], precedes: Precedes) {
    for (const row of late.toSorted((a, b) => compareIds(a.id, b.id))) {
      this.#unplaced.getOrInsert(row.lane, []).push(row)
    }
    for (const ofLane of this.#unplaced.values()) ofLane.sort((a, b) => Number(precedes(b, a)) - Number(precedes(a, b)))
  }

  /** Takes the next rows in the order of lane and id, including the late rows. Returns the ids to move, in their new order. */
  movesOf(page: readonly WaitingRow[], precedes: Precedes): string[] {
    const moves: string[] = []
    for (const row of page) {
      if (this.#placed.has(row.id)) continue
      const unplaced = this.#unplaced.get(row.lane) ?? []
      const own = unplaced.findIndex(({ id }) => id === row.id)
      if (own >= 0) unplaced.splice(own, 1)
      // A late row takes all earlier late rows along, or it would overtake them.
      const ahead = unplaced.splice(0, own >= 0 ? own : unplaced.findLastIndex((late) => precedes(late, row)) + 1)
      for (const { id } of ahead) {
        this.#placed.add(id)
        this.#movingLane = row.lane
        moves.push(id)
      }
      if (this.#movingLane === row.lane) moves.push(row.id)
    }
    return moves
  }
}
