import { OutboxError } from '../contract/errors.ts'
import type { SqlConnector } from '../contract/sql-client.ts'

/** Connections of a pool that the ordinary relays together, or one `relayMany`, may keep. */
export interface Reservation {
  /** That of a `relayMany` shrinks when other relays need their least. */
  readonly connections: number
  release(): void
}

interface Taken {
  connections: number
  /** How many it keeps in any case. */
  readonly kept: number
}

/** One for the search for work, and one for the relays. */
const leastOfMany = 2

/** For a client without a limit. */
const usualOfMany = 9

export function fixedReservation(connections: number): Reservation {
  return { connections, release: () => undefined }
}

/** The connections of one relay: for polls, outcomes, large payloads and its lease. */
export const sessionsOfARelay = 4

/** Module state, because every outbox has its own client for the one pool of the application. */
const reservations = new WeakMap<object, Set<Taken>>()

/**
 * Reserves half of a pool, or what one relay needs if that is more. Later reservations get what is left, and what each `relayMany`
 * can spare. A fifth of the pool always stays for the application, unless it has only one connection.
 *
 * @throws OutboxError OPTIONS_INVALID if too few are left.
 */
export function reserveConnections(client: SqlConnector, user: 'relays' | 'relayMany'): Reservation {
  const { pool = client, maxSessions: max = Infinity } = client
  if (max === Infinity) return fixedReservation(user === 'relayMany' ? usualOfMany : Infinity)
  const others = reservations.get(pool) ?? new Set()
  const all = Math.max(1, max - Math.ceil(max / 5))
  const least = user === 'relayMany' ? leastOfMany : 1
  const sum = (of: keyof Taken): number => [...others].reduce((total, other) => total + other[of], 0)
  if (all - sum('kept') < least)
    throw new OutboxError(
      'OPTIONS_INVALID',
      `Other relays may already keep ${String(sum('kept'))} connections of this pool, whose max is ${String(max)}, and the rest is for the application. Raise max, or give these relays their own pool.`,
    )
  for (const other of others)
    while (all - sum('connections') < least && other.connections > other.kept) other.connections -= 1
  const wanted = max > sessionsOfARelay ? Math.max(sessionsOfARelay, Math.floor(max / 2)) : least
  const connections = Math.min(wanted, all - sum('connections'))
  const taken = {
    connections,
    kept: user === 'relayMany' ? least : connections,
    release: (): boolean => others.delete(taken),
  }
  reservations.set(pool, others.add(taken))
  return taken
}
