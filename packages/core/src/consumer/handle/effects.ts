import { Session } from '../../postgres/connection/session.ts'
import { OutboxError } from '../../contract/errors.ts'
import type { OutboxEvent } from '../../contract/event.ts'
import { type EventRegistry, readPayload } from '../../write/event-registry.ts'
import { orAbort } from '../../kit/waits.ts'
import { handlerIn, type HandlerSet, kindText } from '../../contract/handler-set.ts'
import type { Failure, Publisher, PublisherCapabilities, RunResult } from '../../contract/publisher.ts'
import { publishMany } from '../../kit/adapter/publish-many.ts'
import { reasonOf } from '../../kit/reason-of.ts'
import { notify, warnOnce } from '../../kit/user-functions.ts'
import { damageType } from '../../postgres/schema/vocabulary.ts'
import { undecoded } from './named-handlers.ts'
import { claimStatement, endClaimStatement } from './claim-for-handler.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { ConsumerSettings, HandlerCall } from '../consumer-options.ts'
import type { HandlerConnections } from './handler-connections.ts'
import { runHandlers } from './handler-transaction.ts'
import type { OtherReplicas } from './other-replicas.ts'
import { unreadableTopic } from '../receive/received-event.ts'
import { SharedTransactions } from './shared-transactions.ts'

const capabilities: PublisherCapabilities = {
  maxEventBytes: Infinity,
  maxRun: Infinity,
  order: 'key',
  dedupe: { by: 'none', windowMs: 0 },
  // The claim stops a late transaction of any replica.
  fence: 'takeover',
  tombstones: true,
  headers: true,
  confirms: 'durable',
  runsHandlers: true,
}

/** The server's timeouts are for a frozen process. One that runs ends its transaction before them. */
const serverLaterMs = 1000

/** Events of failed transactions that are remembered. A forgotten one only shares a transaction once more. */
const mostAlone = 100_000

export interface EffectsParts {
  readonly own: HandlerSet
  readonly others: OtherReplicas
  readonly handled: (events: number) => void
  readonly warn: (what: string, fix: string) => void
  readonly isDatabaseAnswering: () => boolean
  readonly connections: HandlerConnections
}

/**
 * The publisher of an inbox: it runs the handler of each event in a transaction. The events of a call have one handler.
 *
 * A handler that only another replica has is an unavailable destination. So its keys wait without an attempt, until they have
 * moved to that replica or it has stopped.
 */
export function effectsPublisher(settings: ConsumerSettings, names: Names, replica: EffectsParts): Publisher {
  const { name: consumer, client, db, events: registry, otherwise, handlerTimeoutMs: timeoutMs } = settings
  const { own, others, isDatabaseAnswering, connections } = replica
  const handlers = new Map(Object.entries(settings.handlers))
  const claimOf = claimStatement(names, timeoutMs + serverLaterMs)
  const claimForOtherwise = claimStatement(names, timeoutMs + serverLaterMs, 'otherwise')
  const traced = tracing(settings)
  /** Ids of events whose shared transaction failed. Only an event that fails alone spends an attempt. */
  const alone = new Set<string>()
  const { keysPerTransaction: mostKeys } = settings
  const room = { concurrency: () => connections.limit, ceiling: () => connections.ceiling }
  const shared =
    mostKeys > 1 ? new SharedTransactions({ mostKeys, timeoutMs, ...room, apply, warn: replica.warn }) : undefined
  const nameOf = (event: OutboxEvent): string | undefined => handlerIn(own, event)

  function namedHandler(event: OutboxEvent): typeof otherwise {
    const name = nameOf(event)
    return name === undefined ? undefined : handlers.get(name)
  }

  async function endStuck(claimed: readonly unknown[]): Promise<void> {
    const session = new Session({ client, timeoutMs })
    try {
      await session.run(endClaimStatement(claimed))
    } catch (error) {
      const what = `The transaction of a handler is stuck, and the consumer ${consumer} could not end it: ${reasonOf(error)}.`
      replica.warn(what, 'Let handlers close their streams and cursors.')
    } finally {
      await session.close()
    }
  }

  async function apply(events: readonly OutboxEvent[], signal: AbortSignal): Promise<Failure | undefined> {
    const calls: ((tx: unknown) => unknown)[] = []
    for (const event of events) {
      const named = namedHandler(event)
      const given = named === undefined || registry === undefined ? event : await decoded(registry, event, signal)
      if ('kind' in given) return given
      const call = { consumer, handler: nameOf(event) ?? event.topic, event }
      calls.push((tx) =>
        traced(
          call,
          () => (named ?? otherwise)?.(given, { tx, signal }),
          () => outcome,
        ),
      )
    }
    const outcome = runHandlers({
      client,
      db,
      isolationLevel: settings.isolationLevel,
      claim: (events.every((event) => nameOf(event) === undefined) ? claimForOtherwise : claimOf)(events),
      handlers: calls,
      timeoutMs,
      signal,
      isDatabaseAnswering,
      endStuck: (claimed) => void endStuck(claimed),
      onAbandoned: (ended) => connections.abandon(ended),
    })
    return connections.running(outcome)
  }

  async function publish(run: readonly OutboxEvent[], signal: AbortSignal): Promise<RunResult> {
    const [first] = run
    if (first === undefined) return { acknowledged: 0 }
    if (first.topic === unreadableTopic) return { acknowledged: 0, failure: unreadable(first) }
    if (nameOf(first) === undefined) {
      const better = others.better(first)
      if (better !== undefined) return { acknowledged: 0, failure: waitsFor(better, first, others.destination(first)) }
      if (otherwise === undefined) return { acknowledged: run.length }
    }
    const isAlone = first.attempt > 1 || alone.has(first.eventId)
    const events = isAlone ? [first] : run
    const { failure, events: all } =
      shared === undefined
        ? { failure: await apply(events, signal), events: events.length }
        : await shared.run({ events, handler: nameOf(first), isAlone, signal })
    if (failure === undefined) {
      for (const { eventId } of events) alone.delete(eventId)
      replica.handled(events.length)
      return { acknowledged: events.length, settled: true }
    }
    if (failure.kind === 'transient' && failure.cause instanceof OutboxError && failure.cause.code === 'SCHEMA_MISSING')
      replica.warn(
        `${failure.cause.message} So the consumer ${consumer} handles nothing.`,
        'Give it a `db` that reaches the database of `client`.',
      )
    if (all === 1) return { acknowledged: 0, failure }
    if (alone.size > mostAlone) alone.clear()
    for (const { eventId } of events) alone.add(eventId)
    const what = `A transaction of ${String(all)} events failed, so they run one at a time`
    return {
      acknowledged: 0,
      failure: { kind: 'transient', retryAfterMs: 0, cause: new Error(what, { cause: failure.cause }) },
    }
  }

  return {
    name: `consumer ${consumer}`,
    capabilities,
    destination: (event) => nameOf(event) ?? others.destination(event),
    publish,
    // Otherwise a handler would get a signal that it shares with others.
    ...(shared && { many: publishMany(publish) }),
    connect: () => Promise.resolve(),
    check: () => Promise.resolve({ ok: true, findings: [] }),
    close: () => Promise.resolve(),
  }
}

function waitsFor(replica: string, event: OutboxEvent, destination: string): Failure {
  const what = `This replica has no handler for events of ${kindText(event)}, but the replica ${replica} has one`
  const cause = new Error(`${what}. Finish the deployment, so that all replicas have the same handlers`)
  return { kind: 'unavailable', destination, cause }
}

async function decoded(
  registry: EventRegistry,
  event: OutboxEvent,
  signal: AbortSignal,
): Promise<OutboxEvent | Failure> {
  try {
    const read = await orAbort(readPayload(registry, event), signal)
    return 'problems' in read ? undecoded(read) : ({ ...event, ...read } as OutboxEvent)
  } catch (cause) {
    return undecoded({ problems: [{ path: '/payload', message: 'was not validated in time' }], cause })
  }
}

function unreadable({ type, headers }: OutboxEvent): Failure {
  const { problem = 'the reason was erased' } = headers
  if (type === damageType) return { kind: 'permanent', cause: new Error(problem) }
  const { advice = 'Its payload has the message. Set or correct the option decode, or discard the message' } = headers
  return { kind: 'permanent', cause: new Error(`A message could not be read: ${problem}. ${advice}`) }
}

/** Calls `handle` and returns its result. `outcome` is that of its transaction. */
type Traced = (call: HandlerCall, handle: () => unknown, outcome: () => Promise<Failure | undefined>) => unknown

/** The handler runs exactly once, whatever `traceHandler` does. */
function tracing({ traceHandler }: ConsumerSettings): Traced {
  if (traceHandler === undefined) return (_, handle) => handle()
  const warn = warnOnce('traceHandler')
  return (call, handle, outcome) => {
    let handling: Promise<unknown> | undefined
    let failure: Failure | undefined
    const once = (): Promise<unknown> => (handling ??= (async () => handle())())
    function run(): Promise<void> {
      void once()
      const ran = outcome().then((ended) => {
        failure = ended
        if (ended !== undefined) throw ended.cause
      })
      ran.catch(() => undefined)
      return ran
    }
    notify(
      () => traceHandler(call, run),
      (cause) => {
        if (cause !== failure?.cause) warn(cause)
      },
    )
    return once()
  }
}
