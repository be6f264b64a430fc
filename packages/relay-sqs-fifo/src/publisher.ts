import { setMaxListeners } from 'node:events'
import type {
  Answering,
  Finding,
  Health,
  OutboxEvent,
  Publisher,
  PublisherCapabilities,
  Rejection,
  RunResult,
} from '@inorder/core'
import {
  GetQueueAttributesCommand,
  ListQueuesCommand,
  SendMessageBatchCommand,
  type SQSClient,
} from '@aws-sdk/client-sqs'
import { coalesce, firstAbort, publishInOrder, publishMany, type Submit } from '@inorder/core/adapter'
import { type Attempts, changedField, noteAttempts, type Pending, requestOf, type Sent, sentOf } from './batch.ts'
import { failureBefore, failureOf, failureOfAttempts, failureOfClient, findingsOf, isDenied } from './failure.ts'
import { isFifo, type SqsFifoPublisherOptions, type Settings, settingsOf } from './options.ts'
import { addressOf, lookUpUrl } from './queue-url.ts'
import { type Entry, entryOf } from './record.ts'

const entriesOfABatch = 10
const bytesOfABatch = 1_048_576
/** How long SQS drops a message with a known deduplication id. */
const dedupeWindowMs = 300_000

interface Connection {
  readonly client: SQSClient
  readonly end: () => void
  readonly closing: AbortController
  readonly urls: Map<string, Promise<string>>
  readonly lanes: Map<string, Submit<Pending, Sent>>
  /** Batches in flight. */
  readonly sending: Set<Promise<unknown>>
}

/**
 * A publisher for Amazon SQS FIFO queues. An acknowledgement means that SQS has stored the message.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const publisher = sqsFifoPublisher({ config: { region: 'eu-central-1' }, queue: 'orders.fifo' })
 */
export function sqsFifoPublisher(options: SqsFifoPublisherOptions): Publisher {
  const settings: Settings = settingsOf(options)
  let current: Connection | undefined
  let changed: string | undefined

  const capabilities: PublisherCapabilities = {
    maxEventBytes: settings.maxEventBytes,
    maxRun: settings.maxRun,
    order: settings.form.oneGroup ? 'total' : 'key',
    dedupe: { by: 'broker', windowMs: dedupeWindowMs },
    // A late message has the deduplication id of an event that is already stored.
    fence: 'takeover',
    tombstones: settings.tombstones,
    headers: true,
    confirms: 'durable',
  }

  function messageOf(event: OutboxEvent): Entry | Rejection {
    const entry = entryOf(event, settings.form)
    if ('reason' in entry || entry.bytes <= settings.maxEventBytes) return entry
    return { reason: `The message has ${entry.bytes} bytes, maxEventBytes is ${settings.maxEventBytes}` }
  }

  function laneOf(connection: Connection, queue: string): Submit<Pending, Sent> {
    const existing = connection.lanes.get(queue)
    if (existing !== undefined) return existing
    // A batch never has two messages of a group: a call sends its events one at a time, and no other call has the
    // group. AWS guarantees nothing about the entries behind a failed one.
    const lane = coalesce<Pending, Sent>({
      maxItems: settings.form.oneGroup ? 1 : entriesOfABatch,
      maxSize: bytesOfABatch,
      sizeOf: ({ entry }) => entry.bytes,
      concurrency: settings.form.oneGroup ? 1 : settings.concurrency,
      send(batch) {
        const sending = sendBatch(connection, queue, batch).finally(() => connection.sending.delete(sending))
        connection.sending.add(sending)
        return sending
      },
    })
    connection.lanes.set(queue, lane)
    return lane
  }

  async function sendBatch(connection: Connection, queue: string, batch: readonly Pending[]): Promise<Sent[]> {
    const limit = firstAbort([connection.closing.signal, ...batch.map(({ signal }) => signal)])
    const attempts: Attempts = { errors: [] }
    try {
      const url = await urlOf(connection, queue, limit.signal).catch((error: unknown) => ({
        failure: failureBefore(limit.signal.aborted ? limit.signal.reason : error, queue),
      }))
      if (typeof url !== 'string') return batch.map(() => url)
      const command = new SendMessageBatchCommand({ QueueUrl: url, Entries: batch.map(requestOf) })
      noteAttempts(command, attempts)
      const answer = await connection.client.send(command, { abortSignal: limit.signal })
      warnOfChange(batch, attempts)
      return batch.map((_, index) => sentOf(answer, index, queue))
    } catch (error) {
      const failure =
        attempts.entries === undefined && !limit.signal.aborted
          ? failureOfClient(error, queue)
          : failureOfAttempts(limit.signal.aborted ? limit.signal.reason : error, attempts.errors, queue)
      // One whose size was underestimated here is found alone.
      if (failure.kind === 'permanent' && batch.length > 1) {
        const alone: Sent[] = []
        for (const pending of batch) alone.push(...(await sendBatch(connection, queue, [pending])))
        return alone
      }
      return batch.map(() => ({ failure }))
    } finally {
      limit.release()
    }
  }

  /** Not an error, because consumers may expect the change, such as an encrypted body. */
  function warnOfChange(batch: readonly Pending[], attempts: Attempts): void {
    if (changed !== undefined) return
    changed = changedField(batch, attempts)
    if (changed === undefined) return
    process.emitWarning(
      `A middleware of the client changes ${changed} of the messages of sqsFifoPublisher. That can alter, reorder or drop events. Give the publisher the option config, or a client without that middleware.`,
      'InorderWarning',
    )
  }

  /** The URL of a queue, looked up once. */
  function urlOf({ client, urls }: Connection, queue: string, signal: AbortSignal): Promise<string> {
    const known = urls.get(queue)
    if (known !== undefined) return known
    const looking = lookUpUrl(client, queue, signal)
    urls.set(queue, looking)
    looking.catch(() => urls.delete(queue))
    return looking
  }

  function publish(run: readonly OutboxEvent[], signal: AbortSignal): Promise<RunResult> {
    return publishInOrder(run, async (event) => {
      const queue = settings.queue(event)
      if (!isFifo(queue)) {
        const cause = new Error(
          `The queue ${queue} is not a FIFO queue: the option queue must name one that ends with .fifo`,
        )
        return { kind: 'unavailable', destination: queue, cause }
      }
      const entry = messageOf(event)
      if ('reason' in entry) return { kind: 'permanent', destination: queue, cause: new Error(entry.reason) }
      if (current === undefined) return { kind: 'unavailable', cause: new Error('Not connected: call connect first') }
      const sent = await laneOf(current, queue)({ entry, signal }, signal)
      if (sent === undefined) return { kind: 'unavailable', destination: queue, cause: signal.reason }
      return 'failure' in sent ? sent.failure : sent.receipt
    })
  }

  async function answering(event: OutboxEvent, signal: AbortSignal): Promise<Answering> {
    const connection = current
    if (connection === undefined) return 'nothing'
    const queue = settings.queue(event)
    const limit = firstAbort([connection.closing.signal, signal])
    try {
      const url = await urlOf(connection, queue, limit.signal)
      const command = new GetQueueAttributesCommand({ QueueUrl: url, AttributeNames: ['FifoQueue'] })
      await connection.client.send(command, { abortSignal: limit.signal })
      return 'reads'
    } catch (error) {
      // Publishing does not need this permission, and a refusal is an answer.
      return isDenied(error, queue) ? 'reads' : 'nothing'
    } finally {
      limit.release()
    }
  }

  async function check(): Promise<Health> {
    const connection = current
    if (connection === undefined) {
      const finding = { severity: 'error' as const, what: 'Not connected', fix: 'Call connect first' }
      return { ok: false, findings: [finding] }
    }
    const findings: Finding[] = []
    const { signal } = connection.closing
    for (const queue of new Set([...settings.queues, ...connection.lanes.keys()])) {
      try {
        const url = await urlOf(connection, queue, signal)
        const command = new GetQueueAttributesCommand({ QueueUrl: url, AttributeNames: ['All'] })
        const { Attributes = {} } = await connection.client.send(command, { abortSignal: signal })
        findings.push(...findingsOf(queue, Attributes, settings.maxEventBytes))
      } catch (error) {
        const denied = isDenied(error, queue)
        const fix = denied
          ? 'Allow sqs:GetQueueUrl and sqs:GetQueueAttributes for the check, or check the queue by hand'
          : 'Create the queue, or correct its name, the region or the endpoint'
        findings.push({ severity: denied ? 'warning' : 'error', what: `${queue}: ${String(error)}`, fix })
      }
    }
    return { ok: findings.every(({ severity }) => severity !== 'error'), findings }
  }

  return {
    name: settings.name,
    capabilities,
    destination: settings.queue,
    publish,
    many: publishMany(publish),
    check,
    answering,

    validate(event) {
      const entry = messageOf(event)
      return 'reason' in entry ? entry : undefined
    },

    async connect(signal) {
      if (current !== undefined) return
      const { client, end } = settings.open()
      const closing = new AbortController()
      // Each request in flight adds a listener, and Node warns of more than ten.
      setMaxListeners(0, closing.signal)
      const made: Connection = {
        client,
        end,
        closing,
        urls: new Map(),
        lanes: new Map(),
        sending: new Set(),
      }
      try {
        await sayHello(made, settings.queues, signal)
      } catch (error) {
        end()
        throw error
      }
      current = made
    },

    async close() {
      const connection = current
      current = undefined
      if (connection === undefined) return
      connection.closing.abort(new Error('The publisher was closed'))
      // An aborted call has destroyed its socket by the time it rejects.
      await Promise.allSettled(connection.sending)
      connection.end()
    },
  }
}

/** A request that needs no permission apart from those on the named queues; a refusal is also an answer. */
async function sayHello(connection: Connection, queues: readonly string[], abortSignal: AbortSignal): Promise<void> {
  const [queue] = queues
  try {
    if (queue === undefined) await connection.client.send(new ListQueuesCommand({ MaxResults: 1 }), { abortSignal })
    else await lookUpUrl(connection.client, queue, abortSignal)
  } catch (error) {
    const failure = failureOf(error, queue ?? '')
    // `check` and each publish call report a missing queue or permission.
    if (failure.kind === 'unavailable' && failure.destination !== undefined) return
    abortSignal.throwIfAborted()
    const words = String(failure.cause)
    throw new Error(`SQS at ${await addressOf(connection.client)} cannot be used: ${words}`, { cause: error })
  }
}
