import { OutboxError } from '../contract/errors.ts'
import { checkOptions, fillDefaults, numberOption, refuseProblems, type TableOf } from '../kit/option-table.ts'
import { consumerOfSchema } from '../kit/printed-command.ts'
import { reasonOf } from '../kit/reason-of.ts'
import { withDeadline } from '../kit/waits.ts'
import type { WatchedOutbox } from './watched-outbox.ts'

/** The outboxes and inboxes that events pass between their commit and their effect. */
export interface WatchedPath {
  /** One outbox, or one for each shard or tenant. A `label`, such as `eu`, tells them apart in texts and commands. */
  readonly outboxes: readonly (WatchedOutbox & Pick<WatchedPlace, 'label'>)[]
  /** Each inbox has the name of its consumer, and the client of its database. A sharded consumer has several inboxes. */
  readonly inboxes: readonly (Pick<WatchedOutbox, 'client'> &
    Pick<WatchedPlace, 'label'> & { readonly consumer: string })[]
}

/** One outbox or one inbox of a path. */
export interface WatchedPlace {
  /** What texts call the place: `Outbox` or `billing`, and with a label `Outbox eu` or `billing/eu`. */
  readonly name: string
  /** Tells several outboxes apart, or several inboxes of one consumer. If you give them no labels, they are numbered from 1. */
  readonly label?: string | undefined
  /** The consumer that owns the inbox. It is null for an outbox. */
  readonly consumer: string | null
  /** The client and the schema, as `overview` and the other reading functions take them. */
  readonly source: Required<WatchedOutbox>
}

/**
 * Lists the places of a path in the order in which events pass them: the outboxes first, and then the inboxes.
 *
 * @throws OutboxError OPTIONS_INVALID for a wrong label, or if a label or a place is given twice.
 */
export function placesOf({ outboxes, inboxes }: WatchedPath): WatchedPlace[] {
  const given = [
    ...outboxes.map(({ client, schema = 'outbox', label }) => ({ consumer: null, label, source: { client, schema } })),
    ...inboxes.map(({ client, consumer, label }) => ({
      consumer,
      label,
      source: { client, schema: `inbox_${consumer}` },
    })),
  ]
  const places = given.map((place): WatchedPlace => {
    const { consumer, source } = place
    const siblings = given.filter((each) => each.consumer === consumer)
    const label = place.label ?? (siblings.length > 1 ? String(siblings.indexOf(place) + 1) : undefined)
    if (label === undefined) return { name: consumer ?? 'Outbox', consumer, source }
    return { name: consumer === null ? `Outbox ${label}` : `${consumer}/${label}`, label, consumer, source }
  })
  const problems = places.flatMap((place, index) => {
    const message = problemOf(place, places.slice(0, index))
    return message === undefined ? [] : { path: place.name, message }
  })
  refuseProblems('placesOf', problems)
  return places
}

/** Names the places of a plain list, in which an outbox comes first, and then one inbox of each consumer. */
export function placesOfList(list: readonly WatchedOutbox[]): WatchedPlace[] {
  return list.map(({ client, schema = 'outbox' }, index) => {
    const name = consumerOfSchema(schema) ?? schema
    // A list may have unrelated inboxes with the same schema name, which must not count as one sharded consumer.
    return { name, consumer: index === 0 ? null : `${name} ${String(index)}`, source: { client, schema } }
  })
}

function problemOf(
  { name, label, consumer, source }: WatchedPlace,
  earlier: readonly WatchedPlace[],
): string | undefined {
  if (label !== undefined && !/^[a-z0-9_-]{1,63}$/.test(label))
    return 'needs a label of 1 to 63 lower-case letters, digits, hyphens or underscores'
  if (earlier.some((each) => each.name === name)) return 'is given twice. Give each place its own label'
  const twin = earlier.find(
    (each) =>
      each.consumer === consumer && each.source.client === source.client && each.source.schema === source.schema,
  )
  return twin && `has the same client and schema as ${twin.name}. Give each place once`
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
