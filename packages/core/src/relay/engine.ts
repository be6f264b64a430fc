import type { Lender } from '../connection/pool.ts'
import type { EventKind } from '../contract/handler-set.ts'
import type { RelayState } from '../contract/relay-state.ts'
import type { RelaySignal } from '../contract/signals.ts'
import type { SqlConnector } from '../contract/sql-client.ts'
import { withFallback, withoutPromise } from '../contract/user-functions.ts'
import type { RelaySettings } from '../options.ts'
import type { Names } from '../storage/names.ts'
import type { EventRow } from '../storage/relay/event-row.ts'
import type { OtherReplica } from '../storage/relay/slots.ts'
import type { WakeUp } from '../storage/wake.ts'
import { type Breakers, createBreakers, wholePublisher } from './schedule/breaker.ts'
import { samplerChannel } from './diagnostics.ts'
import { createInFlight, type InFlight } from './schedule/in-flight.ts'
import { createIsolatedRuns } from './lease/isolated-runs.ts'
import { createIsolation } from './lease/isolation.ts'
import { createKeys } from './schedule/keys.ts'
import type { WaitingKeys } from './schedule/places.ts'
import { waitingFor } from './schedule/waiting-for.ts'
import type { Limits } from './limits.ts'
import { lineName } from './schedule/line-name.ts'
import { destinationOfRow } from './publish/sender.ts'
import { requireSchema } from './require-schema.ts'
import { createOutcomes } from './outcomes.ts'
import { createOwnership, type Ownership } from './lease/lease.ts'
import { createDeadlines, type Deadlines } from './publish/deadlines.ts'
import { createPayloadLoader } from './publish/payload-loader.ts'
import { createPublisherLink, type PublisherLink } from './publish/publisher-link.ts'
import { createPurger, type Purger } from './settle/purger.ts'
import type { RateBudget } from './schedule/rate-budget.ts'
import { createRateLimits } from './schedule/rate-limits.ts'
import { createTimeouts } from './publish/timeouts.ts'
import { createReader, type Reader } from './read/reader.ts'
import { createReadyKeys } from './schedule/ready-keys.ts'
import { registerRelay } from './lease/register.ts'
import { relayState } from './relay-state.ts'
import { createRuns } from './runs.ts'
import { createSessions, type Sessions } from './sessions.ts'
import { createSettler, type Settler } from './settle/settler.ts'
import { createSlotTable, type SlotTable } from './lease/slot-table.ts'
import { createSuspects } from './lease/suspects.ts'

/** The parts of a running relay. Owns no timer and no loop. */
export interface Engine {
  readonly reader: Reader
  readonly settler: Settler
  readonly ownership: Ownership
  readonly link: PublisherLink
  readonly purger: Purger
  readonly inFlight: Pick<InFlight, 'keys' | 'events'>
  readonly slots: Pick<SlotTable, 'size' | 'epoch'>
  readonly breakers: Breakers
  /** Of publish calls in flight. */
  readonly deadlines: Deadlines
  readonly sessions: Sessions
  /** Resolves when nothing is being published. */
  quiet(): Promise<void>
  /** Whether keys wait for an unavailable or busy destination. */
  readonly isWaiting: () => boolean
  waitingKeys(): WaitingKeys
  /** Starts every key that may start. Returns in how many ms to call it again. */
  startKeys(): number
}

/** The consumer around the relay of an inbox. An event that its publisher acknowledges without settling it is skipped. */
export interface Replica {
  readonly name: string
  /** What it adds to each heartbeat. */
  readonly state: () => Pick<RelayState, 'receiver' | 'handlers' | 'handled'>
  /** Gets the live replicas with other handlers, from each heartbeat. */
  readonly see: (others: readonly OtherReplica[]) => void
  readonly skipped: (event: EventKind) => void
}

export interface EngineOptions {
  readonly client: SqlConnector
  readonly pool: Lender | undefined
  readonly names: Names
  /** The name that its publisher sees. */
  readonly outbox: string
  readonly settings: RelaySettings
  readonly budget: RateBudget
  readonly limits: Limits
  readonly replica: Replica | undefined
  readonly emit: (signal: RelaySignal) => void
  readonly onFailed: (signal: Extract<RelaySignal, { kind: 'failed' }>) => void
  readonly wake: () => void
  /** A writer has committed events. */
  readonly onWakeUp: (wakeUp: WakeUp) => void
  readonly onFound: (slots: readonly number[]) => void
  /** True once nothing new may be published. */
  readonly closing: () => boolean
  readonly stopped: AbortSignal
}

/** Acknowledgements that are worth a statement. */
const enoughToStore = 200

/**
 * Wires a relay together: the reader polls the table and hands events to their keys, keys wait for their turn at a
 * destination, batches publish them, and the settler stores the outcomes.
 *
 * 1. The outcome of an event is in its row. How far a relay has read is only in its memory (`position.ts`) and may
 *    always be forgotten: that costs time and no event.
 * 2. A row that an operator or `due` stamps with a new transaction id reads like a late commit.
 * 3. A key that has to wait is read separately, from its first pending event (`keys/`). So its order never depends on
 *    what its slot has read.
 * 4. An event in memory is accepted once, however often it is read.
 * 5. Where a relay cannot know what it missed, its slots are read from the start: after a takeover and on another server.
 * 6. No publish call begins with a row that was read before the last change that a poll saw, or too long ago.
 * 7. Keys that do not fit into memory are evicted, and found again in the table (`keys/evicted.ts`).
 */
export function createEngine(options: EngineOptions): Engine {
  const { client, names, outbox, settings, budget, limits, replica, emit, wake, closing, stopped } = options
  const { publisher, group, topics, leaseMs } = settings
  const sessions = createSessions(client, options.pool, names, settings, {
    wakeUp: options.onWakeUp,
    slotsFreed() {
      ownership.look()
    },
  })
  const sampler = samplerChannel(names.schema)
  const slots = createSlotTable(settings)
  const lineTo = (destination: string, topic: string): string =>
    lineName(destination, budget.limitedTopic(topic, destination))
  const lineOf = (row: EventRow): string => lineTo(destinationOfRow(row, outbox, publisher), row.topic)
  const keys = createKeys({
    limits,
    epochOf: (slot) => slots.epoch(slot),
    destinationOf: lineOf,
    onDue: wake,
    onUnstored: () => settler.hurry(),
  })
  const rates = createRateLimits({ budget, slots: () => slots.size, now: () => performance.now() })
  const batchSize = Math.min(settings.batchSize, publisher.capabilities.maxRun)
  const isConsumer = replica !== undefined
  const inFlight = createInFlight(
    { ...settings, batchSize, slowMs: limits.slowMs, countsCalls: isConsumer },
    () => performance.now(),
    rates,
  )
  // An event that a consumer skips is stored before the next one takes effect, or a new handler could get it out of order.
  const waitsUntilStored = settings.batchSize === 1 || isConsumer
  const isolation = createIsolation(slots)
  const breakers = createBreakers({ minMs: settings.breakerMinMs, maxMs: settings.breakerMaxMs })
  const deadlines = createDeadlines({ ms: settings.publishTimeoutMs, graceMs: settings.publishGraceMs })
  const link = createPublisherLink({
    publisher,
    timeoutMs: settings.publishTimeoutMs + settings.publishGraceMs,
    emit,
    onReady: wake,
    onStuck() {
      ownership.abandon()
    },
  })
  const purger = createPurger({ session: sessions.load, names, settings, emit, stopped })
  function heartbeat(): RelayState {
    const now = performance.now()
    const waiting = waitingFor(breakers.open().length + rates.reached().length > 0 ? keys.values() : [])
    for (const destination of breakers.closeUnused(waiting, now))
      emit({ kind: 'breaker', destination, open: false, cause: undefined, unused: true })
    for (const { what, fix } of budget.newNotices()) emit({ kind: 'notice', what, fix })
    const uncounted = keys.uncounted().filter(({ wasCounted }) => wasCounted !== true)
    const samples = sampler.hasSubscribers
    const { lines } = keys.places
    const parts = { settings, samples, publisher, link, breakers, rates, budget, waiting, lines, inFlight, uncounted }
    return { ...relayState(parts, now), ...replica?.state() }
  }
  const ownership = createOwnership({
    session: sessions.ownership,
    names,
    group,
    leaseMs,
    slots,
    isInFlight: (slot) => inFlight.hasIn(slot),
    emit,
    register: () => registerRelay(sessions.ownership, { names, group, topics, leaseMs, purger }),
    deregistration: purger.deregistration,
    state: heartbeat,
    onReplicas: replica?.see,
    wake,
    onDraining: () => settler.hurry(),
    stopped,
  })
  const settler = createSettler({
    session: sessions.settle,
    names,
    group,
    owner: () => ownership.relay,
    emit,
    stopped,
    // A key may wait for each, and with a small `maxInFlight` all keys soon do.
    enough: waitsUntilStored ? 1 : Math.min(enoughToStore, inFlight.maxUnsaved / 2),
    isPublishing: (): boolean => runs.running > 0,
    acknowledged: isConsumer ? () => 'skipped' : purger.acknowledged,
  })
  const mayPublish = (): boolean => link.state === 'ready' && ownership.holds() && !closing()
  const ready = createReadyKeys({
    limits,
    keys,
    inFlight,
    breakers,
    mayPublish,
    // If the slot moved since the events were read, another relay may have published them.
    isCurrent: ({ slot, epoch, queue }, now) =>
      epoch !== undefined && epoch === slots.epoch(slot) && keys.isCurrent(queue[0]?.readAt ?? 0, now),
    mayRun({ slot, queue: [first], inFlight: unsaved }, now) {
      if (waitsUntilStored && unsaved > 0) return false
      return first === undefined || !isolation.applies(slot) || isolation.mayStart(slot, first.eventId, now)
    },
    run(key, destination) {
      runs.start(key, destination)
    },
  })
  const isolated = createIsolatedRuns({
    isolation,
    slots,
    suspects: createSuspects({ session: sessions.ownership, names, group, owner: () => ownership.relay }),
    onError(cause) {
      emit({ kind: 'database', use: 'ownership', ok: false, cause })
    },
  })
  const outcomes = createOutcomes({
    publisher,
    keys,
    ready,
    inFlight,
    slots,
    breakers,
    settler,
    policy: {
      maxAttempts: settings.maxAttempts,
      backoff: { baseMs: settings.backoffMinMs, capMs: settings.backoffMaxMs },
      exhausted: settings.onExhausted === 'block' ? 'held' : 'failed',
    },
    random: withFallback('random', settings.random, 1),
    lineTo,
    emit,
    onFailed: options.onFailed,
    onStarted() {
      if (reader.wantsRoom) wake()
    },
    onAcknowledged: () => link.acknowledged(),
    onFailure: wake,
    onSkips:
      replica &&
      ((skipped, refused) => {
        for (const row of skipped) replica.skipped(row)
        if (refused > 0) ownership.look()
      }),
    onSaved({ isIsolated, key, epoch }) {
      if (isIsolated) isolated.saved(key.slot, epoch)
      if (slots.draining === 0) return
      ownership.drained()
      settler.hurry()
    },
  })
  const runs = createRuns({
    keys,
    slots,
    inFlight,
    breakers,
    rates,
    lineOf,
    outcomes,
    isolated,
    confirm: (key, rows): Promise<boolean> => reader.confirm(key, rows),
    context: {
      outbox,
      publisher,
      validate: withoutPromise(`validate of ${publisher.name}`, (event) => publisher.validate?.(event), undefined),
      limits: { ...settings, batchSize },
      deadlines,
      timeouts: createTimeouts(publisher, deadlines),
      emit,
      load: createPayloadLoader(sessions.load, names, emit),
      generation: () => link.generation,
      onStuck(cause, generation) {
        link.replace(cause, generation)
      },
    },
    oneByOne: settings.batchSize === 1,
    mayPublish,
    emit,
  })
  const reader = createReader({
    ...settings,
    session: sessions.find,
    names,
    slots,
    keys,
    ready,
    limits,
    commonWait() {
      if (!mayPublish() || !breakers.closed(wholePublisher)) return 'publisher'
      return inFlight.waitsForDatabase ? 'database' : undefined
    },
    // Behind thousands of publish calls, the round trips of a new connection took half a second.
    onBacklog: () => void sessions.settle.connect().catch(() => undefined),
    onFound: options.onFound,
    isSlow: () => inFlight.isSlow(),
    checkServer: () => requireSchema(sessions.find, names, settings, replica && 'inbox'),
    isBusy: () => runs.running > 0 || inFlight.events > 0,
    emit,
  })

  return {
    reader,
    settler,
    ownership,
    link,
    purger,
    inFlight,
    slots,
    breakers,
    deadlines,
    sessions,
    quiet: () => runs.quiet(),
    isWaiting: () => keys.places.lines.size > 0,
    waitingKeys: () => keys.places.counts(),
    startKeys() {
      const now = performance.now()
      const probeAt = ready.start(now)
      return mayPublish() ? Math.min(probeAt, isolation.waitsUntil(now), rates.nextAt()) - now : Infinity
    },
  }
}
