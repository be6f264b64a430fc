import type { RelayHealth } from '@inorder/core'

/** The answer to a liveness or a readiness probe. */
export interface Probe {
  readonly ok: boolean
  readonly checks: Readonly<Record<string, { readonly ok: boolean; readonly why?: string }>>
}

/**
 * Whether the process can continue. An unreachable broker or database is no reason to end it: a new process would not
 * reach them either.
 */
export function liveness(health: RelayHealth, findMs: number): Probe {
  return probe({
    publisher: check(health.live, 'the publisher hangs and cannot be closed'),
    loop: check(loopRuns(health, findMs), `no poll for ${String(health.sinceLastFindMs)} ms`),
  })
}

export const standsBy = 'the relay stands by, because its group has another broker'

/** Whether the relay publishes, or would with an available broker. */
export function readiness(health: RelayHealth, findMs: number): Probe {
  const isUnchecked = health.publisher.state === 'connecting' && health.publisher.cause === undefined
  return probe({
    running: check(health.state === 'running', `the relay is ${health.state}`),
    // A relay starts only with a schema that it can use, and later migrations only add to it.
    schema: check(health.state === 'running', 'not checked before the relay has started'),
    database: check(health.database.ok, 'a statement of the relay fails'),
    lease: check(health.leaseHolds, 'the relay has no lease'),
    // With another broker it must not be ready even for a moment, or a rolling deployment would stop the old relays.
    broker: health.standsBy ? check(false, standsBy) : check(!isUnchecked, 'the relay has not checked its broker yet'),
    loop: check(health.live && loopRuns(health, findMs), 'the relay is stuck'),
  })
}

/** While the database is unreachable the loop retries without a limit, and no poll returns. */
function loopRuns({ state, database, sinceLastFindMs }: RelayHealth, findMs: number): boolean {
  return state !== 'running' || !database.ok || sinceLastFindMs === undefined || sinceLastFindMs <= findMs
}

function check(ok: boolean, why: string): Probe['checks'][string] {
  return ok ? { ok } : { ok, why }
}

function probe(checks: Probe['checks']): Probe {
  return { ok: Object.values(checks).every(({ ok }) => ok), checks }
}
