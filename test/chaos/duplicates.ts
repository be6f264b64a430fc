import type { EventState } from './event-states.ts'

/** One event at the broker. Lists of them are in order of arrival, at least per key. */
export interface Arrival {
  readonly eventId: string
  /** Fingerprint of the payload that the broker has. */
  readonly payload: string
  /** The relay that published it. */
  readonly relay: string
  /** When it arrived, in microseconds since 1970. Undefined if the broker does not record it. */
  readonly at?: bigint
}

/** A relay that could not finish its work. */
export interface Departure {
  /** Undefined is every relay. */
  readonly relay: string | undefined
  /**
   * `killed` on purpose, or `lost its lease` because it could not renew it: then others took over. `stopped` on
   * request, and could not store its outcomes. `failed over`: the database forgot outcomes that relays had stored.
   */
  readonly how: 'killed' | 'lost its lease' | 'stopped' | 'failed over'
  /** Events settled after this time were in flight, in microseconds by the database's clock. */
  readonly at: bigint
  /** Nothing that it brought after this moment was in flight then. Absent: it brought nothing more. */
  readonly until?: bigint
}

/** Why an event may have been delivered once more. */
export interface Explanation {
  readonly eventId: string
  readonly why: string
}

/**
 * The expected duplicates. A stopped relay explains one for each event that it had brought to the broker and whose
 * acknowledgement was not in the database at that time: these were in flight. Events that it had settled before are not
 * explained.
 */
export function explainDuplicates(
  arrivals: readonly Arrival[],
  states: readonly EventState[],
  departures: readonly Departure[],
): Explanation[] {
  const publishedAt = new Map(states.map((state) => [state.eventId, state.publishedAt]))
  return departures.flatMap(({ relay, how, at, until }) =>
    arrivals
      .filter((arrival) => (relay ?? arrival.relay) === arrival.relay)
      .filter((arrival) => until === undefined || (arrival.at ?? until) <= until)
      .filter(({ eventId }) => (publishedAt.get(eventId) ?? at + 1n) > at)
      .map(({ eventId }) => ({
        eventId,
        why: `${relay ?? 'the database'} ${how === 'killed' ? 'was killed' : how} with it in flight`,
      })),
  )
}
