import { backoff } from '../../kit/waits.ts'

/**
 * What a process does for one outbox.
 *
 * asleep: it has no relay, and the search for work includes it.
 * starting, stopping: its relay starts or stops.
 * awake: its relay runs.
 */
export interface OutboxActivity {
  readonly phase: 'asleep' | 'starting' | 'awake' | 'stopping'
  /** Whether a relay may have something to do. True until a search has found nothing. */
  readonly hasWork: boolean
  /** Its relay has only the slots that had events, so it does not see all new ones. */
  readonly isSparse: boolean
  /** When its relay last published or started. */
  readonly activeAt: number
  /** A relay that could not start is started again at this time. */
  readonly retryAt: number
}

/** Whether the search for work includes an outbox. A busy relay needs no search. */
export function isSearched(
  { phase, hasWork, isSparse, activeAt }: OutboxActivity,
  now: number,
  idleMs: number,
): boolean {
  return phase === 'asleep' ? !hasWork : phase === 'awake' && (isSparse || now >= activeAt + idleMs)
}

export function decide(activity: OutboxActivity, now: number, idleMs: number): 'start' | 'stop' | undefined {
  const { phase, hasWork, activeAt, retryAt } = activity
  if (phase === 'asleep' && hasWork && now >= retryAt) return 'start'
  if (phase === 'awake' && !hasWork && now >= activeAt + idleMs) return 'stop'
  return undefined
}

/** Waits of growing length after a failed start or a list that could not be read: 1 s, doubling to 10 s. */
export function restartPauseMs(failures: number): number {
  return backoff(failures, { minMs: 1000, maxMs: 10_000 })
}
