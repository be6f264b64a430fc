import { isDate } from 'node:util/types'

/**
 * A `Date`, a `Temporal.Instant` or a `Temporal.ZonedDateTime`. The last two are described by their members, so that a project needs no
 * types of Temporal, and can use a polyfill.
 */
export type PointInTime = Date | { readonly epochMilliseconds: number; readonly epochNanoseconds: bigint }

/** How an error names the values that `isPointInTime` accepts. */
export const pointInTimeText =
  'a valid Date, Temporal.Instant or Temporal.ZonedDateTime between the years 1970 and 9999'

/** Returns true for a time that PostgreSQL and every broker can store. A time without a zone, such as a `PlainDateTime`, is not one. */
export function isPointInTime(value: unknown): value is PointInTime {
  const { epochNanoseconds } = Object(value) as { readonly epochNanoseconds?: unknown }
  if (!isDate(value) && typeof epochNanoseconds !== 'bigint') return false
  const year = dateOf(value as PointInTime).getUTCFullYear()
  return year >= 1970 && year <= 9999
}

/** A `Date` has no place for the parts of a millisecond, so they are cut off. */
export function dateOf(time: PointInTime): Date {
  return isDate(time) ? time : new Date(time.epochMilliseconds)
}

export function nanosecondsOf(time: PointInTime): bigint {
  return isDate(time) ? BigInt(time.getTime()) * 1_000_000n : time.epochNanoseconds
}

/** Returns ISO 8601 in UTC. It keeps the parts of a millisecond, so that a filter by a time from the database selects exactly. */
export function isoOf(time: PointInTime): string {
  const text = dateOf(time).toISOString()
  const nanoseconds = nanosecondsOf(time) % 1_000_000n
  return nanoseconds === 0n ? text : text.replace('Z', `${String(nanoseconds).padStart(6, '0')}Z`)
}
