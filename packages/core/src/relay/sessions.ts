import { sessionsOfARelay } from '../postgres/connection/pool-budget.ts'
import type { Borrower, Lender } from '../postgres/connection/pool.ts'
import { Session } from '../postgres/connection/session.ts'
import { OutboxError } from '../contract/errors.ts'
import type { SqlConnector } from '../contract/sql-client.ts'
import type { RelaySettings } from './relay-options.ts'
import type { Names } from '../postgres/schema/names.ts'
import { readWakeUp, type WakeUp } from '../postgres/connection/wake.sql.ts'

/** One session for each use of the relay, so none waits behind another. */
export interface Sessions {
  /** Listens for wake-ups and for freed slots, where the client can. */
  readonly read: Session
  readonly settle: Session
  readonly lease: Session
  /** Large payloads, the purge, the survey of gained slots, and the look for old due times. */
  readonly load: Session
}

/** The least max of a pool for a running relay: its sessions, and one for the application. */
export const leastSessions: number = sessionsOfARelay + 1

/** @throws OutboxError OPTIONS_INVALID */
export function requireSessions({ maxSessions = Infinity }: SqlConnector, needed: number): void {
  if (maxSessions >= needed) return
  throw new OutboxError(
    'OPTIONS_INVALID',
    `A relay, also the one inside a consumer, keeps up to ${String(sessionsOfARelay)} connections of its pool and leaves at least one, but the max of this pool is ${String(maxSessions)}. Raise max to ${String(leastSessions)}. Only relay.drain works with one connection.`,
  )
}

/**
 * A pool with fewer than `leastSessions` gives one session, which all uses share.
 *
 * @param ofMany the pool of `relayMany`. It listens for all its outboxes, and replaces connections too often to note a backend in a heartbeat.
 */
export function createSessions(
  client: SqlConnector,
  ofMany: Lender | undefined,
  names: Names,
  { statementTimeoutMs: timeoutMs, leaseMs, listen }: Pick<RelaySettings, 'statementTimeoutMs' | 'leaseMs' | 'listen'>,
  { onWakeUp, onSlotsFreed }: { readonly onWakeUp: (wakeUp: WakeUp) => void; readonly onSlotsFreed: () => void },
): Sessions {
  const isAlone = ofMany === undefined
  const open = (more: Partial<Borrower> = {}): Session =>
    new Session({ client, timeoutMs, option: 'statementTimeoutMs', ...more }, ofMany)
  function onNotification(channel: string, payload?: string): void {
    if (channel === names.channel) onWakeUp(readWakeUp(payload))
    else if (channel === names.slotsChannel) onSlotsFreed()
  }
  const channels = isAlone ? () => [names.channel, names.slotsChannel] : undefined
  const read = open(listen ? { channels, onNotification } : {})
  if (isAlone && (client.maxSessions ?? Infinity) < leastSessions)
    return { read, settle: read, lease: read, load: read }
  const lease = open({
    // A renewal that takes longer than half a lease would come too late.
    ...(leaseMs / 2 <= timeoutMs && { timeoutMs: leaseMs / 2, option: 'leaseMs' }),
    // The heartbeat that reads the slots also notes the new backend, before other relays consider this relay dead.
    lease: { onEnd: isAlone ? onSlotsFreed : undefined },
  })
  return { read, settle: open(), lease, load: open() }
}
