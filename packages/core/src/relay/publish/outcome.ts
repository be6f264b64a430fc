import type { Failure, RunResult } from '../../contract/publisher.ts'

export interface Outcome {
  readonly acknowledged: number
  /** Absent when everything was acknowledged, or when the relay itself stopped before the rest. */
  readonly failure?: Failure
  /** Destination of the event that failed. */
  readonly destination?: string
  /** How long the lane waits before it is read again, when the relay itself could not publish. */
  readonly pauseMs?: number
  /** The event timed out again, while its destination answered. */
  readonly isEventAtFault?: boolean
  /** The failure arose before the publish call, so it says nothing about the broker. */
  readonly isUnsent?: boolean
  /** The publisher has marked the events of its last call in the table itself, which any publisher can report with `settled`. */
  readonly isStoredByPublisher?: boolean
  /** How the adapter broke the contract; reported as a fault of the adapter. */
  readonly fault?: string
}

/** The cause of a `transient` failure that only says that the event has another destination now. That is no try, and nobody needs to know. */
export const rerouted: Error = new Error('The event has another destination now')

const kinds: ReadonlySet<string> = new Set(['rejected', 'permanent', 'transient', 'unavailable', 'unknown'])

/** Reads a publisher's answer. An answer outside the contract is an unknown outcome of the whole batch. */
export function readOutcome(result: unknown, length: number): Outcome {
  try {
    return readResult(result, length)
  } catch (error) {
    return outside('answered with a value that cannot be read', error)
  }
}

function readResult(result: unknown, length: number): Outcome {
  if (typeof result !== 'object' || result === null)
    return outside(`resolved with ${result === null ? 'null' : typeof result} instead of a result`)
  const { acknowledged, failure, settled } = result as Partial<RunResult>
  if (typeof acknowledged !== 'number' || !Number.isInteger(acknowledged) || acknowledged < 0) {
    return outside(`acknowledged ${String(acknowledged)} events`)
  }
  if (acknowledged > length) return outside(`acknowledged ${String(acknowledged)} events of a run of ${String(length)}`)
  if (settled === true && failure === undefined && acknowledged > 0) return { acknowledged, isStoredByPublisher: true }
  if (acknowledged === length && failure !== undefined)
    return outside('acknowledged the whole run and reported a failure')
  if (acknowledged === length) return { acknowledged }
  if (failure === undefined)
    return outside(`acknowledged ${String(acknowledged)} of ${String(length)} events without a failure`)
  if (typeof failure !== 'object' || (failure as unknown) === null || !kinds.has(failure.kind))
    return outside('reported a failure of no known kind')
  return { acknowledged, failure: withUsableWait(failure) }
}

/** Longest wait that a broker can request: a day. A value that is not a number of milliseconds is ignored. */
const longestWaitMs = 86_400_000

function withUsableWait(failure: Failure): Failure {
  const { kind, destination, retryAfterMs, waitAtLeastMs, passing, timedOut, cause } = failure
  const isWait = (ms: unknown): ms is number => typeof ms === 'number' && ms >= 0
  return {
    kind,
    cause,
    ...(destination === undefined ? {} : { destination }),
    ...(passing === true ? { passing } : {}),
    ...(timedOut === true && kind === 'unknown' ? { timedOut } : {}),
    ...(isWait(retryAfterMs) ? { retryAfterMs: Math.min(retryAfterMs, longestWaitMs) } : {}),
    ...(isWait(waitAtLeastMs) ? { waitAtLeastMs: Math.min(waitAtLeastMs, longestWaitMs) } : {}),
  }
}

export function outside(what: string, cause: unknown = new Error(`the publisher ${what}`)): Outcome {
  return { acknowledged: 0, failure: { kind: 'unknown', cause }, fault: `the publisher ${what}` }
}
