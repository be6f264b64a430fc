import { compareIds, idAfter } from '../../postgres/schema/lane.ts'

/** Ids from the step before it up to `below` were last read in the snapshot `seen`. */
export interface Step {
  readonly below: string
  /** `xmin:xmax:xip,xip,...` as PostgreSQL prints a snapshot. */
  readonly seen: string
}

/**
 * Tells for every id in which snapshot it was last read: `[{ below: '1200', seen: '810:815:812' }]` covers the ids
 * below 1200, and no other id was read yet. An event was read if its id is below a step and its transaction is visible
 * in that step's snapshot. So an event that commits late is found by its transaction id, without waiting for it.
 *
 * Usually there is one step. There are more while late events fill whole pages.
 */
export type Position = readonly Step[]

/** Ids to read again, for events that became visible since `seen`. */
export interface LateRange extends Step {
  readonly first: string
}

export function lateRanges(position: Position): LateRange[] {
  return position.map((step, index) => ({ ...step, first: position[index - 1]?.below ?? '0' }))
}

/** The first id that was never read. */
export function unreadFrom(position: Position): string {
  return position.at(-1)?.below ?? '0'
}

/**
 * The position after a poll in the snapshot `now`. Without a cut every id was read, so `end` may be any id from
 * `unreadFrom` on: equal ends let positions that differed become one.
 */
export function advance(position: Position, cut: string | undefined, now: string, end: string): Position {
  if (cut === undefined) return [{ below: end, seen: now }]
  const below = idAfter(cut)
  return [{ below, seen: now }, ...position.filter((step) => compareIds(step.below, below) > 0)]
}

export function samePosition(a: Position, b: Position): boolean {
  return (
    a.length === b.length && a.every(({ below, seen }, index) => below === b[index]?.below && seen === b[index].seen)
  )
}
