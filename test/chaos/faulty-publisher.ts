import type { FailureKind, OutboxEvent, Publisher, RunResult } from '@inorder/core'
import { publishMany } from '@inorder/core/adapter'
import { chance } from './chance.ts'

/** Header with the relay that published an event, to trace duplicates. */
export const relayHeader = 'chaos-relay'
/** Header of an event that ends the process which publishes it. */
export const deadlyHeader = 'chaos-deadly'

/** The answer of a publisher for one batch. */
export interface Answer {
  readonly acknowledged: readonly string[]
  readonly failure: FailureKind | undefined
  /** The event the failure is about; with `unknown` all events it covers. */
  readonly failed: readonly string[]
}

export interface PublisherFaults {
  readonly name: string
  readonly seed: number
  /** Share of attempts that are answered `rejected`. */
  readonly rejected: number
  /** Share of attempts that are answered `unavailable`, a quarter of them for the whole broker. */
  readonly unavailable: number
  /** Ends this process immediately. */
  readonly die: () => void
  /** Sees every answer before the relay does. True: the relay never hears that the broker has these events. */
  readonly isLost: (answer: Answer) => Promise<boolean>
}

/** A publisher that also refuses events itself. It acknowledges only events that the broker has stored. */
export function faultyPublisher(inner: Publisher, { name, seed, die, isLost, ...shares }: PublisherFaults): Publisher {
  const calls = new Map<string, number>()

  function faultOf({ eventId }: OutboxEvent): 'rejected' | 'unavailable' | undefined {
    const call = (calls.get(eventId) ?? 0) + 1
    calls.set(eventId, call)
    const drawn = chance(seed, name, eventId, call)
    if (drawn < shares.rejected) return 'rejected'
    return drawn < shares.rejected + shares.unavailable ? 'unavailable' : undefined
  }

  function refuse(event: OutboxEvent, kind: 'rejected' | 'unavailable'): RunResult {
    const whole = kind === 'unavailable' && chance(seed, 'whole', event.eventId) < 0.25
    const where = whole ? {} : { destination: inner.destination(event) }
    return { acknowledged: 0, failure: { kind, ...where, cause: new Error(`${kind} on purpose`) } }
  }

  async function publish(run: readonly OutboxEvent[], signal: AbortSignal): Promise<RunResult> {
    if (run.some(({ headers }) => headers[deadlyHeader] !== undefined)) die()
    let sent = 0
    let refusal: RunResult | undefined
    for (const event of run) {
      const kind = faultOf(event)
      if (kind !== undefined) refusal = refuse(event, kind)
      if (refusal !== undefined) break
      sent++
    }
    if (sent === 0) return refusal ?? { acknowledged: 0 }
    const marked = run.slice(0, sent).map((event) => ({ ...event, headers: { ...event.headers, [relayHeader]: name } }))
    const result = await inner.publish(marked, signal)
    return result.acknowledged < sent ? result : { ...refusal, acknowledged: sent }
  }

  async function observed(run: readonly OutboxEvent[], signal: AbortSignal): Promise<RunResult> {
    const result = await publish(run, signal)
    const { acknowledged, failure } = result
    const covered = failure?.kind === 'unknown' ? run.length : acknowledged + 1
    const answer = {
      acknowledged: idsOf(run.slice(0, acknowledged)),
      failure: failure?.kind,
      failed: failure === undefined ? [] : idsOf(run.slice(acknowledged, covered)),
    }
    if (!(await isLost(answer))) return result
    return { acknowledged: 0, failure: { kind: 'unknown', cause: new Error('acknowledgement lost on purpose') } }
  }

  // The adapters make their `many` in the same way.
  return { ...inner, publish: observed, ...(inner.many && { many: publishMany(observed) }) }
}

function idsOf(events: readonly OutboxEvent[]): string[] {
  return events.map(({ eventId }) => eventId)
}
