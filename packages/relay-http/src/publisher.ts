import {
  type Failure,
  firstAbort,
  type OutboxEvent,
  type Publisher,
  type PublisherCapabilities,
  type Receipt,
  type Rejection,
  type RunResult,
} from '@inorder/core'
import { admittedLookup } from './addresses.ts'
import type { Target } from './endpoint.ts'
import {
  type Answer,
  failureOfAnswer,
  failureOfSilence,
  RequestTimeoutError,
  showsReceiver,
  type Silence,
} from './failure.ts'
import { type HttpPublisherOptions, type Settings, settingsOf } from './options.ts'
import { bodyOf, headersOf } from './record.ts'
import { type Agents, openAgents, request } from './request.ts'
import { createTurns, type TakeTurn } from './turns.ts'

interface Connection {
  readonly agents: Agents
  readonly takeTurn: TakeTurn<Answer | Silence>
  readonly closing: AbortController
  /** What `close` aborts. Not listeners of `closing`: Node compares each new one with all others, for seconds with 10,000. */
  readonly waits: Set<AbortController>
  /** Calls of `publish` in progress. */
  readonly publishing: Set<Promise<unknown>>
}

/**
 * A publisher that delivers events as webhooks, signed according to Standard Webhooks. An acknowledgement means that the
 * receiver has answered with a status from 200 to 299.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const publisher = httpPublisher({ endpoint: { url: 'https://shop.example/hooks', secrets: 'whsec_…' } })
 */
export function httpPublisher(options: HttpPublisherOptions): Publisher {
  const settings: Settings = settingsOf(options)
  const { timeoutMs, maxEventBytes } = settings
  let current: Connection | undefined

  const capabilities: PublisherCapabilities = {
    maxEventBytes,
    // Each event has the whole timeout, and a crash repeats one event of a key at most.
    maxRun: 1,
    order: 'key',
    dedupe: { by: 'none', windowMs: 0 },
    // A receiver may still process a request whose sender no longer waits.
    fence: 'none',
    tombstones: settings.headers === 'all',
    headers: settings.headers === 'all',
    confirms: 'durable',
    // For the turn, for the answer, and for what is around them.
    publishTimeoutMs: 2 * timeoutMs + 1000,
  }

  function targetFor(event: OutboxEvent): Target | Rejection {
    const bytes = bodyOf(event).byteLength
    if (bytes > maxEventBytes) return { reason: `The payload has ${bytes} bytes, maxEventBytes is ${maxEventBytes}` }
    if (!/^[ -~]*$/.test(event.contentType))
      return { reason: `The content type ${JSON.stringify(event.contentType)} cannot be sent: use printable ASCII` }
    return settings.targetFor(event)
  }

  /** Passes on a signal that also aborts when the publisher closes, and after `timeoutMs`. */
  async function limited<T>(
    { closing, waits }: Connection,
    signal: AbortSignal,
    work: (limit: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const late = new AbortController()
    const timer = setTimeout(
      () => late.abort(new RequestTimeoutError(`It took more than ${timeoutMs} ms (timeoutMs)`)),
      timeoutMs,
    )
    if (closing.signal.aborted) late.abort(closing.signal.reason)
    waits.add(late)
    const limit = firstAbort([signal, late.signal])
    try {
      return await work(limit.signal)
    } finally {
      clearTimeout(timer)
      waits.delete(late)
      limit.release()
    }
  }

  async function deliver(event: OutboxEvent, signal: AbortSignal): Promise<Receipt | Failure> {
    const target = targetFor(event)
    if ('reason' in target) return { kind: 'permanent', cause: new Error(target.reason) }
    const connection = current
    if (connection === undefined) return { kind: 'unavailable', cause: new Error('Not connected: call connect first') }
    const { destination, url, secrets } = target
    const send = (limit: AbortSignal): Promise<Answer | Silence> => {
      const headers = headersOf(event, secrets, settings.headers, Date.now())
      return request({ method: 'POST', url, headers, body: bodyOf(event) }, connection.agents, limit)
    }
    const outcome = await limited(connection, signal, (limit) =>
      connection.takeTurn(destination, () => limited(connection, signal, send), limit),
    )
    if (outcome === undefined) {
      const what = `Nothing was sent to ${destination}: ${settings.concurrency} other requests (concurrency) came first`
      const cause = new Error(what, { cause: signal.reason })
      // Not an outage: the receiver is only slow, and other keys must not stop.
      return { kind: 'unknown', destination, passing: true, cause }
    }
    if (!('status' in outcome)) return failureOfSilence(outcome, destination)
    return failureOfAnswer(outcome, destination) ?? { destination }
  }

  async function publishInOrder(run: readonly OutboxEvent[], signal: AbortSignal): Promise<RunResult> {
    const receipts: Receipt[] = []
    for (const event of run) {
      const sent = await deliver(event, signal).catch((cause: unknown): Failure => ({ kind: 'unknown', cause }))
      if ('kind' in sent) return { acknowledged: receipts.length, failure: sent, receipts }
      receipts.push(sent)
    }
    return { acknowledged: receipts.length, receipts }
  }

  return {
    name: settings.name,
    capabilities,

    destination(event) {
      const target = settings.targetFor(event)
      return 'reason' in target ? 'no endpoint' : target.destination
    },

    validate(event) {
      const target = targetFor(event)
      return 'reason' in target ? target : undefined
    },

    async connect(signal) {
      if (current !== undefined) return
      signal.throwIfAborted()
      current = {
        agents: openAgents(admittedLookup(settings.admits), settings.tls),
        takeTurn: createTurns(settings.concurrency),
        closing: new AbortController(),
        waits: new Set(),
        publishing: new Set(),
      }
    },

    async publish(run, signal) {
      const publishing = publishInOrder(run, signal)
      const { publishing: all } = current ?? {}
      all?.add(publishing)
      try {
        return await publishing
      } finally {
        all?.delete(publishing)
      }
    },

    async answering(event, signal) {
      const target = settings.targetFor(event)
      const connection = current
      if ('reason' in target || connection === undefined) return 'nothing'
      // It takes no turn: the request that hangs may have the only one.
      const answer = await limited(connection, signal, (limit) =>
        request({ method: 'HEAD', url: target.url, headers: { 'user-agent': 'inorder' } }, connection.agents, limit),
      )
      return 'status' in answer && showsReceiver(answer) ? 'reads' : 'nothing'
    },

    async check() {
      if (current !== undefined) return { ok: true, findings: [] }
      return { ok: false, findings: [{ severity: 'error', what: 'Not connected', fix: 'Call connect first' }] }
    },

    async close() {
      const connection = current
      current = undefined
      if (connection === undefined) return
      connection.closing.abort(new Error('The publisher was closed'))
      for (const wait of connection.waits) wait.abort(connection.closing.signal.reason)
      await Promise.allSettled(connection.publishing)
      connection.agents.http.destroy()
      connection.agents.https.destroy()
    },
  }
}
