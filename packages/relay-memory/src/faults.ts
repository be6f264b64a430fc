import type { OutboxEvent } from '@inorder/core'
import { type Match, matches } from './delivery.ts'

/**
 * The faults of the broker.
 *
 * - `reject`: refuses this event, as `rejected` or `permanent`.
 * - `unavailable`: one destination, or the whole broker when none is named, accepts nothing; connect fails too.
 * - `hang`: does not answer a batch with such an event, and stores none of it, until the fault ends.
 * - `late`: stores the batch and acknowledges it after `ms`.
 * - `lose`: stores the batch; the acknowledgement of the event and of all behind it gets lost.
 * - `die`: stores the first `delivered` events of a batch; the answer is `unknown`, or publish throws.
 */
export type FaultKind = 'reject' | 'unavailable' | 'hang' | 'late' | 'lose' | 'die'

/** An active fault. It turns itself off after its last hit. */
export interface Fault {
  /**
   * How often it had an effect: once per event for `reject` and `unavailable`, including connect calls, once per batch
   * for the others.
   */
  readonly hits: number
  /** Turns it off. Hanging calls continue. Safe to call twice. */
  readonly end: () => void
}

export interface ActiveFault extends Fault {
  readonly kind: FaultKind
  readonly match: Match | undefined
  readonly destination: string | undefined
  readonly ms: number
  readonly outcome: 'rejected' | 'permanent' | 'unknown' | 'throw'
  readonly retryAfterMs: number | undefined
  readonly delivered: number
  /** What happens to a hanging batch whose call timed out, when the fault ends. */
  readonly afterGiveUp: 'drop' | 'deliver'
  readonly ended: Promise<void>
  readonly hit: () => void
}

export type FaultDetails = Partial<
  Pick<ActiveFault, 'match' | 'destination' | 'ms' | 'outcome' | 'retryAfterMs' | 'delivered' | 'afterGiveUp'>
>

export interface FaultList {
  /** False without any fault, which is the fast path of publish. */
  readonly some: boolean
  add(kind: FaultKind, times: number, details: FaultDetails): Fault
  forEvent(kind: 'reject' | 'lose', event: OutboxEvent): ActiveFault | undefined
  forRun(kind: 'hang' | 'late' | 'die', run: readonly OutboxEvent[]): ActiveFault | undefined
  unavailable(destination: string | undefined): ActiveFault | undefined
  /** The fault that affects the whole broker, or the whole topic of this event. */
  forTopic(kind: 'hang' | 'late', event: OutboxEvent): ActiveFault | undefined
  endAll(): void
}

export function faultList(): FaultList {
  const active = new Set<ActiveFault>()

  function add(kind: FaultKind, times: number, details: FaultDetails): Fault {
    let hits = 0
    const { promise: ended, resolve: release } = Promise.withResolvers<void>()
    const fault: ActiveFault = {
      kind,
      match: undefined,
      destination: undefined,
      ms: 0,
      outcome: 'unknown',
      retryAfterMs: undefined,
      delivered: 0,
      afterGiveUp: 'drop',
      ...details,
      ended,
      get hits() {
        return hits
      },
      hit() {
        hits++
        if (hits >= times && kind !== 'hang') fault.end()
      },
      end() {
        active.delete(fault)
        release()
      },
    }
    active.add(fault)
    return fault
  }

  function find(test: (fault: ActiveFault) => boolean): ActiveFault | undefined {
    for (const fault of active) if (test(fault)) return fault
    return undefined
  }

  return {
    get some() {
      return active.size > 0
    },
    add,
    forEvent: (kind, event) => find((fault) => fault.kind === kind && matches(fault.match, event)),
    forRun: (kind, run) => find((fault) => fault.kind === kind && run.some((event) => matches(fault.match, event))),
    unavailable: (destination) =>
      find(({ kind, destination: only }) => kind === 'unavailable' && (only === undefined || only === destination)),
    forTopic: (kind, event) =>
      find((fault) => fault.kind === kind && !selectsEvents(fault.match) && matches(fault.match, event)),
    endAll() {
      for (const fault of [...active]) fault.end()
    },
  }
}

function selectsEvents(match: Match | undefined): boolean {
  return typeof match === 'function' || match?.key !== undefined || match?.eventId !== undefined
}
