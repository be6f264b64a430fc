import { longestTimerMs } from '../connection/pace.ts'
import type { OutboxEvent } from '../contract/event.ts'
import { readPayload } from '../contract/event-registry.ts'
import { orAbort } from '../contract/first-abort.ts'
import type { Failure, Publisher, PublisherCapabilities, RunResult } from '../contract/publisher.ts'
import { notify, warnOnce } from '../contract/user-functions.ts'
import { handlerName, undecoded } from '../handlers/named-handlers.ts'
import { claimStatement } from '../storage/consumer/claim-for-handler.ts'
import type { Names } from '../storage/names.ts'
import type { ConsumerHandler, ConsumerSettings, HandlerCall } from './consumer-options.ts'
import { runHandler } from './handler-transaction.ts'
import { unreadableTopic } from './received-event.ts'

const capabilities: PublisherCapabilities = {
  maxEventBytes: Infinity,
  maxRun: 1,
  order: 'key',
  dedupe: { by: 'none', windowMs: 0 },
  // The claim stops a late transaction of any replica.
  fence: 'takeover',
  tombstones: true,
  headers: true,
  confirms: 'durable',
}

/** The server's timeouts are for a frozen process. One that runs ends its transaction before them. */
const serverLaterMs = 1000

/** The publisher of an inbox: it runs the handler of each event in a transaction. */
export function effectsPublisher(
  settings: ConsumerSettings,
  names: Names,
  on: { readonly handled: () => void; readonly skipped: (event: OutboxEvent, isKnown: boolean) => void },
): Publisher {
  const { name: consumer, client, db, events: registry, otherwise, handlerTimeoutMs: timeoutMs } = settings
  const handlers = new Map(Object.entries(settings.handlers))
  const claimOf = claimStatement(names, Math.min(timeoutMs + serverLaterMs, longestTimerMs))
  const traced = tracing(settings)

  async function apply(
    event: OutboxEvent,
    named: ConsumerHandler<unknown> | undefined,
    signal: AbortSignal,
  ): Promise<Failure | undefined> {
    let given = event
    if (named !== undefined && registry !== undefined) {
      const read = await orAbort(readPayload(registry, event), signal).catch((cause: unknown) => ({
        problems: [{ path: '/payload', message: 'took too long' }],
        cause,
      }))
      if ('problems' in read) return undecoded(read)
      given = { ...event, ...read } as OutboxEvent
    }
    const handle = (tx: unknown): unknown => (named ?? otherwise)?.(given, { tx, signal })
    return runHandler({ client, db, claim: claimOf(event), handle, timeoutMs, signal })
  }

  async function publishOne(event: OutboxEvent, signal: AbortSignal): Promise<RunResult> {
    if (event.topic === unreadableTopic) return { acknowledged: 0, failure: unreadable(event) }
    const name = handlerName(event, handlers, registry)
    const named = name === undefined ? undefined : handlers.get(name)
    if (named === undefined && otherwise === undefined) {
      on.skipped(event, name !== undefined)
      return { acknowledged: 1 }
    }
    const failure = await traced({ consumer, handler: name ?? event.topic, event }, () => apply(event, named, signal))
    if (failure !== undefined) return { acknowledged: 0, failure }
    on.handled()
    return { acknowledged: 1, settled: true }
  }

  return {
    name: `consumer ${consumer}`,
    capabilities,
    destination: (event) => handlerName(event, handlers, registry) ?? event.topic,
    publish: async ([event], signal) => (event === undefined ? { acknowledged: 0 } : publishOne(event, signal)),
    connect: () => Promise.resolve(),
    check: () => Promise.resolve({ ok: true, findings: [] }),
    close: () => Promise.resolve(),
  }
}

function unreadable({ headers: { problem = 'the reason was erased' } }: OutboxEvent): Failure {
  const advice = 'Its payload has the message. Find its sender, then discard it'
  return { kind: 'permanent', cause: new Error(`A message could not be read: ${problem}. ${advice}`) }
}

type Apply = () => Promise<Failure | undefined>

/** The handler runs exactly once, whatever `traceHandler` does. Only the part before its first `await` can wrap it. */
function tracing({ traceHandler }: ConsumerSettings): (call: HandlerCall, apply: Apply) => ReturnType<Apply> {
  if (traceHandler === undefined) return (_, apply) => apply()
  const warn = warnOnce('traceHandler')
  return (call, apply) => {
    let outcome: ReturnType<Apply> | undefined
    let failure: Failure | undefined
    function run(): Promise<void> {
      const ran = (outcome ??= apply()).then((ended) => {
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
    return (outcome ??= apply())
  }
}
