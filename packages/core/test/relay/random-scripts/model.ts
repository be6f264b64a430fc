import type { Operator } from '../../../src/index.ts'
import type { LimitName } from './setup.ts'

/** An event as its writer, the operator and the broker know it. Times are ticks of the model. */
export interface ModelEvent {
  /** For failure reports. The payload begins with it, so each event has its own bytes. */
  readonly name: string
  readonly eventId: string
  readonly topic: string
  readonly key: string | null
  readonly lane: string
  readonly payload: Buffer
  /** Events of its lane whose commit was answered before its INSERT was sent, or that precede it in its transaction. */
  readonly before: readonly ModelEvent[]
  state: 'open' | 'rolled back' | 'committed' | 'scheduled' | 'discarded' | 'lost in a failover'
  /** A relay that has processed a poll sent after this must know the state. */
  stateAt: number
  /** Infinity while an operator erases it. */
  erasedAt: number | undefined
  /** Its key need not wait for it. */
  mayBeSkipped: boolean
  /** An operator gave it another time, which may have been while it was in flight. */
  wasRescheduled: boolean
  hasArrived: boolean
  /** Answers of the broker that a relay may count as attempts. */
  attempts: number
  /** The values of `requeues` with which the broker acknowledged it. */
  readonly acknowledged: Set<number>
}

export const situations = [
  'kill',
  'fail over',
  'slow link',
  'slow stop',
  'sparse relay',
  'idle outbox',
  'recent key',
] as const

export type Counted = LimitName | keyof Operator | (typeof situations)[number] | 'calls'

/**
 * What is true in one script. A step allows what it may cause before it sends its statement, and forbids the rest after
 * the answer. So no check depends on how long anything takes.
 */
export interface Model {
  readonly events: Map<string, ModelEvent>
  /** Since when each topic or lane is paused. */
  readonly pauses: Map<string, number>
  /** Steps and publish calls, for the failure report. */
  readonly story: string[]
  /** A relay may have lost outcomes or its lease. That explains duplicates, and two relays that publish one key. */
  isDisturbed: boolean
  /** A number that is larger with each call. */
  tick(): number
  count(what: Counted): void
  /** Keeps the first broken promise. A relay would catch an error that its publisher throws. */
  fail(message: string): void
  throwIfFailed(): void
}

export function createModel(counts: Map<Counted, number>): Model {
  const story: string[] = []
  let ticks = 0
  let failure: string | undefined
  return {
    events: new Map(),
    pauses: new Map(),
    story,
    isDisturbed: false,
    tick: () => ++ticks,
    count: (what) => void counts.set(what, (counts.get(what) ?? 0) + 1),
    fail(message) {
      if (failure === undefined) story.push(`WRONG: ${message}`)
      failure ??= message
    },
    throwIfFailed() {
      if (failure !== undefined) throw new Error(failure)
    },
  }
}
