import type { OutboxEvent } from '../../contract/event.ts'
import type { EventRow } from '../../storage/relay/event-row.ts'
import type { Suspects } from '../lease/isolation.ts'
import type { Reader } from '../read/reader.ts'
import type { Congestion } from '../schedule/congestion.ts'
import type { Batch } from '../schedule/in-flight.ts'
import type { Scheduler } from '../schedule/scheduler.ts'
import { createDeadlines, DeadlineError, type Deadlines } from './deadlines.ts'
import { type PublishCall, type CallContext, nextCall } from './next-call.ts'
import { type Outcome, outside, readOutcome } from './outcome.ts'
import type { PublisherLink } from './publisher-link.ts'
import { toEvent, toSignalEvent } from './relay-event.ts'
import { createTimeouts, type Timeouts } from './timeouts.ts'

export interface SenderOptions extends CallContext {
  readonly publishTimeoutMs: number
  readonly publishGraceMs: number
  readonly link: PublisherLink
  /** Absent for handlers, which no link connects. */
  readonly congestion: Congestion | undefined
  readonly suspects: Suspects
  readonly reader: Pick<Reader, 'confirm'>
  readonly scheduler: Pick<Scheduler, 'keys' | 'mayContinue'>
  readonly mayPublish: () => boolean
  /** After each call that has acknowledged events. */
  readonly onAcknowledged: (destination: string, events: number) => void
  /** The first events of a batch are acknowledged, and its next call begins. */
  readonly onProgress: (batch: Batch, acknowledged: number) => void
}

/**
 * Stage 4: passes the events of a batch to the publisher, in as many calls as its limits need. Each call goes through:
 *
 * loading: payloads that were too large for the poll are read.
 * checking: the batch ends if its events may have changed, or this relay may no longer publish them.
 * calling: the publisher has the events. At the deadline its signal aborts, and after the grace the publisher is replaced.
 *
 * The batch ends at the first event that is not acknowledged. Its rows come from one snapshot, so no older event of the key can
 * appear between them.
 */
export class Sender {
  readonly #options: SenderOptions
  readonly #deadlines: Deadlines
  readonly #timeouts: Timeouts

  constructor(options: SenderOptions) {
    this.#options = options
    this.#deadlines = createDeadlines({ ms: options.publishTimeoutMs, graceMs: options.publishGraceMs })
    this.#timeouts = createTimeouts(options.publisher, this.#deadlines)
  }

  /** Never rejects: errors become the outcome. */
  async publish(batch: Batch): Promise<Outcome> {
    const {
      key,
      epoch,
      destination,
      isIsolated,
      rows: [first],
    } = batch
    try {
      if (!isIsolated || first === undefined) return await this.#publishInOrder(batch)
      return await this.#options.suspects.publish(key.slot, epoch, first, {
        publish: () => this.#publishInOrder(batch),
        destinationAnswers: () => this.#timeouts.answers(toEvent(first, this.#options.outbox), destination),
      })
    } catch (cause) {
      // Should be unreachable, but a key must not hang because of a bug here.
      this.#options.emit({ kind: 'fault', what: 'a run could not be completed', cause })
      return { acknowledged: batch.answered }
    }
  }

  abortAll(reason: Error): void {
    this.#deadlines.abortAll(reason)
  }

  async #publishInOrder(batch: Batch): Promise<Outcome> {
    const { scheduler, reader, mayPublish, onProgress } = this.#options
    const { key, rows } = batch
    const timedOut = key.unknown?.timedOut === true ? key.unknown.eventId : undefined
    let done = 0
    while (done < rows.length) {
      // The age of a row counts up to here, or a payload that loads slowly would never be used.
      const since = performance.now()
      const isCurrent = ({ readAt }: EventRow): boolean => scheduler.keys.isCurrent(readAt, since)
      if (!rows.slice(done, done + 1).every(isCurrent)) break
      // An event that timed out is sent alone, or it would spend its attempts for a later event of its batch.
      const isAlone = rows[done]?.eventId === timedOut
      const call = await nextCall(isAlone ? rows.slice(0, done + 1) : rows, done, this.#options)
      if (call.events.length === 0) return { acknowledged: done, ...call.rest }
      const next = rows.slice(done, done + call.events.length)
      // If each change dropped the payloads that were loaded during it, a series of operator actions would stop all large events.
      if (!next.every(isCurrent) && !(await reader.confirm(key, next))) break
      if (!mayPublish() || !scheduler.mayContinue(batch, call.destination)) break
      if (done > 0) onProgress(batch, done)
      const outcome = await this.#call(call, next, timedOut)
      done += outcome.acknowledged
      if (outcome.failure !== undefined) return { ...outcome, acknowledged: done, destination: call.destination }
      if (outcome.isSettled === true) return { ...outcome, acknowledged: done }
    }
    return { acknowledged: done }
  }

  async #call(
    { events, destination }: PublishCall,
    rows: readonly EventRow[],
    timedOut: string | undefined,
  ): Promise<Outcome> {
    const { publisher, congestion, onAcknowledged, emit } = this.#options
    const started = performance.now()
    const start = congestion?.begin(started)
    const [first] = events
    const outcome =
      first !== undefined && first.eventId === timedOut
        ? await this.#timeouts.retry(first, destination, () => this.#callInTime(events))
        : await this.#callInTime(events)
    const { acknowledged, failure, fault } = outcome
    this.#timeouts.ended(destination, outcome, rows[acknowledged]?.eventId)
    if (acknowledged > 0) onAcknowledged(destination, acknowledged)
    if (fault !== undefined) emit({ kind: 'fault', what: `${publisher.name}: ${fault}`, cause: failure?.cause })
    const ended = performance.now()
    const isCongested = start !== undefined && congestion?.end(start, outcome, ended) === true
    const durationMs = ended - started
    emit({ kind: 'published', destination, events: rows.map(toSignalEvent), acknowledged, failure, durationMs })
    return isCongested && failure !== undefined ? { ...outcome, failure: { ...failure, passing: true } } : outcome
  }

  async #callInTime(events: readonly OutboxEvent[]): Promise<Outcome> {
    const { publisher, link, publishTimeoutMs, publishGraceMs } = this.#options
    const { generation } = link
    // Before the call, because an adapter may modify the list.
    const { length } = events
    let given: AbortSignal | undefined
    try {
      const result = await this.#deadlines.run(async (signal) => {
        given = signal
        return publisher.publish(events, signal)
      })
      if (result !== undefined) return withTimeout(readOutcome(result.value, length), given)
      const cause = new Error(`no answer from ${publisher.name} within ${String(publishTimeoutMs + publishGraceMs)} ms`)
      void link.replace(cause, generation)
      return withTimeout({ acknowledged: 0, failure: { kind: 'unknown', cause } }, given)
    } catch (error) {
      return withTimeout(outside('threw instead of reporting an outcome', error), given)
    }
  }
}

function withTimeout(outcome: Outcome, signal: AbortSignal | undefined): Outcome {
  const { failure } = outcome
  if (failure?.kind !== 'unknown' || !(signal?.reason instanceof DeadlineError)) return outcome
  return { ...outcome, failure: { ...failure, timedOut: true } }
}
