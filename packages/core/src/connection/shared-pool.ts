import { OutboxError } from '../contract/errors.ts'
import type { RowSet, SqlConnection, SqlConnector, Statement } from '../contract/sql-client.ts'
import { sqlFault } from '../contract/sql-state.ts'
import { pause } from './pace.ts'
import { type Reservation, reserveConnections, sessionsOfARelay } from './pool-budget.ts'

/** Leases have their own connections, so that no long statement delays a heartbeat. */
export type Use = 'lease' | 'work'

/** A statement did not get its turn on a shared connection. Its session may send it on a new one. */
export class NotSent extends OutboxError {}

/** A connection of the pool, with the sessions that take turns on it. */
interface Shared {
  readonly use: Use
  readonly opened: Promise<SqlConnection>
  readonly sessions: Set<Member>
  /** The first has the connection, for a statement or a transaction. */
  readonly turns: AbortController[]
  isOpen: boolean
  /** When that turn began, or the login. */
  takenAt: number
}

interface Member {
  listener?: (channel: string, payload?: string) => void
  readonly finish: (reason: Error) => void
}

/** The connections of all ordinary relays of a pool. */
interface Share {
  readonly pool: object
  readonly reservation: Reservation
  readonly connections: Set<Shared>
}

/** Module state, as the reservations are. A pool has an entry while it has such connections. */
const shares = new WeakMap<object, Share>()

/** After this long a turn counts as stuck, and the sessions behind it move to another connection. */
const patienceMs = 250

/** After this long a login that has no answer gives its place to another, in ms. */
const loginMs = 5000

/**
 * Opens sessions within the relays' part of a pool. While there is room, each has its own connection. After that they take
 * turns with each statement or transaction. A relay that waits for a lock stops no other, as long as one connection is left.
 *
 * @throws OutboxError OPTIONS_INVALID from `connect`, if `relayMany` has reserved that part.
 */
export function shareOf(client: SqlConnector, use: Use): SqlConnector {
  return {
    async connect() {
      const { maxSessions = Infinity, pool = client } = client
      if (maxSessions === Infinity) return client.connect()
      forgetLostLogin(shares.get(pool))
      const share = shares.get(pool) ?? {
        pool,
        reservation: reserveConnections(client, maxSessions, 'relays'),
        connections: new Set(),
      }
      shares.set(pool, share)
      return openSession(share, choose(share, use) ?? open(share, client, use))
    },
  }
}

const isStuck = ({ isOpen, turns, takenAt }: Shared): boolean =>
  (!isOpen || turns.length > 0) && performance.now() >= takenAt + patienceMs

const hasRoom = ({ connections, reservation }: Share): boolean => connections.size < reservation.connections

function forgetLostLogin(share: Share | undefined): void {
  if (share === undefined || hasRoom(share)) return
  const lost = [...share.connections].find(({ isOpen, takenAt }) => !isOpen && performance.now() > takenAt + loginMs)
  if (lost !== undefined) void discard(share, lost)
}

/** The connection for a new session. Undefined is a new one. */
function choose(share: Share, use: Use): Shared | undefined {
  const most = share.reservation.connections
  const forLeases = Math.max(1, Math.floor(most / sessionsOfARelay))
  const all = [...share.connections].sort((a, b) => a.sessions.size - b.sessions.size)
  const ofUse = all.filter((each) => each.use === use)
  const working = ofUse.find((each) => !isStuck(each))
  const hasEnough = ofUse.length >= (use === 'lease' ? forLeases : most - forLeases)
  if (hasRoom(share) && (!hasEnough || working === undefined)) return undefined
  return working ?? all.find((each) => !isStuck(each)) ?? all[0]
}

function open(share: Share, client: SqlConnector, use: Use): Shared {
  // In a function, so that an error of the client is a rejection.
  const opened = (async () => client.connect())()
  const shared: Shared = { use, opened, sessions: new Set(), turns: [], isOpen: false, takenAt: performance.now() }
  share.connections.add(shared)
  void opened
    .then((connection) => {
      shared.isOpen = true
      connection.onNotification?.((...notification) => {
        for (const { listener } of shared.sessions) listener?.(...notification)
      })
      return connection.ended
    })
    .catch(() => undefined)
    .then((reason) => discard(share, shared, reason))
  return shared
}

async function discard(share: Share, shared: Shared, reason?: Error): Promise<void> {
  if (!share.connections.delete(shared)) return
  if (share.connections.size === 0) {
    shares.delete(share.pool)
    share.reservation.release()
  }
  for (const { finish } of shared.sessions) finish(reason ?? new Error('the connection ended'))
  for (const turn of shared.turns) turn.abort()
  await shared.opened.then((connection) => connection.close()).catch(() => undefined)
}

async function openSession(share: Share, shared: Shared): Promise<SqlConnection> {
  const { turns, sessions } = shared
  let turn: AbortController | undefined
  let inTransaction = false
  let finish: (reason: Error | undefined) => void
  const ended = new Promise<Error | undefined>((resolve) => {
    finish = resolve
  })
  const session: Member = { finish: (reason) => finish(reason) }
  sessions.add(session)
  const connection = await shared.opened

  function endTurn(): void {
    const place = turn === undefined ? -1 : turns.indexOf(turn)
    // Only a turn that still waits. To abort creates an error, which is too slow for every statement.
    if (place > 0) turn?.abort()
    turn = undefined
    if (place >= 0) turns.splice(place, 1)
    if (place !== 0) return
    shared.takenAt = performance.now()
    turns[0]?.abort()
  }

  async function takeTurn(): Promise<void> {
    const own = new AbortController()
    turn = own
    if (turns.push(own) === 1) shared.takenAt = performance.now()
    const canMove = (): boolean => hasRoom(share) || [...share.connections].some((each) => !isStuck(each))
    while (turns[0] !== own && (await pause(patienceMs, own.signal))) if (isStuck(shared) && canMove()) break
    if (turns[0] === own && share.connections.has(shared)) return
    endTurn()
    throw new NotSent('DATABASE_UNREACHABLE', 'Statements of other relays keep the connections of this pool busy.')
  }

  async function run(statement: Statement): Promise<RowSet> {
    if (turn === undefined) await takeTurn()
    if (/^begin\b/.test(statement.text)) inTransaction = true
    else if (/^(commit|rollback)$/.test(statement.text)) inTransaction = false
    try {
      return await connection.run(statement)
    } catch (error) {
      if (sqlFault(error) === 'connection') await discard(share, shared)
      throw error
    } finally {
      if (!inTransaction) endTurn()
    }
  }

  return {
    ...(connection.processId === undefined ? {} : { processId: connection.processId }),
    ended,
    run,
    ...(connection.onNotification && { onNotification: (listener) => void (session.listener = listener) }),
    async close() {
      if (!sessions.delete(session)) return
      finish(undefined)
      // A statement or a transaction in flight ends with its connection.
      const hasTurn = turn !== undefined && turns[0] === turn
      const closing = hasTurn || sessions.size === 0 ? discard(share, shared) : undefined
      endTurn()
      await closing
    },
  }
}
