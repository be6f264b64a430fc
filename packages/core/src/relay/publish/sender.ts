import type { OutboxEvent } from '../../contract/event.ts'
import type { Failure, Publisher, Rejection } from '../../contract/publisher.ts'
import type { RelaySignal } from '../../contract/signals.ts'
import { saysPromise, syncResult } from '../../contract/user-functions.ts'
import type { EventRow } from '../../storage/relay/event-row.ts'
import { outside, type Outcome, readOutcome } from './outcome.ts'
import { DeadlineError, type Deadlines } from './deadlines.ts'
import { late } from '../../connection/pace.ts'
import type { LoadPayloads } from './payload-loader.ts'
import { toEvent, toSignalEvent } from './relay-event.ts'
import type { Timeouts } from './timeouts.ts'

export interface RunLimits {
  readonly batchSize: number
  readonly batchBytes: number
  readonly publishTimeoutMs: number
  readonly publishGraceMs: number
}

export interface RunContext {
  readonly outbox: string
  readonly publisher: Publisher
  /** That of the publisher, which never returns a promise. */
  readonly validate: (event: OutboxEvent) => Rejection | undefined
  readonly limits: RunLimits
  readonly deadlines: Deadlines
  readonly timeouts: Timeouts
  readonly emit: (signal: RelaySignal) => void
  readonly load: LoadPayloads
  /** The current connection of the publisher, for a publish call that begins. */
  readonly generation: () => number
  readonly onStuck: (cause: unknown, generation: number) => void
}

/** What `publishRows` knows of its lane, and its callbacks. */
export interface RunProgress {
  /** The id of the event whose last call timed out. */
  readonly timedOut: string | undefined
  /** False as soon as this lane may not publish: its slot moves, the lease has expired, or the relay stops. */
  readonly mayPublish: (destination: string) => boolean
  /**
   * False if these rows may have changed. Their age counts up to `since`, before their payloads were loaded, or a slow load
   * would never be used.
   */
  readonly isCurrent: (rows: readonly EventRow[], since: number) => boolean
  /** Asks the table whether these rows are unchanged, and the next ones of the lane. */
  readonly confirm: (rows: readonly EventRow[]) => Promise<boolean>
  /** A destination acknowledged this number of events. */
  readonly onAcknowledged: (destination: string, events: number) => void
  /** The first `acknowledged` events are acknowledged, and more are in flight. */
  readonly onProgress: (acknowledged: number) => void
}

/**
 * Publishes the rows of one lane in order until the first that is not acknowledged, in as many calls as the batch
 * limits need. All rows come from one snapshot, so no older event of the lane can appear between them. Never rejects:
 * errors become the outcome.
 */
export async function publishRows(
  rows: readonly EventRow[],
  context: RunContext,
  progress: RunProgress,
): Promise<Outcome> {
  let done = 0
  while (done < rows.length) {
    const since = performance.now()
    if (!progress.isCurrent(rows.slice(done, done + 1), since)) return { acknowledged: done }
    // An event that timed out is sent alone, or it would spend its attempts for a later event of its batch.
    const isAlone = rows[done]?.eventId === progress.timedOut
    const chunk = await nextChunk(isAlone ? rows.slice(0, done + 1) : rows, done, context)
    if (chunk.events.length === 0) return { acknowledged: done, ...chunk.rest }
    const next = rows.slice(done, done + chunk.events.length)
    // If each change dropped the payloads that were loaded during it, a series of operator actions would stop all large events.
    const isCurrent = progress.isCurrent(next, since) || (await progress.confirm(next))
    if (!isCurrent || !progress.mayPublish(chunk.destination)) return { acknowledged: done }
    if (done > 0) progress.onProgress(done)
    const outcome = await publishChunk(chunk, next, context, progress)
    done += outcome.acknowledged
    if (outcome.failure !== undefined) return { ...outcome, acknowledged: done, destination: chunk.destination }
    if (outcome.isSettled === true) return { ...outcome, acknowledged: done }
  }
  return { acknowledged: done }
}

/** How long a lane waits when its payloads could not be loaded. */
const loadRetryMs = 1000

const noPayloads: ReadonlyMap<string, Uint8Array> = new Map()

interface Chunk {
  readonly events: readonly OutboxEvent[]
  readonly destination: string
  /** What happens to the first row when there is nothing to publish. */
  readonly rest?: Pick<Outcome, 'failure' | 'pauseMs' | 'isUnsent'>
}

/** The next events for one call: one destination, within count and bytes, ending before an invalid one. */
async function nextChunk(rows: readonly EventRow[], from: number, context: RunContext): Promise<Chunk> {
  const { limits, publisher } = context
  const wanted = takeRows(rows, from, limits)
  const missing = wanted.filter(({ payload, size }) => payload === null && size !== null)
  const payloads = missing.length === 0 ? noPayloads : await context.load(missing.map(({ id }) => id))
  if (payloads === undefined) return { events: [], destination: '', rest: { pauseMs: loadRetryMs } }
  const events: OutboxEvent[] = []
  let destination = ''
  for (const row of wanted) {
    const payload = row.payload ?? payloads.get(row.eventId) ?? null
    // A row that was deleted or could not be read ends the batch; the lane is read again.
    if (payload === null && row.size !== null) return { events, destination, rest: {} }
    const event = toEvent(row, context.outbox, payload)
    const where = destinationOf(event, publisher)
    const failure = typeof where === 'string' ? whyUnsent(event, context) : where
    // The table has no trace of an attempt that is not counted.
    if (failure?.kind === 'transient')
      context.emit({ kind: 'fault', what: `${publisher.name}: a function returned a promise`, cause: failure.cause })
    if (failure !== undefined) return { events, destination, rest: { failure, isUnsent: true } }
    if (events.length > 0 && where !== destination) break
    destination = where as string
    events.push(event)
  }
  return { events, destination }
}

/** At least one row, then as many as fit. */
function takeRows(rows: readonly EventRow[], from: number, { batchSize, batchBytes }: RunLimits): EventRow[] {
  const taken: EventRow[] = []
  let bytes = 0
  for (let index = from; index < rows.length && taken.length < batchSize; index++) {
    const row = rows[index]
    if (row === undefined) break
    bytes += row.size ?? 0
    if (taken.length > 0 && bytes > batchBytes) break
    taken.push(row)
  }
  return taken
}

/** The destination that a row waits for. An event without one is retried when its batch starts, without a breaker. */
export function destinationOfRow(row: EventRow, outbox: string, publisher: Publisher): string {
  const where = destinationOf(toEvent(row, outbox), publisher)
  return typeof where === 'string' ? where : ''
}

function destinationOf(event: OutboxEvent, publisher: Publisher): string | Failure {
  try {
    const destination: unknown = publisher.destination(event)
    if (typeof destination === 'string') return destination
    syncResult('destination', destination)
    throw new TypeError(`it returned ${typeof destination}`)
  } catch (cause) {
    return retried(
      `${publisher.name} cannot name the destination of event ${event.eventId} of topic ${event.topic}`,
      cause,
    )
  }
}

function whyUnsent(event: OutboxEvent, { publisher, validate }: RunContext): Failure | undefined {
  const { maxEventBytes } = publisher.capabilities
  const bytes = event.payload?.byteLength ?? 0
  if (bytes > maxEventBytes) {
    const reason = `the payload has ${String(bytes)} bytes, but ${publisher.name} accepts at most ${String(maxEventBytes)}`
    return { kind: 'permanent', cause: new Error(reason) }
  }
  try {
    // Only a text is a valid reason. Otherwise the broker decides, instead of every event failing permanently.
    const reason: unknown = validate(event)?.reason
    return typeof reason === 'string' ? { kind: 'permanent', cause: new Error(reason) } : undefined
  } catch (cause) {
    return retried(`${publisher.name} could not validate the event`, cause)
  }
}

/**
 * A user's function may throw only for a while, so its event is retried. Attempts count, or an event for which it always
 * throws would block its key forever. A promise is wrong for every event, and counting would fail the whole backlog.
 */
function retried(what: string, cause: unknown): Failure {
  return { kind: saysPromise(cause) ? 'transient' : 'rejected', cause: new Error(what, { cause }) }
}

async function publishChunk(
  { events, destination }: Chunk,
  rows: readonly EventRow[],
  context: RunContext,
  { timedOut, onAcknowledged }: RunProgress,
): Promise<Outcome> {
  const { publisher, timeouts, emit } = context
  const started = performance.now()
  const [first] = events
  const outcome =
    first !== undefined && first.eventId === timedOut
      ? await timeouts.retry(first, destination, () => callPublisher(events, context))
      : await callPublisher(events, context)
  timeouts.ended(destination, outcome, rows[outcome.acknowledged]?.eventId)
  if (outcome.acknowledged > 0) onAcknowledged(destination, outcome.acknowledged)
  if (outcome.fault !== undefined)
    emit({ kind: 'fault', what: `${publisher.name}: ${outcome.fault}`, cause: outcome.failure?.cause })
  emit({
    kind: 'published',
    destination,
    events: rows.map(toSignalEvent),
    acknowledged: outcome.acknowledged,
    failure: outcome.failure,
    durationMs: performance.now() - started,
  })
  return outcome
}

async function callPublisher(
  events: readonly OutboxEvent[],
  { publisher, limits, deadlines, generation, onStuck }: RunContext,
): Promise<Outcome> {
  const began = generation()
  // Before the call, because an adapter may modify the list.
  const { length } = events
  let given: AbortSignal | undefined
  try {
    const result = await deadlines.run(async (signal) => {
      given = signal
      return publisher.publish(events, signal)
    })
    if (result !== late) return withTimeout(readOutcome(result, length), given)
    const cause = new Error(
      `no answer from ${publisher.name} within ${String(limits.publishTimeoutMs + limits.publishGraceMs)} ms`,
    )
    onStuck(cause, began)
    return withTimeout({ acknowledged: 0, failure: { kind: 'unknown', cause } }, given)
  } catch (error) {
    return withTimeout(outside('threw instead of reporting an outcome', error), given)
  }
}

function withTimeout(outcome: Outcome, signal: AbortSignal | undefined): Outcome {
  const { failure } = outcome
  if (failure?.kind !== 'unknown' || !(signal?.reason instanceof DeadlineError)) return outcome
  return { ...outcome, failure: { ...failure, timedOut: true } }
}
