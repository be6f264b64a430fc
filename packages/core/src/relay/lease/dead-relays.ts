import type { NotedProcess } from './relays.sql.ts'

/**
 * How long the registered process of a relay must be missing until others end its lease, in ms. A live relay registers
 * its next process by then.
 */
export const goneMs = 1000

/** How often to check for them, in ms. With `goneMs`, a killed relay is replaced within 2 s. */
export const lookMs = 700

/**
 * Registered processes that this relay saw running on its present session: since when each is missing, Infinity while
 * it runs.
 */
export type SeenProcesses = ReadonlyMap<string, number>

export interface DeadRelays {
  readonly dead: readonly NotedProcess[]
  readonly seen: SeenProcesses
  /** In how many ms to check again. */
  readonly nextMs: number
}

/**
 * Which relays are dead. One whose process was never seen running keeps its lease: its registration may be older than a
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
