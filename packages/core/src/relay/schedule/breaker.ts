import { type AskedWait, waitMs } from './wait.ts'

/** Growing pauses between two attempts at an unavailable destination. */
export interface BreakerPause {
  readonly minMs: number
  readonly maxMs: number
}

export type Admission = 'go' | 'probe' | 'wait'

/** The name of the whole publisher, for a failure that names no destination. */
export const wholePublisher = '*'

export interface OpenBreaker {
  readonly destination: string
  readonly sinceMs: number
  readonly cause: unknown
}

/**
 * Which destinations are unavailable. Owns no timer: every call passes the time.
 *
 * closed: every lane may publish. An `unavailable` answer opens it.
 * open: every lane waits until the pause has ended; then one lane at a time is a probe. A probe that is answered
 * (acknowledged, rejected) closes the breaker; one that is not opens it again with a longer pause.
 *
 * The probe of the whole publisher may have gone to a destination that hangs. After the longest pause without an answer, each
 * other destination gets a probe too.
 */
export interface Breakers {
  /** Whether this lane may publish to this destination now. `probe` is given to one lane at a time. */
  admit(destination: string, lane: string, now: number): Admission
  /** A destination reported that it is unavailable. True when its breaker was closed until now. */
  unavailable(destination: string, now: number, cause: unknown, asked?: AskedWait): boolean
  /**
   * A destination answered, so the whole publisher is available. Returns the destinations whose breakers this closed.
   */
  answered(destination: string): string[]
  /** Closes the breakers whose pause has ended and that no event waits for: no probe ever would. Returns their names. */
  closeUnused(waitedFor: Pick<ReadonlySet<string>, 'has' | 'size'>, now: number): string[]
  /** A probe ended without any answer. Its cause replaces the earlier one, which may be repaired by now. */
  probeEnded(lane: string, now: number, cause?: unknown): void
  /** True while no breaker blocks this destination. */
  closed(destination: string): boolean
  /** When a lane of this destination may be the next probe: Infinity while a probe is in flight. */
  probeAt(destination: string): number
  open(): readonly OpenBreaker[]
}

interface State {
  readonly sinceMs: number
  pauseMs: number
  until: number
  probe: string | null
  /** The lane that was the last probe lets another one go first, in case its own event is the cause. */
  lastProbe: string | null
  cause: unknown
}

/**
 * Above `shortPauseMs`, a pause is at most this part of the outage so far. If pauses only doubled, a recovery could take as long as its
 * outage, and a destination that comes and goes could miss every probe.
 */
const partOfOutage = 1 / 10
const shortPauseMs = 1000

export function createBreakers(pause: BreakerPause): Breakers {
  const states = new Map<string, State>()
  /** For each destination the lane that probes the whole publisher there. */
  const probing = new Map<string, string>()
  /** For each lane that is a probe, its destination. */
  const probes = new Map<string, string>()

  function nextProbeAt(name: string, destination: string): number {
    const state = states.get(name)
    if (state === undefined) return 0
    const isProbed = name === wholePublisher ? probing.has(destination) : state.probe !== null
    return isProbed ? Infinity : state.until
  }

  function admitOne(name: string, destination: string, lane: string, now: number): Admission {
    const state = states.get(name)
    if (state === undefined) return 'go'
    if (now < nextProbeAt(name, destination)) return 'wait'
    if (state.lastProbe === lane) {
      state.lastProbe = null
      return 'wait'
    }
    return 'probe'
  }

  function again(state: State, now: number, asked: AskedWait = {}): void {
    state.lastProbe = state.probe ?? state.lastProbe
    state.probe = null
    const ofOutageMs = Math.max((now - state.sinceMs) * partOfOutage, shortPauseMs, pause.minMs)
    state.pauseMs = Math.min(state.pauseMs * 2, ofOutageMs, pause.maxMs)
    state.until = now + waitMs(asked, state.pauseMs)
  }

  return {
    admit(destination, lane, now) {
      const whole = admitOne(wholePublisher, destination, lane, now)
      if (whole === 'wait') return 'wait'
      const own = admitOne(destination, destination, lane, now)
      if (own === 'wait') return 'wait'
      for (const [name, answer] of [
        [wholePublisher, whole],
        [destination, own],
      ] as const) {
        const state = states.get(name)
        if (answer !== 'probe' || state?.probe !== null) continue
        state.probe = lane
        state.until = now + pause.maxMs
      }
      if (whole === 'probe') probing.set(destination, lane)
      if (whole === 'probe' || own === 'probe') probes.set(lane, destination)
      return whole === 'probe' ? whole : own
    },
    unavailable(destination, now, cause, asked = {}) {
      const state = states.get(destination)
      if (state === undefined) {
        states.set(destination, {
          sinceMs: now,
          pauseMs: pause.minMs,
          until: now + waitMs(asked, pause.minMs),
          probe: null,
          lastProbe: null,
          cause,
        })
        return true
      }
      state.cause = cause
      // Answers to publish calls from before the breaker opened do not extend the pause.
      if (state.probe !== null) again(state, now, asked)
      else state.until = Math.max(state.until, now + waitMs(asked, 0))
      return false
    },
    answered(destination) {
      return states.size === 0 ? [] : [wholePublisher, destination].filter((name) => states.delete(name))
    },
    closeUnused(waitedFor, now) {
      const isUsed = (name: string): boolean => (name === wholePublisher ? waitedFor.size > 0 : waitedFor.has(name))
      const unused = [...states].filter(([name, { until }]) => until <= now && !isUsed(name)).map(([name]) => name)
      for (const name of unused) states.delete(name)
      return unused
    },
    probeEnded(lane, now, cause) {
      const destination = probes.get(lane)
      if (destination === undefined) return
      probes.delete(lane)
      if (probing.get(destination) === lane) probing.delete(destination)
      for (const state of [states.get(wholePublisher), states.get(destination)]) {
        if (state?.probe !== lane) continue
        state.cause = cause ?? state.cause
        again(state, now)
      }
    },
    closed: (destination) => !states.has(destination) && !states.has(wholePublisher),
    probeAt: (destination) => Math.max(nextProbeAt(destination, destination), nextProbeAt(wholePublisher, destination)),
    open: () => [...states].map(([destination, { sinceMs, cause }]) => ({ destination, sinceMs, cause })),
  }
}
