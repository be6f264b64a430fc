// A call that meets a conflict deletes the rows that it has inserted. An overlapping call of the same transaction may have the same event,
// and find such a row first, also through another outbox object. It must not report its event as a duplicate of a row that then vanishes.
import type { Names } from '../postgres/schema/names.ts'

type RowClaim = 'withdrawn' | 'reported'

/** Calls with a chosen event id get rising numbers, so the first member is the oldest that still runs. */
const running = new Set<number>()
let lastCall = 0

/** The oldest claim comes first. A claim matters until the calls up to its `lastCall` have ended. */
const claims = new Map<string, { readonly claim: RowClaim; readonly lastCall: number }>()

/** Claims that are made during `call` are remembered until it ends. */
export async function whileWatchingRows<T>(call: () => Promise<T>): Promise<T> {
  const number = ++lastCall
  running.add(number)
  try {
    return await call()
  } finally {
    running.delete(number)
    for (const [key, made] of claims) {
      if (made.lastCall >= (running.values().next().value ?? Infinity)) break
      claims.delete(key)
    }
  }
}

/** Returns the rows that the caller may delete, or may report as stored. The first claim on a row wins. */
export function claimRows<Row extends { readonly id: string; readonly eventId: string }>(
  { schema }: Names,
  rows: readonly Row[],
  claim: RowClaim,
): Row[] {
  return rows.filter(
    ({ id, eventId }) => claims.getOrInsert(`${schema} ${eventId} ${id}`, { claim, lastCall }).claim === claim,
  )
}
