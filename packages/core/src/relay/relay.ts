import { setMaxListeners } from 'node:events'
import { relayChannel } from './diagnostics.ts'
import { OutboxError } from '../contract/errors.ts'
import type { RelaySignal } from '../contract/signals.ts'
import type { SqlConnector } from '../contract/sql-client.ts'
import { notify } from '../contract/user-functions.ts'
import { vocabularyOf } from '../contract/vocabulary.ts'
import type { RelaySettings } from '../options.ts'
import type { Names } from '../storage/names.ts'
import type { WakeUp } from '../storage/wake.ts'
import { createEngine, type Engine, type Replica } from './engine.ts'
import { type Limits, usualLimits } from './limits.ts'
import { Log } from './log.ts'
import { createRateBudget, type RateBudget } from './schedule/rate-budget.ts'
import { createPace, late, pause, retryPauseMs, within } from '../connection/pace.ts'
import type { Lender } from '../connection/pool.ts'
import { countsOf, type RelayCounts } from './relay-counts.ts'
import { createPollRhythm } from './read/poll-rhythm.ts'
import { readRelayHealth, type RelayHealth } from './relay-health.ts'
import { requireSchema } from './require-schema.ts'
import { leastSessions, requireSessions } from './sessions.ts'

export interface Relay extends AsyncDisposable {
  /**
   * Registers with the database, takes a share of the slots and begins to publish. Resolves before the broker is
   * connected: the relay waits for a broker that is down.
   *
   * @throws OutboxError SCHEMA_MISSING, SCHEMA_BEHIND, SCHEMA_CHANGED, SCHEMA_DENIED, SCHEMA_HIDDEN, SCHEMA_REMOTE,
   * TOPICS_OVERLAP, DATABASE_UNREACHABLE, RELAY_STATE.
   */
  start(): Promise<void>
  /**
   * Starts no more batches, and resolves when nothing is in flight: every outcome is stored, the slots are released,
   * the publisher and the connections are closed. After `graceMs` (default 10,000) running publish calls are aborted.
   * Even if nothing answers, it ends at most 4 s and `publishGraceMs` later. Events whose outcomes could not be stored are
   * published again.
   */
  stop(options?: { readonly graceMs?: number }): Promise<void>
  /**
   * Publishes until nothing is due, then resolves with the counts. A relay that was not running starts for it and stops
   * afterwards: for tests, cron and serverless. A pool of one connection is enough. Events that wait for a later time
   * stay. While the broker is down, `drain` waits until `signal` aborts. Before it stops, it deletes some 10,000 events
   * past their retention, and two more for each that it published.
   */
  drain(options?: { readonly signal?: AbortSignal }): Promise<RelayCounts>
  /** Polls immediately, because an event may have been committed. A hint: without it events are only delayed. */
  wake(): void
  counts(): RelayCounts
  health(): RelayHealth
}

export interface RelayParts {
  readonly client: SqlConnector
  readonly names: Names
  readonly settings: RelaySettings
  /** Called when the relay starts and stops. While it runs, its outbox passes the slots of new events to `announce`. */
  readonly onRunning: (running: boolean, announce: (slots: WakeUp['slots']) => void) => void
  /** The name in the wake-ups of that outbox. */
  readonly sender?: string
  /** Receives every signal before `onSignal` does. It must not throw. */
  readonly observe?: (signal: RelaySignal) => void
  readonly limits?: Limits
  /** One that it shares with other parts of the process. */
  readonly log?: Log
  /** In `relayMany`: the name of its outbox, and the rate limit and connections that it shares with the others. */
  readonly listed?: { readonly name: string; readonly budget: RateBudget; readonly pool: Lender }
  /** In a consumer, whose schema is an inbox. */
  readonly replica?: Replica
}

/** After the grace period, how long each of these may still take, in ms: to store outcomes, close the publisher, release the slots. */
const overtimeMs = 1000
/** How long a stop waits for a poll in flight, in ms. Ending it would end a connection that other relays may share. */
const lastPollMs = 250

/** How long one of the last steps of a stop may take, in ms. */
export const leftToStop = (graceEndsAt: number): number => Math.max(graceEndsAt - performance.now(), overtimeMs)

export function createRelay(parts: RelayParts): Relay {
  const { client, names, settings, limits = usualLimits, sender, observe, listed } = parts
  const budget = listed?.budget ?? createRateBudget(settings.maxPerSecond, settings.topics, settings.publisher)
  const origin = { schema: names.schema, ...(listed === undefined ? {} : { outbox: listed.name }) }
  const log = parts.log ?? new Log(settings)
  const logOrigin = {
    name: parts.replica?.name ?? listed?.name ?? names.schema,
    terms: vocabularyOf({ schema: names.schema, isInbox: parts.replica !== undefined }),
  }
  const onRunning = (running: boolean): void => parts.onRunning(running, announce)
  const pace = createPace()
  const rhythm = createPollRhythm(settings.pollMinMs, settings.pollMaxMs)
  /** The next round is due, whatever the rhythm says. */
  let isWoken = false
  const counts = { published: 0, failedAttempts: 0, failed: 0 }
  const idleWaiters = new Set<() => void>()
  let engine: Engine | undefined
  let state: RelayHealth['state'] = 'new'
  let loop: Promise<void> = Promise.resolve()
  let stopping: Promise<void> | undefined
  let halt = new AbortController()
  let lastFindAt: number | undefined
  let observerFault: unknown
  let starting: Promise<void> | undefined
  let abortStart: (() => Promise<void>) | undefined
  const databaseErrors = new Map<string, unknown>()
  let name = (): string => ''

  function emit(signal: RelaySignal): void {
    if (signal.kind === 'settled') {
      counts.published += signal.published
      counts.failedAttempts += signal.failedAttempts
      counts.failed += signal.failed
      if (idleWaiters.size > 0) expectMore()
    } else if (signal.kind === 'found') lastFindAt = performance.now()
    else if (signal.kind === 'database') {
      const known = databaseErrors.delete(signal.use)
      if (!signal.ok) databaseErrors.set(signal.use, signal.cause)
      // Signalled once per change, not per attempt; health has the latest cause.
      if (known === !signal.ok) return
    }
    observe?.(signal)
    log.signal(signal, logOrigin)
    notify(() => settings.onSignal?.(signal), lastFault)
    if (relayChannel.hasSubscribers) relayChannel.publish({ ...origin, relay: name(), source: relay, signal })
  }

  function onFailed(signal: Extract<RelaySignal, { kind: 'failed' }>): void {
    emit(signal)
    notify(
      () => settings.onFailed?.(signal.event, signal.cause),
      (cause) => {
        emit({ kind: 'fault', what: 'onFailed threw', cause })
      },
    )
  }

  /** An error of the observer cannot be reported to the observer; health keeps the last one. */
  function lastFault(cause: unknown): void {
    observerFault = cause
  }

  function wake(): void {
    isWoken = true
    pace.wake()
  }

  function expectMore(): void {
    rhythm.quicken(performance.now())
    pace.wake()
  }

  function announce(named: WakeUp['slots']): void {
    const { reader, slots } = engine ?? {}
    const own = reader?.ordersByKey === true ? named?.filter((slot) => slots?.epoch(slot) !== undefined) : undefined
    if (own?.length === 0) return
    rhythm.announced(own, performance.now())
    pace.wake()
  }

  async function untilNextRound(mostMs: number): Promise<void> {
    const endedAt = performance.now()
    for (let now = endedAt; !isWoken; now = performance.now()) {
      const ms = Math.min(rhythm.nextAt(endedAt, now), endedAt + mostMs) - now
      // A timer may fire up to a millisecond early.
      if (now > endedAt && ms < 1) return
      await pace.wait(ms)
    }
  }

  async function run(current: Engine, stopped: AbortSignal): Promise<void> {
    let failures = 0
    while (!stopped.aborted) {
      // An answer in flight does not include events committed before a later call of `drain`.
      const draining = [...idleWaiters]
      try {
        isWoken = false
        rhythm.began(performance.now())
        current.startKeys()
        const { worked, waitMs, idle } = await current.reader.step()
        if (failures > 0) emit({ kind: 'database', use: 'find', ok: true, cause: undefined })
        failures = 0
        if (state === 'running' && client.isEnding?.() === true && !databaseErrors.has('find')) emit(endingPool)
        if (draining.length > 0) current.settler.hurry()
        if (worked) continue
        if (idle && current.settler.waiting === 0) becameIdle(current, draining)
        await untilNextRound(Math.min(waitMs, current.startKeys()))
      } catch (error) {
        if (!halt.signal.aborted) emit({ kind: 'database', use: 'find', ok: false, cause: error })
        await pause(retryPauseMs(failures), stopped)
        failures += 1
      }
    }
  }

  /** Resolves `drain` only when no event waits for a destination and no due event may belong to a dead relay. */
  function becameIdle({ isWaiting, ownership }: Engine, draining: readonly (() => void)[]): void {
    emit({ kind: 'idle' })
    if (isWaiting() || !ownership.holds() || !ownership.complete()) return
    for (const resolve of draining) resolve()
  }

  async function start(sessions = leastSessions): Promise<void> {
    if (state !== 'new' && state !== 'stopped')
      throw new OutboxError('RELAY_STATE', `Cannot start a relay that is ${state}. Stop it first.`)
    state = 'starting'
    onRunning(true)
    starting = startNow(sessions)
    try {
      await starting
    } catch (error) {
      state = 'stopped'
      onRunning(false)
      throw error
    } finally {
      starting = undefined
    }
  }

  async function startNow(sessions: number): Promise<void> {
    if (listed === undefined) requireSessions(client, sessions)
    halt = new AbortController()
    databaseErrors.clear()
    const stopped = halt.signal
    // Every wait listens to it, and Node reports more than ten listeners as a leak.
    setMaxListeners(0, stopped)
    const closing = (): boolean => state === 'stopping'
    const current = createEngine({
      client,
      pool: listed?.pool,
      names,
      outbox: listed?.name ?? names.schema,
      settings,
      budget,
      limits,
      replica: parts.replica,
      emit,
      onFailed,
      wake,
      closing,
      stopped,
      onWakeUp(wakeUp) {
        if (sender === undefined || wakeUp.sender !== sender) announce(wakeUp.slots)
      },
      onFound: (slots) => rhythm.found(slots, performance.now()),
    })
    abortStart = () => closeSessions(current)
    name = () => current.ownership.relay
    try {
      await requireSchema(current.sessions.ownership, names, settings, parts.replica && 'inbox')
      await current.ownership.start()
    } catch (error) {
      halt.abort()
      await closeSessions(current)
      throw error
    }
    engine = current
    state = 'running'
    current.link.start()
    current.purger.start()
    rhythm.quicken(performance.now())
    loop = run(current, stopped)
    emit({ kind: 'started', relay: current.ownership.relay })
  }

  async function stopNow(current: Engine, graceMs: number): Promise<void> {
    state = 'stopping'
    onRunning(false)
    const graceEndsAt = performance.now() + graceMs
    current.settler.hurry()
    // A publish call ends by its own deadline; after the grace it is aborted and ends within the publisher's grace.
    if ((await within(current.quiet(), graceMs)) === late) {
      current.deadlines.abortAll(new Error('the relay stops'))
      await within(current.quiet(), settings.publishGraceMs + lastPollMs)
    }
    await within(current.settler.idle(), leftToStop(graceEndsAt))
    if (current.settler.waiting > 0)
      emit({
        kind: 'database',
        use: 'settle',
        ok: false,
        cause: new Error('The grace period ended before all outcomes were stored'),
      })
    halt.abort()
    wake()
    const closingPublisher = within(current.link.close(), leftToStop(graceEndsAt))
    await within(loop, lastPollMs)
    if ((await closingPublisher) === late)
      emit({ kind: 'fault', what: 'close did not end', cause: new Error('The grace period ended first') })
    await releaseSlots(current, leftToStop(graceEndsAt))
    await closeSessions(current)
    await loop
    engine = undefined
    state = 'stopped'
    for (const resolve of idleWaiters) resolve()
    emit({ kind: 'stopped', relay: current.ownership.relay })
  }

  /** If this fails, the lease expires. */
  async function releaseSlots({ ownership }: Engine, withinMs: number): Promise<void> {
    try {
      if ((await within(ownership.end(), withinMs)) === late)
        throw new OutboxError('DATABASE_UNREACHABLE', 'The grace period ended before the slots were released.')
    } catch (cause) {
      emit({ kind: 'database', use: 'ownership', ok: false, cause })
    }
  }

  /** Waits for a start or stop in progress first: a starting relay is stopped as soon as it runs. */
  async function stop(graceMs: number): Promise<void> {
    const began = performance.now()
    const started = starting?.catch(() => undefined)
    if (started !== undefined && (await within(started, Math.max(graceMs, overtimeMs))) === late) await abortStart?.()
    await started
    if (engine !== undefined) await stopNow(engine, Math.max(0, graceMs - (performance.now() - began)))
  }

  function untilIdle(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        idleWaiters.delete(done)
        signal?.removeEventListener('abort', done)
        resolve()
      }
      if (signal?.aborted === true || engine === undefined) {
        done()
        return
      }
      idleWaiters.add(done)
      signal?.addEventListener('abort', done)
      expectMore()
      wake()
    })
  }

  const relay: Relay = {
    start: () => start(),
    async stop({ graceMs = 10_000 } = {}) {
      stopping ??= stop(graceMs).finally(() => {
        stopping = undefined
      })
      await stopping
    },
    async drain({ signal } = {}) {
      const own = state === 'new' || state === 'stopped'
      const before = counts.published
      if (own) await start(1)
      else await starting
      await untilIdle(signal)
      if (own) await engine?.purger.once(counts.published - before, signal)
      if (own) await relay.stop()
      return countsOf(counts)
    },
    wake() {
      announce(undefined)
      wake()
    },
    counts: () => countsOf(counts),
    health: () => readRelayHealth({ state, engine, databaseErrors, lastFindAt, observerFault }),
    [Symbol.asyncDispose]: () => relay.stop(),
  }
  return relay
}

/** A pool that is ending waits for the relay's connections, and the relay has no reason to return them. */
const endingPool: RelaySignal = {
  kind: 'database',
  use: 'find',
  ok: false,
  cause: new OutboxError('RELAY_STATE', 'The pool is ending while a relay uses it. Call outbox.close() first.'),
}

async function closeSessions({ sessions }: Engine): Promise<void> {
  const { find, settle, ownership, load } = sessions
  await Promise.all([find, settle, ownership, load].map((session) => session.close()))
}
