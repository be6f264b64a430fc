import type { Finding, Publisher } from '../../contract/publisher.ts'
import type { RelayState } from '../../contract/relay-state.ts'
import type { Breakers } from '../publish/breaker.ts'
import type { RateLimits } from '../publish/rate-limits.ts'
import type { UnknownTries } from '../outcomes/decide-outcome.ts'
import { errorText } from '../publish/error-text.ts'

export interface RelayStateParts {
  readonly settings: { readonly maxAttempts: number; readonly retainPublishedMs: number }
  readonly samples: boolean
  readonly publisher: Pick<Publisher, 'notices'>
  readonly link: { readonly state: string; readonly cause: unknown }
  readonly breakers: Pick<Breakers, 'open'>
  readonly rates: Pick<RateLimits, 'reached'>
  readonly inFlight: { readonly keys: number; readonly events: number }
  readonly uncounted: readonly (UnknownTries & { readonly lane: string })[]
}

/** The row is written with each heartbeat, so it stays small. */
const maxDestinations = 20
const maxNotices = 10
const maxUncounted = 20
const maxText = 300

/** The state of a relay that a heartbeat stores. Reads, and changes nothing. */
export function relayState(
  { settings, samples, publisher, link, breakers, rates, inFlight, uncounted }: RelayStateParts,
  now: number,
): RelayState {
  return {
    maxAttempts: finite(settings.maxAttempts),
    retainPublishedMs: finite(settings.retainPublishedMs),
    samples,
    publisher: clean(link.state),
    publisherCause: link.cause === undefined ? null : shortText(link.cause),
    unavailable: [...breakers.open()]
      .sort((a, b) => a.sinceMs - b.sinceMs)
      .slice(0, maxDestinations)
      .map(({ destination, sinceMs, cause }) => ({
        destination: clean(destination),
        forMs: Math.round(now - sinceMs),
        cause: shortText(cause),
      })),
    limited: rates
      .reached()
      .slice(0, maxDestinations)
      .map(({ destination, perSecond }) => ({ destination: clean(destination), perSecond })),
    uncounted: uncounted
      .toSorted((a, b) => a.sinceMs - b.sinceMs)
      .slice(0, maxUncounted)
      .map(({ id, lane, topic, tries, sinceMs, cause }) => ({
        id,
        lane,
        topic,
        tries,
        forMs: Math.round(now - sinceMs),
        cause: shortText(cause),
      })),
    notices: noticesOf(publisher),
    lanesInFlight: inFlight.keys,
    eventsInFlight: inFlight.events,
  }
}

/** A publisher that throws here must not cost the relay its lease. */
function noticesOf(publisher: Pick<Publisher, 'notices'>): Finding[] {
  try {
    const all = publisher.notices?.() ?? []
    return all.slice(0, maxNotices).map(({ severity, what, fix }) => ({ severity, what: clean(what), fix: clean(fix) }))
  } catch {
    return []
  }
}

function finite(value: number): number | null {
  return Number.isFinite(value) ? value : null
}

function shortText(cause: unknown): string {
  return errorText(cause, maxText)
}

/** Removes what a JSON column cannot store. Names of destinations may contain anything. */
function clean(text: string): string {
  return Array.from(text.toWellFormed().replaceAll('\0', '\uFFFD')).slice(0, maxText).join('')
}
