import { setImmediate as nextTurn } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { OutboxError, type ReceivedMessage, type Receiver, type ReceiverContext } from '@inorder/core'
import type { Message } from 'amqplib'
import { addressOf, discard, noop, withSignals } from './connection.ts'
import { bindQueue, declareQueue, type Request } from './declare.ts'
import { type QueueArguments, withDefaults } from './queue-rules.ts'
import { ask, openReading, type Reading } from './reading.ts'
import { type RabbitMqReceiverOptions, receiverSettingsOf } from './receiver-options.ts'
import { decodeMessage } from './record.ts'

/**
 * Not an option, and never to be changed: a quorum queue reorders returned messages when a replica takes fewer than the
 * one before it returned.
 */
const prefetch = 200
/** How long the last acknowledgements may take before the socket is destroyed. Lost ones cause only duplicates. */
const closeMs = 500
/** Quorum queues change these with each delivery. */
const deliveryHeaders: ReadonlySet<string> = new Set(['x-delivery-count', 'x-acquired-count'])

/**
 * The RabbitMQ side of `createConsumer`, for a classic or a quorum queue with a single active consumer. Any number of
 * replicas can run: one receives, and all run handlers.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const receiver = rabbitMqReceiver({
 *   url: 'amqp://localhost',
 *   queue: 'billing',
 *   bindings: [{ exchange: 'shop', routingKey: 'orders' }],
 * })
 */
export function rabbitMqReceiver(options: RabbitMqReceiverOptions): Receiver {
  const settings = receiverSettingsOf(options)
  const { queues, queueArguments, connectTimeoutMs } = settings
  /** The arguments of each queue at its last check. RabbitMQ logs an error for each one that has to be learned. */
  const known = new Map<string, QueueArguments>()

  /** Leaves only by closing. After a cancel or a nack, later messages overtake the returned ones of a quorum queue. */
  async function connected(signal: AbortSignal, use: (reading: Reading) => Promise<void>): Promise<void> {
    const reading = await openReading(settings, signal)
    const { model, channel, ended } = reading
    try {
      await use(reading)
    } catch (cause) {
      if (signal.aborted || cause instanceof OutboxError) throw cause
      const why = cause instanceof Error ? cause.message : String(cause)
      const from = `the queue ${options.queue} at ${settings.urls.map(addressOf).join(', ')}`
      throw new Error(`Receiving from ${from}: ${why}`, { cause })
    } finally {
      // The channel first, because the end of the connection can overtake its acknowledgements.
      const closing = (ended.aborted ? Promise.resolve() : channel.close()).then(() => model.close())
      await withSignals(closing, [AbortSignal.timeout(closeMs)]).catch(noop)
      discard(model)
    }
  }

  async function inTime<T>(reading: Reading, request: Promise<T>): Promise<T> {
    const late = AbortSignal.timeout(connectTimeoutMs)
    return ask(reading, withSignals(request, [late])).catch((error: unknown) => {
      throw error === late.reason ? new Error(`no answer for ${connectTimeoutMs} ms (connectTimeoutMs)`) : error
    })
  }

  async function check(reading: Reading, notice: ReceiverContext['notice']): Promise<void> {
    const request: Request = async (send) => {
      const channel = await inTime(reading, reading.model.createChannel())
      channel.on('error', noop)
      await inTime(reading, send(channel))
      await inTime(reading, channel.close())
    }
    const { version } = reading.model.connection.serverProperties
    const hasDefaultLimit = Number.parseInt(version, 10) >= 4 && !settings.hasDeliveryLimitPolicy
    for (const queue of queues) {
      const before = known.get(queue.name)
      const found = await declareQueue(request, queue.name, before ?? withDefaults(queueArguments), { hasDefaultLimit })
      known.set(queue.name, found)
      if (before === undefined) warnOfDifferences(queue.name, queueArguments, found)
      await bindQueue(request, queue, notice)
    }
  }

  async function receive(reading: Reading, store: ReceiverContext['store']): Promise<void> {
    const { channel } = reading
    const waiting: { readonly queue: string; readonly message: Message }[] = []
    const cancelled = new AbortController()
    const until = <T>(work: Promise<T>): Promise<T> => ask(reading, withSignals(work, [cancelled.signal]))
    let wake = noop
    await inTime(reading, channel.prefetch(prefetch))
    for (const { name: queue } of queues) {
      const consuming = channel.consume(queue, (message) => {
        if (message === null) cancelled.abort(cancellation(queue))
        else waiting.push({ queue, message })
        wake()
      })
      await inTime(reading, consuming)
    }
    for (;;) {
      if (waiting.length === 0) await until(new Promise<void>((resolve) => (wake = resolve)))
      // The other messages of the same packet join the batch.
      await until(nextTurn())
      const batch = waiting.splice(0)
      const last = batch.at(-1)
      if (last === undefined) continue
      await until(store(batch.map(({ queue, message }) => receivedMessage(queue, message))))
      channel.ack(last.message, true)
    }
  }

  return {
    name: settings.name,
    check: ({ signal, notice }) => connected(signal, (reading) => check(reading, notice)),
    receive: ({ store, signal }) =>
      connected(signal, (reading) => receive(reading, store)).catch((error: unknown) => {
        if (!signal.aborted) throw error
      }),
  }
}

function receivedMessage(queue: string, message: Message): ReceivedMessage {
  const { content, fields, properties } = message
  const headers = Object.entries(properties.headers ?? {})
    .filter(([name]) => !deliveryHeaders.has(name))
    .sort(([one], [other]) => (one < other ? -1 : 1))
  const { exchange, routingKey } = fields
  return {
    raw: { queue, exchange, routingKey, properties: { ...properties, headers: Object.fromEntries(headers) }, content },
    decode: () => decodeMessage(message),
  }
}

function cancellation(queue: string): Error {
  const fix = 'If it was deleted, the receiver creates it again: replay its unread events from the outbox'
  return new Error(`RabbitMQ cancelled the consumer of ${queue}. ${fix}`)
}

function warnOfDifferences(queue: string, given: QueueArguments, found: QueueArguments): void {
  const names = Object.keys(given).filter(
    (name) => !isDeepStrictEqual(given[name], found[name] ?? (name === 'x-queue-type' ? 'classic' : undefined)),
  )
  if (names.length === 0) return
  const what = `rabbitMqReceiver: the queue ${queue} exists with other values of ${names.join(', ')}, and keeps them.`
  process.emitWarning(`${what} Correct queueArguments, or use a new queue.`, 'InorderWarning')
}
