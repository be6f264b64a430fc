import type { Failure } from '../../contract/publisher.ts'
import type { TroubleState } from '../../contract/relay-state.ts'

/** For how many leases after its last failure a relay leaves its slots to the other relays. */
const leasesAside = 6
/** For how many leases a relay must fail if no other relay succeeds meanwhile. By then its waiting events raise an alarm anyway. */
const leasesBesideIdle = 6
/** A call that began in a shared outage can time out after another relay has recovered. By default, that takes just over half a lease. */
const leasesOfLateFailure = 0.6

/** What a relay remembers of its own failures. All times are in ms, and Infinity means that something has not begun. */
export interface Trouble {
  readonly phase: 'well' | TroubleState['phase']
  /** The first key that has failed since the last success. */
  readonly firstLane: string | undefined
  readonly failingSince: number
  readonly failedAt: number
  readonly cause: unknown
  /** Since when every heartbeat has shown another relay that is well. */
  readonly otherWellSince: number
  /** The first known success of such a relay after `failingSince`. */
  readonly otherSucceededAt: number
  readonly heartbeatAt: number
  readonly asideUntil: number
}

export const noTrouble: Trouble = {
  phase: 'well',
  firstLane: undefined,
  failingSince: Infinity,
  failedAt: -Infinity,
  cause: undefined,
  otherWellSince: Infinity,
  otherSucceededAt: Infinity,
  heartbeatAt: -Infinity,
  asideUntil: -Infinity,
}

export type TroubleNews =
  | { readonly kind: 'success' }
  | { readonly kind: 'failure'; readonly failure: Failure; readonly lane?: string }
  /** These fields are only about the relays that want slots. Without `otherIdleMs`, those relays count as busy. */
  | {
      readonly kind: 'heartbeat'
      readonly hasOthers: boolean
      readonly isOtherWell: boolean
      readonly otherIdleMs?: number
    }

/**
 * Decides whether a relay that achieves nothing should leave its slots to relays that are well. That is a guess, so it only decides who
 * works. The function has no I/O and no clock. `trouble-alarm.ts` applies it to the publish calls, and separately to each use of the
 * database, whose failure counts like an unavailable broker.
 *
 * well: its latest call has succeeded, or only one key has failed since.
 * failing: nothing has succeeded since two keys failed, or since the whole broker was unavailable. It keeps its slots, but no other
 *   relay steps aside for it. Only a success makes it well.
 * aside: it has failed alone, as `hasFailedAlone` defines it, so it wants no slots. Only a heartbeat begins or ends this
 *   phase. It ends six leases after the last failure, or as soon as no other relay wants slots.
 * returned: it takes its share again, and has had no success yet. After a failure, the next heartbeat sends it aside again. After six
 *   leases without any outcome it counts as failing, so that an idle relay does not raise its alarm for ever.
 *
 * In a nearly idle outbox, a healthy relay can step aside if two of its keys have bad events, or if a shared outage lasts over a minute or
 * affects only some types of event. That raises the alarm, but the other relays do its work.
 */
export function nextTrouble(before: Trouble, news: TroubleNews, now: number, leaseMs: number): Trouble {
  const { phase, firstLane, failingSince, failedAt } = before
  switch (news.kind) {
    case 'success':
      if (phase === 'well' && firstLane === undefined) return before
      // A call that ends late must not cut the pause short, or slots would move back and forth.
      return {
        ...before,
        phase: phase === 'aside' ? phase : 'well',
        firstLane: undefined,
        failingSince: Infinity,
        otherSucceededAt: Infinity,
      }
    case 'failure': {
      const { failure, lane } = news
      if (!mayBeOfProcess(failure)) return before
      const isOneKey = failingSince === Infinity && lane === (firstLane ?? lane) && !isOfWholeBroker(failure)
      if (isOneKey) return { ...before, firstLane: lane }
      const failed = { failingSince: Math.min(failingSince, now), failedAt: now, cause: failure.cause }
      return { ...before, ...failed, phase: phase === 'well' ? 'failing' : phase }
    }
    case 'heartbeat': {
      // After a gap in its heartbeats, a relay does not know how the other relays were doing meanwhile.
      const knownSince = now - before.heartbeatAt > leaseMs ? now : Math.min(before.otherWellSince, now)
      const otherWellSince = news.isOtherWell ? knownSince : Infinity
      const succeededAt = now - (news.otherIdleMs ?? 0)
      const otherSucceededAt = Math.min(before.otherSucceededAt, succeededAt > failingSince ? succeededAt : Infinity)
      const pauseMs = leasesAside * leaseMs
      const isDue = hasFailedAlone({ ...before, otherWellSince, otherSucceededAt }, leaseMs)
      const asideUntil = Math.min(isDue ? failedAt + pauseMs : before.asideUntil, news.hasOthers ? Infinity : now)
      const next = { ...before, otherWellSince, otherSucceededAt, heartbeatAt: now, asideUntil }
      if (now < asideUntil) return { ...next, phase: 'aside' }
      if (failingSince === Infinity) return { ...next, phase: 'well' }
      const hasReturned = phase !== 'failing' && now < Math.max(asideUntil, failedAt) + pauseMs
      return { ...next, phase: hasReturned ? 'returned' : 'failing' }
    }
  }
}

/**
 * Whether the relay has kept failing while another relay was well. One lease is enough if it has still failed after a success of
 * such a relay. An idle relay also looks well in an outage that all relays share, so without a success it takes six leases.
 */
export function hasFailedAlone(
  { failedAt, failingSince, otherWellSince, otherSucceededAt }: Trouble,
  leaseMs: number,
): boolean {
  const hasEvidence = failedAt - otherSucceededAt >= leasesOfLateFailure * leaseMs
  return failedAt - Math.max(failingSince, otherWellSince) >= (hasEvidence ? 1 : leasesBesideIdle) * leaseMs
}

/** A permanent failure blames the event. A destination that names a wait has been reached, and another relay would not know of that wait. */
function mayBeOfProcess({ kind, retryAfterMs, waitAtLeastMs }: Failure): boolean {
  return kind !== 'permanent' && (retryAfterMs ?? waitAtLeastMs) === undefined
}

const isOfWholeBroker = ({ kind, destination }: Failure): boolean => kind === 'unavailable' && destination === undefined
