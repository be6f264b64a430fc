import { slotCount } from '../../contract/lane.ts'
import type { RelayState } from '../../contract/relay-state.ts'
import type { RelaySignal } from '../../contract/signals.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import { sqlState } from '../../contract/sql-state.ts'
import type { Names } from '../../storage/names.ts'
import { endLeaseStatement, notedProcessesStatement, readNotedProcesses } from '../../storage/relay/noted-processes.ts'
import {
  claimStatement,
  forgiveStatement,
  heartbeatStatement,
  type OtherReplica,
  readClaimed,
  readHeartbeat,
  releaseStatement,
} from '../../storage/relay/slots.ts'
import { findDeadRelays, goneMs, lookMs, type SeenProcesses } from './dead-relays.ts'
import { notifyStatement } from '../../storage/wake.ts'
import { createPace, retryPauseMs } from '../../connection/pace.ts'
import type { Session } from '../../connection/session.ts'
import type { SlotTable } from './slot-table.ts'
import { decideSlots } from './fair-share.ts'

/** Keeps the lease of this relay and its share of the slots. */
export interface Ownership {
  /** Id under which this relay is registered. It changes when the lease has expired. */
  readonly relay: string
  /**
   * True while this relay may start to publish: from its first read of the slots on, by its own clock since the last
   * renewal was sent. It turns false before others could consider the relay dead.
   */
  holds(): boolean
  /** Registers, takes the first slots and keeps renewing until `stopped` aborts. */
  start(): Promise<void>
  /**
   * True when everything that is due belongs to this relay or to a live one: it owns all slots, or it has been running
   * for longer than the lease of any relay that died before, and no slot was free at the last heartbeat.
   */
  complete(): boolean
  /** An event of a slot that is being given up is no longer in flight. */
  drained(): void
  /**
   * Sends the next heartbeat now: other relays released slots, or the session ended and its new process must be
   * registered.
   */
  look(): void
  /** Releases all slots immediately, and notifies the other relays. */
  end(): Promise<void>
  /** Stops renewing: a hanging call of this relay may still write, but others must not wait for it. */
  abandon(): void
}

export interface OwnershipOptions {
  readonly session: Session
  readonly names: Names
  readonly group: string
  readonly leaseMs: number
  readonly slots: SlotTable
  /** Whether an event of a slot is in flight, or its outcome being stored. */
  readonly isInFlight: (slot: number) => boolean
  readonly emit: (signal: RelaySignal) => void
  /** Registers this relay and returns its new id. */
  readonly register: () => Promise<string>
  readonly deregistration: (relay: string) => Statement
  /** The state that the relay reports with each heartbeat. */
  readonly state: () => RelayState
  /** Gets the answer of each heartbeat before any event of a new slot is read. */
  readonly onReplicas: ((others: readonly OtherReplica[]) => void) | undefined
  /**
   * There may be more to publish: slots were gained, crashes of old owners are forgotten, or an operator acted.
   */
  readonly wake: () => void
  /** Slots are released as soon as their outcomes are stored. */
  readonly onDraining: () => void
  readonly stopped: AbortSignal
}

/** A lease is renewed three times before it would expire. */
const renewalsPerLease = 3

/** How long after the end of another relay's lease to check whether it was renewed, in ms. */
const afterExpiryMs = 50

/** How often a new relay looks for its share of the slots, in ms. */
const askAgainMs = 250

export function createOwnership(options: OwnershipOptions): Ownership {
  const { session, names, group, leaseMs, slots, isInFlight, emit, wake, stopped } = options
  const beatMs = leaseMs / renewalsPerLease
  const heartbeat = heartbeatStatement(names)
  const claim = claimStatement(names)
  const release = releaseStatement(names)
  const forgive = forgiveStatement(names)
  const notedProcesses = notedProcessesStatement(names)
  const pace = createPace()
  /** Earlier ids of this process, from before its lease expired. */
  const before: string[] = []
  let isolation = 0
  let beatNow = false
  let nextBeat = 0
  let nextLook = Infinity
  /**
   * Whether there are other relays. Only then does this one register its process, which saves a lone relay the
   * statements.
   */
  let others = false
  let process: string | undefined
  /** When the registered process was last known to run. Infinity while none is registered. */
  let ranAt = Infinity
  let seen: SeenProcesses = new Map()
  let holdsVersion: string | undefined
  let relay = ''
  let deadline = 0
  let abandoned = false
  let joined = false
  let joinedAt = 0
  let askedAt: number | undefined
  let free = 0
  let last: Promise<unknown> = Promise.resolve()

  /** A heartbeat and a release are several statements each; they run one at a time. */
  function inTurn(work: () => Promise<void>): Promise<void> {
    const done = last.then(work)
    last = done.catch(() => undefined)
    return done
  }

  async function register(): Promise<void> {
    joined = false
    askedAt = undefined
    const sent = performance.now()
    if (relay !== '') before.push(relay)
    relay = await options.register()
    deadline = sent + leaseMs
  }

  /** Reporting state must never cost the lease: if the database cannot store it, the relay reports only its handlers. */
  async function renew(renewal: boolean, sent: number): Promise<readonly Row[]> {
    const send = async (state: Partial<RelayState>): Promise<readonly Row[]> => {
      const { rows } = await session.runInProcess((id) => {
        const processId = others ? id : undefined
        // The registration may be stored although its answer is lost.
        if (processId !== undefined) ranAt = Math.min(ranAt, sent)
        return heartbeat({ group, relay, leaseMs, beatMs, renewal, processId, state })
      })
      return rows
    }
    const state = options.state()
    const { handlers } = state
    try {
      return await send(state)
    } catch (error) {
      if (sqlState(error)?.startsWith('22') !== true) throw error
      return send(handlers === undefined ? {} : { handlers })
    }
  }

  /**
   * The heartbeat right after the registration takes free slots but does not count as a renewal: a relay that crashes
   * immediately takes no share.
   */
  async function beat(renewal: boolean): Promise<void> {
    if (abandoned) return
    beatNow = false
    const noting = others
    const sent = performance.now()
    const answer = readHeartbeat(await renew(renewal, sent))
    if (!answer.renewed) {
      emit({ kind: 'lease-lost' })
      slots.clear()
      await register()
      return beat(false)
    }
    options.onReplicas?.(answer.replicas)
    others = answer.nextExpiryMs < Infinity
    if (others && !noting) return beat(renewal)
    deadline = sent + leaseMs
    ranAt = answer.process === undefined ? Infinity : sent
    nextLook = answer.process === undefined ? Infinity : Math.min(nextLook, sent + lookMs)
    // With another server process this relay may be on another server, or on one that restarted and ended all sessions.
    if (answer.process !== process) seen = new Map()
    process = answer.process
    const { gained, lost } = slots.reconcile(answer.owned, sent)
    const decision = decideSlots({ ...answer, owned: slots.size - slots.draining })
    let claimed = 0
    if (decision.claim > 0) {
      const taken = readClaimed((await session.run(claim(group, relay, decision.claim, before))).rows)
      slots.gain(taken, sent)
      claimed = taken.length
    } else if (decision.giveUp > 0 && slots.draining === 0) {
      slots.drain(decision.giveUp, performance.now(), (slot) => !isInFlight(slot))
      options.onDraining()
    }
    if (gained + claimed > 0) wake()
    if (gained + claimed + lost > 0) emit({ kind: 'slots', owned: slots.size, gained: gained + claimed, lost })
    // They must learn of its handlers, or their `otherwise` would try its events until their next heartbeat.
    if (!joined && answer.replicas.length > 0) await announce()
    if (!joined) joinedAt = sent
    joined = true
    free = answer.free - claimed
    if (holdsVersion !== undefined && holdsVersion !== answer.holdsVersion) wake()
    holdsVersion = answer.holdsVersion
    await forgiveClean(sent)
    if (slots.isolation !== isolation) emit({ kind: 'isolation', slots: slots.isolation })
    isolation = slots.isolation
    await releaseDrained()
    // A lease that expires before the next heartbeat is checked when it does: its owner may be dead.
    nextBeat = Math.min(performance.now() + beatMs, sent + answer.nextExpiryMs + afterExpiryMs)
    if (renewal) await askForShare(answer.others)
  }

  /** Others count this relay from its first renewal on. It tells them, and looks for the slots that they release. */
  async function askForShare(ofOthers: readonly number[]): Promise<void> {
    const now = performance.now()
    if (!ofOthers.some((owned) => owned > slots.size + 1)) return
    if (askedAt === undefined) await announce()
    askedAt ??= now
    // Their notification does not come with `listen: false` or behind a pooler, and released slots publish nothing.
    if (now < askedAt + leaseMs / 2) nextBeat = Math.min(nextBeat, now + askAgainMs)
  }

  /** Ends the leases of dead relays, and takes its share of their slots. */
  async function replaceDead(): Promise<void> {
    const sent = performance.now()
    const noted = readNotedProcesses((await session.run(notedProcesses(group))).rows)
    if (!noted.some((each) => each.relay === relay && each.runs)) return beat(true)
    ranAt = sent
    const now = performance.now()
    const found = findDeadRelays(noted, seen, now)
    seen = found.seen
    nextLook = now + found.nextMs
    if (found.dead.length === 0) return
    for (const dead of found.dead) await session.run(endLeaseStatement(names, dead))
    await announce()
    await beat(true)
  }

  async function forgiveClean(now: number): Promise<void> {
    const clean = slots.clean(now)
    if (clean.length === 0) return
    await session.run(forgive(group, relay, clean))
    slots.forgive(clean)
    wake()
  }

  async function releaseDrained(): Promise<void> {
    if (slots.draining === 0) return
    const ready = slots.drainingSlots().filter((slot) => !isInFlight(slot))
    if (ready.length === 0) return
    slots.releasing(ready)
    await session.run(release(group, relay, ready))
    for (const slot of ready) slots.lose(slot)
    await announce()
    emit({ kind: 'slots', owned: slots.size, gained: 0, lost: ready.length })
  }

  /** A hint: a relay that misses it sees the free slots with its next heartbeat. */
  async function announce(): Promise<void> {
    await session.run(notifyStatement(names.slotsChannel)).catch(() => undefined)
  }

  async function loop(): Promise<void> {
    let failures = 0
    stopped.addEventListener('abort', pace.wake)
    for (;;) {
      const due = beatNow ? 0 : Math.min(nextBeat, nextLook) - performance.now()
      await pace.wait(Math.min(beatMs, failures === 0 ? due : retryPauseMs(failures)))
      if (stopped.aborted || abandoned) return
      try {
        await inTurn(() => (beatNow || nextBeat < nextLook ? beat(true) : replaceDead()))
        if (failures > 0) emit({ kind: 'database', use: 'ownership', ok: true, cause: undefined })
        failures = 0
      } catch (error) {
        emit({ kind: 'database', use: 'ownership', ok: false, cause: error })
        beatNow = true
        failures += 1
      }
    }
  }

  return {
    get relay() {
      return relay
    },
    holds: () => joined && performance.now() < Math.min(deadline, ranAt + goneMs) && !abandoned,
    async start() {
      await register()
      await inTurn(() => beat(false))
      void loop()
    },
    complete: () =>
      joined && (slots.size === slotCount || (free === 0 && performance.now() > joinedAt + leaseMs + beatMs)),
    drained() {
      // A failed release is retried with the next heartbeat.
      if (!stopped.aborted) inTurn(releaseDrained).catch(() => undefined)
    },
    look() {
      beatNow = true
      pace.wake()
    },
    async end() {
      deadline = 0
      slots.clear()
      await inTurn(async () => {
        if (relay === '' || abandoned) return
        await session.run(options.deregistration(relay))
        await announce()
      })
    },
    abandon() {
      abandoned = true
      deadline = 0
    },
  }
}
