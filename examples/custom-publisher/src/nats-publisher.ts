import type { Failure, Finding, OutboxEvent, Publisher, Receipt } from '@inorder/core'
import { orAbort, publishInOrder } from '@inorder/core/adapter'
import { connect, Events, nanos, type NatsConnection, NatsError } from 'nats'
import { headersOf, maxEventBytes, messageId, subjectOf, validate } from './message.ts'

/** How long a stream drops messages with a known id, unless it was created with another window. */
const windowMs = 120_000
/** The relay's signal limits the wait for an answer; this only ends abandoned requests. */
const longestAnswerMs = 60_000

export interface NatsPublisherOptions {
  readonly servers: string
  /** Streams that `check` reads. */
  readonly streams?: readonly string[]
}

interface Connection {
  readonly nats: NatsConnection
  /** Aborts when the connection is lost or closed. Undefined while there is none: nothing may wait in a buffer then. */
  link: AbortController | undefined
}

/** Publishes to NATS JetStream: a topic is a stream with the subjects `topic.*`, a key is a subject in it. */
export function natsPublisher({ servers, streams = [] }: NatsPublisherOptions): Publisher {
  let current: Connection | undefined

  async function send(event: OutboxEvent, signal: AbortSignal): Promise<Receipt | Failure> {
    const destination = event.topic
    const rejection = validate(event)
    if (rejection !== undefined) return { kind: 'permanent', destination, cause: new Error(rejection.reason) }
    if (signal.aborted) return { kind: 'unavailable', destination, cause: signal.reason }
    const { nats, link } = current ?? {}
    if (nats === undefined || link === undefined) return { kind: 'unavailable', cause: new Error('Not connected') }
    try {
      const options = { msgID: messageId(event), headers: headersOf(event), timeout: longestAnswerMs }
      const sending = nats.jetstream().publish(subjectOf(event), event.payload ?? new Uint8Array(), options)
      const { seq } = await orAbort(sending, signal, link.signal)
      return { destination, position: String(seq) }
    } catch (error) {
      return failureOf(error, destination)
    }
  }

  return {
    name: 'nats',
    kind: 'nats',
    capabilities: {
      maxEventBytes,
      maxRun: 100,
      order: 'key',
      dedupe: { by: 'broker', windowMs },
      // A late message has the id of an event that is already stored.
      fence: 'takeover',
      tombstones: true,
      headers: true,
      confirms: 'durable',
    },
    destination: ({ topic }) => topic,
    validate,

    async connect(signal) {
      if (current !== undefined) return
      const connecting = connect({ servers, maxReconnectAttempts: -1, reconnectTimeWait: 250 })
      const nats = await orAbort(connecting, signal).catch((error: unknown) => {
        // A connection that opens after the timeout must not stay open.
        void connecting.then((late) => late.close()).catch(() => undefined)
        throw error
      })
      current = { nats, link: new AbortController() }
      void watch(current)
    },

    publish: (run, signal) => publishInOrder(run, (event) => send(event, signal)),

    async check() {
      const findings: Finding[] = []
      if (current === undefined) findings.push({ severity: 'error', what: 'Not connected', fix: 'Call connect first' })
      else for (const stream of streams) findings.push(...(await findingsOf(current.nats, stream)))
      return { ok: findings.every(({ severity }) => severity !== 'error'), findings }
    },

    async close() {
      const connection = current
      current = undefined
      connection?.link?.abort(new Error('The publisher was closed'))
      await connection?.nats.close()
    },
  }
}

/** Ends requests in flight when the connection is lost: the client would wait for answers that never arrive. */
async function watch(connection: Connection): Promise<void> {
  for await (const { type } of connection.nats.status()) {
    if (type === Events.Disconnect) {
      connection.link?.abort(new Error('The connection was lost'))
      connection.link = undefined
    } else if (type === Events.Reconnect) connection.link = new AbortController()
  }
}

/** An unfamiliar error means that the outcome is unknown. */
function failureOf(cause: unknown, destination: string): Failure {
  if (!(cause instanceof NatsError)) return { kind: 'unknown', destination, cause }
  // No stream has the subject.
  if (cause.code === '503') return { kind: 'unavailable', destination, cause }
  if (cause.code === 'MAX_PAYLOAD_EXCEEDED') return { kind: 'permanent', destination, cause }
  if (cause.api_error === undefined) return { kind: 'unknown', destination, cause }
  const tooLarge = cause.api_error.err_code === 10054
  return { kind: tooLarge ? 'permanent' : 'unavailable', destination, cause }
}

async function findingsOf(nats: NatsConnection, stream: string): Promise<Finding[]> {
  try {
    const { config } = await (await nats.jetstreamManager()).streams.info(stream)
    if (config.duplicate_window >= nanos(windowMs)) return []
    const what = `The stream ${stream} drops repetitions for ${config.duplicate_window / 1e6} ms only`
    return [{ severity: 'warning', what, fix: `Set its duplicate_window to ${windowMs} ms` }]
  } catch (error) {
    return [
      { severity: 'error', what: `The stream ${stream}: ${String(error)}`, fix: 'Create it with subjects topic.*' },
    ]
  }
}
