import type { OutboxEvent } from '../../contract/event.ts'
import type { Failure } from '../../contract/publisher.ts'
import { orAbort } from '../../kit/waits.ts'

/**
 * Handler calls that timed out, because they had not ended when their signal aborted.
 *
 * running: the handler still runs. A retry of the event waits for it instead of starting it a second time. Otherwise a
 * handler slightly slower than its timeout would run repeatedly, and its late effects would come after those of its
 * key's next events.
 * succeeded: the next retry acknowledges the event without running anything.
 * A call with any other end is forgotten, and the next retry runs the handler again.
 */
export interface LateCalls {
  /** Continues an earlier call for this event, or starts one, until it ends or the signal aborts. Never rejects. */
  goOn(event: OutboxEvent, signal: AbortSignal, begin: () => Promise<Failure | undefined>): Promise<Failure | undefined>
  /** The events whose handler still runs. */
  running(): LateEvent[]
}

/** Not the whole event: its payload would stay in memory as long as the call. */
type LateEvent = Pick<OutboxEvent, 'eventId' | 'type' | 'topic'>

interface LateCall {
  readonly event: LateEvent
  readonly outcome: Promise<Failure | undefined>
  ended: boolean
}

/** Calls in memory. One more removes the oldest: at worst its handler runs a second time. */
const mostCalls = 1000

const givenUp: unique symbol = Symbol('given up')

/** It gives up one turn after the signal, so that a handler that reacts to it can still decide the outcome. */
const waitFor = (outcome: LateCall['outcome'], signal: AbortSignal): Promise<Failure | undefined | typeof givenUp> =>
  orAbort(outcome, signal).catch(() =>
    Promise.race([outcome, new Promise<typeof givenUp>((resolve) => setImmediate(resolve, givenUp))]),
  )

export function createLateCalls(): LateCalls {
  const calls = new Map<string, LateCall>()

  function remember(key: string, { eventId, type, topic }: OutboxEvent, outcome: LateCall['outcome']): void {
    const call: LateCall = { event: { eventId, type, topic }, outcome, ended: false }
    calls.set(key, call)
    const [oldest] = calls.keys()
    if (calls.size > mostCalls && oldest !== undefined) calls.delete(oldest)
    void outcome.then((failure) => {
      call.ended = true
      if (failure !== undefined && calls.get(key) === call) calls.delete(key)
    })
  }

  return {
    async goOn(event, signal, begin) {
      // An operator who requeues the event asks for a new call.
      const key = `${event.eventId}:${String(event.requeues)}`
      const before = calls.get(key)
      if (before !== undefined) {
        const ended = await waitFor(before.outcome, signal)
        if (ended === givenUp) return { kind: 'unknown', cause: stillRunning(event) }
        calls.delete(key)
        if (ended === undefined) return undefined
      }
      if (signal.aborted) return { kind: 'unknown', cause: signal.reason }
      const outcome = begin()
      const ended = await waitFor(outcome, signal)
      if (ended !== givenUp) return ended
      remember(key, event, outcome)
      return { kind: 'unknown', cause: signal.reason }
    },
    running: () => [...calls.values()].filter(({ ended }) => !ended).map(({ event }) => event),
  }
}

function stillRunning({ eventId }: OutboxEvent): Error {
  return new Error(`the handler of event ${eventId} still runs, although the signal of an earlier try aborted`)
}
