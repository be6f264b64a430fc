import { OutboxError } from '../contract/errors.ts'
import { checkOptions, fillDefaults, numberOption, type TableOf } from '../kit/option-table.ts'
import { reasonOf } from '../kit/reason-of.ts'
import { withDeadline } from '../kit/waits.ts'
import type { WatchedOutbox } from './watched-outbox.ts'

/** The outboxes and inboxes that events pass between their commit and their effect. */
export interface WatchedPath {
  readonly outboxes: readonly WatchedOutbox[]
  /** Each inbox has the name of its consumer, and the client of its database. */
  readonly inboxes: readonly (Pick<WatchedOutbox, 'client'> & { readonly consumer: string })[]
}

/** One outbox or one inbox of a path. */
export interface WatchedPlace {
  /** What texts call the place: `Outbox`, or the name of the consumer. */
  readonly name: string
  /** The consumer that owns the inbox. It is null for an outbox. */
  readonly consumer: string | null
  /** The client and the schema, as `overview` and the other reading functions take them. */
  readonly source: Required<WatchedOutbox>
}

/** Lists the places of a path in the order in which events pass them: the outboxes first, and then the inboxes. */
export function placesOf({ outboxes, inboxes }: WatchedPath): WatchedPlace[] {
  return [
    ...outboxes.map(({ client, schema = 'outbox' }) => ({
      name: 'Outbox',
      consumer: null,
      source: { client, schema },
    })),
    ...inboxes.map(({ client, consumer }) => ({
      name: consumer,
      consumer,
      source: { client, schema: `inbox_${consumer}` },
    })),
  ]
}

/** Why a place could not be read. */
export interface PlaceError {
  readonly message: string
  /** The code of the `OutboxError`. It is null for other errors, and when the deadline has passed. */
  readonly code: string | null
}

export function placeErrorOf(cause: unknown): PlaceError {
  return cause instanceof OutboxError
    ? { message: cause.message, code: cause.code }
    : { message: reasonOf(cause), code: null }
}

/** The answer of one place, or why it gave none. `cause` is the error as it was thrown. */
export type PlaceReading<T, P = WatchedPlace> =
  | { readonly place: P; readonly value: T; readonly error?: undefined }
  | { readonly place: P; readonly value?: undefined; readonly error: PlaceError; readonly cause: unknown }

/** Options of one question to all places of a path. */
export interface ReadPlacesOptions {
  /**
   * How long to wait for the places, in milliseconds. Raise it for a question that searches whole tables. Default: 15
   * seconds.
   */
  readonly timeoutMs?: number
}

const readPlacesTable: TableOf<ReadPlacesOptions> = {
  timeoutMs: { ...numberOption({ min: 1, max: Number.MAX_SAFE_INTEGER }), default: 15_000 },
}

/**
 * Asks all places the same question at the same time, and returns one reading for each place, in their order. A place that
 * fails or misses the deadline gets an `error`, so one dead database never hides the answers of the others. The signal that
 * `read` receives aborts at the deadline.
 *
 * @throws OutboxError OPTIONS_INVALID for wrong `options`.
 */
export async function readPlaces<T, P extends WatchedPlace>(
  places: readonly P[],
  read: (place: P, signal: AbortSignal) => Promise<T>,
  options: ReadPlacesOptions = {},
): Promise<PlaceReading<T, P>[]> {
  checkOptions('readPlaces', options, readPlacesTable)
  const { timeoutMs } = fillDefaults(options, readPlacesTable)
  const deadline = { ms: timeoutMs, message: `The database did not answer within ${String(timeoutMs / 1000)} s.` }
  return Promise.all(
    places.map((place) =>
      withDeadline(deadline, (signal) => read(place, signal)).then(
        (value) => ({ place, value }),
        (cause: unknown) => ({ place, error: placeErrorOf(cause), cause }),
      ),
    ),
  )
}
