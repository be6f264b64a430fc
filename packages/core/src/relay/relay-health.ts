import type { WaitingKeys } from './schedule/places.ts'
import type { Stages } from './stages.ts'

/** The health of a relay. A broker that is down makes it neither dead nor unready. */
export interface RelayHealth {
  readonly state: 'new' | 'starting' | 'running' | 'stopping' | 'stopped'
  /** False when the relay cannot recover alone: its publisher hangs and cannot be closed. */
  readonly live: boolean
  readonly relay: string | undefined
  /** False while a statement of the relay fails; it is retried forever. The cause is the latest one. */
  readonly database: { readonly ok: boolean; readonly cause: unknown }
  readonly publisher: { readonly state: string; readonly cause: unknown }
  /** True while the relay takes no slots, because its group does not know its broker. The cause of `publisher` names both brokers. */
  readonly standsBy: boolean
  /** Unavailable destinations, and since how many ms. A relay that has stepped aside lists itself here, as `this process`. */
  readonly unavailable: readonly { readonly destination: string; readonly forMs: number; readonly cause: unknown }[]
  readonly leaseHolds: boolean
  /** The last error that `onSignal` threw. */
  readonly observerFault: unknown
  readonly slots: number
  readonly lanesInFlight: number
  readonly eventsInFlight: number
  /** Why keys with pending events publish nothing now. */
  readonly waitingKeys: WaitingKeys
  /** Milliseconds since the last poll returned, undefined before the first. */
  readonly sinceLastFindMs: number | undefined
}

export interface HealthParts {
  readonly state: RelayHealth['state']
  readonly stages: Stages | undefined
  /** The last database error of each use; the latest comes last. */
  readonly databaseErrors: ReadonlyMap<string, unknown>
  readonly lastFindAt: number | undefined
  readonly observerFault: unknown
}

export function readRelayHealth({
  state,
  stages,
  databaseErrors,
  lastFindAt,
  observerFault,
}: HealthParts): RelayHealth {
  const now = performance.now()
  return {
    state,
    live: stages?.link.state !== 'stuck',
    relay: stages?.lease.relay,
    database: { ok: databaseErrors.size === 0, cause: [...databaseErrors.values()].at(-1) },
    publisher: { state: stages?.link.state ?? 'closed', cause: stages?.link.cause },
    standsBy: stages?.link.standby !== undefined,
    unavailable: (stages?.scheduler.breakers.open() ?? [])
      .concat(stages?.trouble?.breaker ?? [])
      .map(({ destination, sinceMs, cause }) => ({
        destination,
        forMs: now - sinceMs,
        cause,
      })),
    observerFault,
    leaseHolds: stages?.lease.holds() ?? false,
    slots: stages?.slots.size ?? 0,
    lanesInFlight: stages?.scheduler.inFlight.keys ?? 0,
    eventsInFlight: stages?.scheduler.inFlight.events ?? 0,
    waitingKeys: stages?.scheduler.keys.places.counts() ?? { blocked: 0, uncounted: 0, destination: 0, reading: 0 },
    sinceLastFindMs: lastFindAt === undefined ? undefined : now - lastFindAt,
  }
}
