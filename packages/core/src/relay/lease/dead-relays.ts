import type { NotedProcess } from './relays.sql.ts'

/**
 * How long the noted backend of a relay must be missing until other relays end its lease, in ms. By then, a live relay has noted
 * its next backend, or has stopped publishing.
 */
export const goneMs = 1000

/** How often a relay looks at the noted backends, in ms. With `goneMs`, a killed relay is replaced within 2 s. */
export const lookMs = 700

/**
 * The noted backends that this relay has seen running since it got its own present backend. The value says since when a backend is
 * missing, and is Infinity while it runs.
 */
export type SeenProcesses = ReadonlyMap<string, number>

export interface DeadRelays {
  readonly dead: readonly NotedProcess[]
  readonly seen: SeenProcesses
  /** In how many ms to look again. */
  readonly nextMs: number
}

/**
 * Decides which relays are dead. A relay whose backend was never seen running keeps its lease, because its note may be older than a
 * restart or a failover, or come from another server.
 */
export function findDeadRelays(noted: readonly NotedProcess[], before: SeenProcesses, now: number): DeadRelays {
  const seen = new Map<string, number>()
  const dead: NotedProcess[] = []
  for (const each of noted) {
    const key = `${each.relay} ${each.process}`
    const goneSince = each.runs ? Infinity : before.get(key)
    if (goneSince === undefined) continue
    if (now - goneSince >= goneMs) dead.push(each)
    else seen.set(key, each.runs ? Infinity : Math.min(goneSince, now))
  }
  return { dead, seen, nextMs: Math.min(lookMs, ...[...seen.values()].map((goneSince) => goneSince + goneMs - now)) }
}
