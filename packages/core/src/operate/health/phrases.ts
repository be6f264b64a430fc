import { amount, plural, span } from '../../kit/wording.ts'
import type { CountedEvents, CountedRow } from '../inspect/count-events.sql.ts'
import { type EventFacts, type FailureFacts, maxBefore } from '../inspect/event-facts.sql.ts'
import { sum } from './facts.ts'

/** Of scheduled and retrying events only one is known to be due. */
export function events(rows: readonly CountedRow[], { more }: CountedEvents): string {
  const isTimed = ({ state }: CountedRow): boolean => state === 'scheduled' || state === 'retrying'
  const isCut = rows.some((row) => (isTimed(row) ? row.count > 1 : row.state === 'failed' ? more.failed : more.inLine))
  return amount(sum(rows.map((row) => (isTimed(row) ? 1 : row.count))), isCut ? 'at least' : 'exactly', 'event')
}

export function eventName({ id, key }: EventFacts): string {
  return `event #${id}${key === null ? '' : ` of the key ${key}`}`
}

export function inFront(before: number, of = ''): string {
  const atLeast = before >= maxBefore ? 'At least ' : ''
  return `${atLeast}${plural(before, `event${of} is`, `events${of} are`)} in front of it`
}

export function lastError({ lastError: stored }: EventFacts, failures: readonly FailureFacts[] = []): string {
  return stored ?? failures[0]?.error ?? 'not stored.'
}

export function times(count: number): string {
  return count === 1 ? 'once' : `${String(count)} times`
}

/** A duration until a future time. */
export function inSpan(ms: number): string {
  return ms <= 0 ? 'now' : `in ${span(ms)}`
}

/** A time, from milliseconds since 1970. */
export function time(ms: number | null): string {
  return ms === null ? 'an unknown time' : new Date(ms).toISOString()
}

export const wouldBeEmpty = 'Discard it, or requeue it without its content: it then arrives as a tombstone.'

export const waitAtBroker = 'Messages wait at the broker for as long as it keeps them.'
