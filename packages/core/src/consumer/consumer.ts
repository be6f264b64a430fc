import { randomUUID } from 'node:crypto'
import { type HandlerReservation, reserveHandlers } from '../postgres/connection/pool-budget.ts'
import { Session } from '../postgres/connection/session.ts'
import { OutboxError } from '../contract/errors.ts'
import { wireNames } from '../contract/event.ts'
import type { EventSchemas } from '../write/event-registry.ts'
import { type EventKind, handlerNames, kindText } from '../contract/handler-set.ts'
import type { ReceiverState } from '../contract/relay-state.ts'
import { forgottenError } from '../postgres/schema/vocabulary.ts'
import { notify, warnOnce } from '../kit/user-functions.ts'
import { noop, orAbort, within } from '../kit/waits.ts'
import { inboxHistory } from '../postgres/migrations/history.ts'
import { migrate, type MigrateOptions, type MigrationResult, migrationSql } from '../postgres/migrations/migrate.ts'
import { createOperator, type Operator, type OperatorOptions } from '../operate/operator.ts'
import { readRelayOptions, type RelayOptions } from '../relay/relay-options.ts'
import {
  createRelay,
  createWaker,
  leastSessions,
  leftToStop,
  Log,
  type RelayHealth,
  requireSessions,
  type Waker,
} from '../relay/index.ts'
import { errorText } from '../kit/error-text.ts'
import { firstStartStatement, readCount, type StoredEvents } from './receive/store-events.sql.ts'
import { namesOf } from '../postgres/schema/names.ts'
import { receiveFromAll } from './receive/all-receivers.ts'
import {
  type AnyConsumerOptions,
  type ConsumerOptions,
  type ConsumerSettings,
  handlerSetOf,
  readConsumerOptions,
  relayOptionNames,
} from './consumer-options.ts'
import { effectsPublisher } from './handle/effects.ts'
import { HandlerConnections } from './handle/handler-connections.ts'
import { createInboxWriter } from './receive/inbox-writer.ts'
import { createNotices, observerOf } from './observer.ts'
import { OtherReplicas } from './handle/other-replicas.ts'
import type { ReceiverHealth, Receiving } from './receive/receiving.ts'
import { batchTimeoutMs } from './handle/shared-transactions.ts'
import { consumerChannel, type ReceiverSignal } from './signals.ts'

/** One replica of a consumer. */
export interface Consumer extends AsyncDisposable {
  readonly name: string
  /** The schema of its inbox, for the command line and the dashboard. */
  readonly schema: string
  /** Creates the inbox, or brings it up to date. Safe at every start and from many replicas at the same time. */
  migrate(options?: MigrateOptions): Promise<MigrationResult>
  /** The same as text, for your own migration tool. */
  migrationSql(): string
  /**
   * Checks the settings of the broker, and begins to receive and to run handlers. It also starts while the broker is down,
   * after at most 10 s: see `health().receiver`.
   *
   * @throws OutboxError QUEUE_UNSAFE, and what `start` of a relay throws.
   */
  start(): Promise<void>
  /**
   * Stops receiving, and resolves when no handler runs and other replicas can take its keys. After `graceMs` (default 10,000)
   * handlers are aborted and rolled back. The pool stays open.
   */
  stop(options?: { readonly graceMs?: number }): Promise<void>
  /** Resolves when the inbox has no event that is due, or when `signal` aborts. It does not wait for messages at the broker. */
  drain(options?: { readonly signal?: AbortSignal }): Promise<ConsumerCounts>
  counts(): ConsumerCounts
  health(): ConsumerHealth
  /** Operator actions for the inbox: `why`, `requeue`, `discard`, `replay`, `erase` and the others. */
  operator(options: OperatorOptions): Operator
}

/** What this replica has done since it was created. */
export interface ConsumerCounts {
  /** Messages from the broker, including duplicates and unreadable ones. */
  readonly received: number
  readonly duplicates: number
  readonly unreadable: number
  /** Events whose transaction committed. */
  readonly handled: number
  /** Events for which no replica had a handler. */
  readonly skipped: number
  readonly failedAttempts: number
  /** Events that became held or failed. */
  readonly failed: number
}

/** The health of the relay that runs the handlers, and of the receiver. A broker that is down changes only `receiver`. */
export interface ConsumerHealth extends RelayHealth {
  readonly receiver: ReceiverHealth
}

/** What exists from a start to its stop. */
interface Running {
  readonly receiving: Receiving
  readonly waker: Waker
  readonly reservation: HandlerReservation
  /** Resolves when the start has succeeded or failed. */
  started: Promise<unknown>
  received: Promise<void>
  readonly halt: AbortController
  close(): Promise<unknown>
}

/** A database whose answer to a poll is this late counts as silent, in ms. */
const silentMs = 1000

/**
 * Each event takes effect once in your database, in the order of its key, with any number of replicas. A failing event blocks
 * only its key. A receiver stores messages in an inbox, and a relay of that inbox runs each handler in a transaction.
 *
 * @example
 * const billing = createConsumer({
 *   name: 'billing',
 *   client: fromPg(pool),
 *   receiver,
 *   handlers: {
 *     'order.placed': (event, { tx }) => tx.query('insert into invoices values ($1)', [event.key]),
 *   },
 * })
 * await billing.migrate()
 * await billing.start()
 * closeOnSignal(billing, pool)
 *
 * @throws OutboxError OPTIONS_INVALID with every problem in one error.
 */
export function createConsumer<Tx, Db, Given extends Tx = Tx, Schemas extends EventSchemas = never>(
  options: ConsumerOptions<Tx, Db, Given, Schemas>,
): Consumer {
  const settings = readConsumerOptions(options as unknown as AnyConsumerOptions)
  const { name, client, receivers, group = name, startAt } = settings
  const names = namesOf(`inbox_${name}`)
  const sender = randomUUID().slice(0, 13)
  const own = { received: 0, duplicates: 0, unreadable: 0, handled: 0, skipped: 0, failed: 0 }
  const log = new Log(settings)
  const tell = observerOf(settings, log, names.schema)
  const notices = createNotices(tell)
  const warnOfOnFailed = warnOnce('onFailed')
  let running: Running | undefined
  let drains = 0
  let stopping: Promise<void> | undefined
  let stoppedAt = performance.now()
  let endTolerance: (() => void) | undefined

  const handlers = handlerSetOf(settings)
  const skipFix = `If they matter, add one and run \`inorder replay --skipped --schema ${names.schema}\`. It has handlers for ${handlerNames(handlers).slice(0, 20).join(', ')}.`
  const others = new OtherReplicas(handlers)
  const connections = new HandlerConnections({
    share: () => running?.reservation ?? { connections: settings.concurrency, spare: 0 },
    handlers: Object.keys(settings.handlers).length + Number(handlers.otherwise),
    onStalled: (until) =>
      notices.warn(
        `The consumer ${name} cannot start more handlers, because transactions that timed out still have its connections.`,
        `Look in pg_stat_activity for a session that locks ${names.schema}.events. If there is none and the consumer does not continue, restart it.`,
        until,
      ),
    onFreed: (): void => relay.wake(),
  })
  const publisher = effectsPublisher(settings, names, {
    own: handlers,
    others,
    handled: (events) => void (own.handled += events),
    warn: notices.warn,
    connections,
    isDatabaseAnswering: (): boolean => (relay.health().sinceLastFindMs ?? 0) < relaySettings.pollMaxMs + silentMs,
  })
  const relaySettings = readRelayOptions(
    { ...relayOptionsOf(settings), publisher: { ...publisher, notices: notices.latest } },
    'createConsumer',
  )
  const relay = createRelay({
    client,
    names,
    settings: relaySettings,
    sender,
    log,
    replica: {
      name,
      state: () => ({ receiver: receiverState(), handlers, handled: own.handled }),
      see: (live) => others.see(live, performance.now(), relaySettings.leaseMs),
      skipped,
      concurrency: () => connections.limit * settings.keysPerTransaction,
      ceiling: () => connections.ceiling * settings.keysPerTransaction,
    },
    onRunning() {
      endTolerance ??= client.tolerateBreaks?.()
    },
  })

  function skipped(event: EventKind): void {
    own.skipped += 1
    notices.ofUsual(`The consumer ${name} skips events of ${kindText(event)}: it has no handler for them.`, skipFix)
  }

  function emit(signal: ReceiverSignal): void {
    if (signal.kind === 'received') {
      own.received += signal.messages
      own.duplicates += signal.duplicates
      own.unreadable += signal.unreadable
    }
    tell(signal)
    if (consumerChannel.hasSubscribers) consumerChannel.publish({ consumer: name, schema: names.schema, signal })
  }

  function receiverHealth(): ReceiverHealth {
    if (running !== undefined && !running.halt.signal.aborted) return running.receiving.health()
    return { status: 'stopped', forMs: performance.now() - stoppedAt, cause: undefined }
  }

  function receiverState(): ReceiverState {
    const { status, forMs, cause, backlog } = receiverHealth()
    const text = cause === undefined ? null : errorText(cause, 500)
    return {
      name: [...new Set(receivers.map((each) => each.name ?? 'receiver'))].join(', '),
      status,
      forMs: Math.round(forMs),
      cause: text,
      ...(backlog && { backlog }),
    }
  }

  function wake(): void {
    relay.wake()
    running?.waker.wake(undefined)
  }

  function onStored({ added, renamed, forgotten }: StoredEvents): void {
    if (added > 0) wake()
    for (const { topic, eventId, secondId } of renamed)
      notices.ofUsual(
        `An event of the topic ${topic} has the id of another event. The consumer ${name} handles both, and gives the second a new id.`,
        `For example, ${eventId} became ${secondId}. Its header ${wireNames.eventId} has the id that was sent. To keep ids, let the producer give each event its own.`,
      )
    for (const event of forgotten) {
      const cause = new Error(forgottenError)
      tell({ kind: 'failed', event, held: settings.onExhausted === 'block', cause })
      notify(() => settings.onFailed?.(event, cause), warnOfOnFailed)
    }
    own.failed += forgotten.length
  }

  function prepare(): Running {
    const halt = new AbortController()
    const waker = createWaker(client, names, sender)
    const session = new Session({ client, timeoutMs: relaySettings.statementTimeoutMs })
    const firstStart = async (): Promise<Date> =>
      new Date(readCount((await session.run(firstStartStatement(names, name))).rows))
    const receiving = receiveFromAll(receivers, {
      name: group,
      owner: group === name ? undefined : name,
      startAt: startAt === 'now' ? firstStart : startAt && (() => Promise.resolve(startAt)),
      writer: createInboxWriter(session, names, settings, { onStored, notices }),
      isBusy: () => connections.areBusy && relay.health().waitingKeys.destination > 0,
      emit,
      notice: notices.warn,
      // Not in the heartbeat, where it would outlast its discard.
      onDamage: (what, fix) => tell({ kind: 'notice', what, fix }),
      stopped: halt.signal,
    })
    const reservation = reserveHandlers(client, {
      concurrency: settings.concurrency,
      isDefault: options.concurrency === undefined,
    })
    function close(): Promise<unknown> {
      reservation.release()
      return Promise.all([session.close(), waker.close()])
    }
    return { receiving, waker, reservation, halt, close, started: Promise.resolve(), received: Promise.resolve() }
  }

  async function begin(current: Running): Promise<void> {
    if (group !== name && receivers.every((each) => each.ignoresGroup === true))
      notices.warn(
        `The consumer ${name} has the option group: '${group}', which has no effect because its broker has no consumer groups.`,
        'Remove the option. Give each consumer its own queue, because consumers that share a queue each get only some messages.',
      )
    await current.receiving.check()
    if (current.halt.signal.aborted) return
    await relay.start()
    current.received = current.receiving.run()
    const { consumers, handlers: all, max, neededMax } = current.reservation.all
    if (all === 1 || neededMax <= max) return
    const who = consumers === 1 ? `The consumer ${name}` : `The consumer ${name} and the others on its pool`
    notices.warn(
      `${who} may run ${String(all)} handlers, but its pool has only ${String(max)} connections.`,
      `Raise max of the pool to ${String(neededMax)}, or lower concurrency.`,
    )
  }

  async function stopNow(graceMs: number): Promise<void> {
    const current = running
    const graceEndsAt = performance.now() + graceMs
    stoppedAt = performance.now()
    current?.halt.abort(new OutboxError('RELAY_STATE', `The consumer ${name} stops.`))
    await relay.stop({ graceMs })
    await current?.started
    if (current !== undefined) await within(current.received, leftToStop(graceEndsAt))
    await current?.close()
    endTolerance?.()
    running = endTolerance = undefined
  }

  function stop({ graceMs = 10_000 } = {}): Promise<void> {
    return (stopping ??= stopNow(graceMs).finally(() => (stopping = undefined)))
  }

  function counts(): ConsumerCounts {
    const { failedAttempts, failed } = relay.counts()
    return { ...own, failedAttempts, failed: failed + own.failed }
  }

  return {
    name,
    schema: names.schema,
    migrate: (given = {}) => migrate(client, names, given, [], inboxHistory),
    migrationSql: () => migrationSql(names, inboxHistory),
    async start() {
      if (running !== undefined || stopping !== undefined)
        throw new OutboxError('RELAY_STATE', `The consumer ${name} has started already. Stop it first.`)
      running = prepare()
      const begun = begin(running)
      running.started = begun.catch(() => undefined)
      await begun.catch(async (error: unknown) => {
        await stop()
        throw error
      })
    },
    stop,
    async drain(given) {
      // With fewer, the relay would leave no connection for a handler.
      requireSessions(client, leastSessions)
      if (stopping !== undefined) await orAbort(stopping, given?.signal ?? new AbortController().signal).catch(noop)
      const current = running
      if (current !== undefined) await current.started
      else if (own.received === 0)
        notices.ofUsual(
          `The consumer ${name} has not started, so drain() receives nothing and only handles its inbox.`,
          'To receive, call start() first.',
        )
      if (current?.halt.signal.aborted === true) return counts()
      drains += 1
      await relay.drain(given).finally(() => (drains -= 1))
      // A stop would end the other drains before their events are handled.
      if (running === undefined && drains === 0) await stop()
      return counts()
    },
    counts,
    health: () => ({ ...relay.health(), receiver: receiverHealth() }),
    operator: (given) => createOperator({ client, names, wake }, given),
    [Symbol.asyncDispose]: () => stop(),
  }
}

function relayOptionsOf(settings: ConsumerSettings): Omit<RelayOptions, 'publisher'> {
  return {
    ...Object.fromEntries([...relayOptionNames, 'onSignal' as const].map((name) => [name, settings[name]])),
    publishTimeoutMs: batchTimeoutMs(settings),
    batchSize: settings.eventsPerTransaction,
    maxInFlight: settings.concurrency * settings.keysPerTransaction,
    maxInFlightPerDestination: settings.concurrency * settings.keysPerTransaction,
  }
}
