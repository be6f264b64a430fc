/**
 * Arithmetic on lanes, slots and ids. All three are 64-bit integers that travel as decimal text, because they do not
 * fit a JavaScript number.
 */

/** How many ranges the lanes of an outbox are divided into. Fixed forever: a key never changes its slot. */
export const slotCount = 256

/** When a slot begins to publish one event at a time. One crash can have many causes; two in a row may come from an event. */
export const crashesUntilIsolated = 2

const slotBits = 56n

/** The slot of a lane: the top 8 bits of its hash. */
export function slotOf(lane: string): number {
  return Number((BigInt(lane) >> slotBits) + 128n)
}

/** The smallest lane of a slot. */
export function firstLane(slot: number): string {
  return (BigInt(slot - 128) << slotBits).toString()
}

/** The largest lane of a slot. */
export function lastLane(slot: number): string {
  return ((BigInt(slot - 128) << slotBits) + (1n << slotBits) - 1n).toString()
}

/** Orders row ids, which are always above 0, without converting them to BigInt: this runs once per row. */
export function compareIds(a: string, b: string): number {
  if (a.length !== b.length) return a.length - b.length
  if (a === b) return 0
  return a < b ? -1 : 1
}

const largestId = 2n ** 63n - 1n

/** A later id, at most the largest that the column holds. */
export function idAfter(id: string, steps = 1): string {
  const next = BigInt(id) + BigInt(steps)
  return (next > largestId ? largestId : next).toString()
}
