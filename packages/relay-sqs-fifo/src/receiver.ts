import { setMaxListeners } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { GetQueueAttributesCommand, type Message, type QueueAttributeName, type SQSClient } from '@aws-sdk/client-sqs'
import { OutboxError, type Receiver, type ReceiverContext } from '@inorder/core'
import { acceptAdvice, sleep, withDeadline } from '@inorder/core/adapter'
import { failureOf, isDenied } from './failure.ts'
import {
  isFifo,
  type ReceiverSettings,
  receiverSettingsOf,
  risks,
  type SqsFifoQueueOptions,
  type SqsFifoReceiverOptions,
} from './options.ts'
import { deletePage, hideFor, mostOfAReceive, type Page, putBack, receivePage, staleCountsMs } from './page.ts'
import { addressOf, lookUpUrl } from './queue-url.ts'
import { messageOf, receivedOf } from './received-message.ts'

/** SQS allows 20. But a poll that a stop has aborted can still take messages until its wait ends, and so hide them. */
const waitS = 5
/** For one request with all attempts of the SDK. A client of the user may have no timeout. */
const deadlineMs = 15_000
/** A page that took longer than this has outlasted a long poll, and used up most of the default visibility timeout. */
const slowPageMs = 7000
/** After a page that took less than this, one of twice the size is not slow yet. */
const quickPageMs = 3000
/** How long a page is kept hidden while `store` waits. After that, a replica that cannot store leaves it to the other replicas. */
const longestHiddenMs = 60_000
/** After a stop, the time to delete what is stored and to return the rest. */
const lastRequestsMs = 1000
const deleteTries = 3
const deletePauseMs = 100
/** How a FIFO queue refuses a receipt after its visibility timeout. The message comes again, as a duplicate. */
const expiredCodes: ReadonlySet<string> = new Set(['ReceiptHandleIsInvalid', 'InvalidParameterValue'])

/**
 * Receives from an Amazon SQS FIFO queue for `createConsumer`. It deletes a message after the inbox has stored it. The role
 * needs `sqs:ReceiveMessage`, `sqs:DeleteMessage`, `sqs:ChangeMessageVisibility` and `sqs:GetQueueAttributes`.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const receiver = sqsFifoReceiver({ config: { region: 'eu-central-1' }, queue: 'orders.fifo' })
 */
export function sqsFifoReceiver(options: SqsFifoReceiverOptions | SqsFifoQueueOptions): Receiver {
  const settings = receiverSettingsOf(options)
  const { queue, visibilityS } = settings
  /** How many messages a poll asks for. It outlives a connection, because a page that does not arrive in time ends its connection. */
  let most = mostOfAReceive
  const undeleted: Message[][] = []

  /** After a slow page it asks for one message, and then for twice as many after each quick page. */
  async function poll(page: Page): Promise<Message[]> {
    // One message cannot get smaller, so it may take as long as SQS hides it.
    const ms = most === 1 ? Math.max(deadlineMs, (waitS + visibilityS) * 1000) : deadlineMs
    const message = `SQS did not answer within ${ms} ms. If this repeats on a slow network, raise visibilityTimeoutMs`
    const startedAt = performance.now()
    try {
      const messages = await withDeadline({ ms, message, signal: page.signal }, (signal) =>
        receivePage({ ...page, signal }, { visibilityS, waitS, most }),
      )
      if (messages.length > 0 && performance.now() - startedAt < quickPageMs) most = Math.min(2 * most, mostOfAReceive)
      return messages
    } finally {
      if (performance.now() - startedAt > slowPageMs) most = 1
    }
  }

  async function connected<T>(signal: AbortSignal, work: (page: Page) => Promise<T>): Promise<T> {
    const { client, end } = settings.open()
    try {
      const url = await inTime(signal, (limit) => lookUpUrl(client, queue, limit))
      return await work({ client, url, signal })
    } catch (error) {
      signal.throwIfAborted()
      throw await problemOf(error, client, queue)
    } finally {
      end()
    }
  }

  return {
    name: settings.name,
    ignoresGroup: true,
    // A URL and an ARN both end with the name of the queue.
    sources: [{ broker: 'sqs', name: queue.replace(/^.*[/:]/, '') }],
    messageOf,
    async check({ name, owner = name, signal, notice }) {
      const unsafe = (why: string): OutboxError => new OutboxError('QUEUE_UNSAFE', `The queue ${queue} ${why}`)
      if (!isFifo(queue))
        throw unsafe('keeps no order. Create a queue with FifoQueue set to true, whose name ends with .fifo.')
      const attributes = await connected(signal, (page) => attributesOf(page, queue))
      const policy = attributes?.RedrivePolicy ?? ''
      const unchecked = `The consumer ${owner} cannot check that the queue ${queue} has no redrive policy.`
      if (attributes === undefined) notice?.(unchecked, 'Allow sqs:GetQueueAttributes.')
      if (policy === '' || options.accept?.includes('redrive-policy') === true) return
      throw unsafe(
        `has the RedrivePolicy ${policy}. While the database is down, SQS would move messages away and deliver later ones of their keys. Remove RedrivePolicy: the inbox keeps failing events. ${acceptAdvice(risks, ['redrive-policy'])}`,
      )
    },
    async receive(context) {
      await connected(context.signal, (page) => receiveAll(page, { poll, undeleted }, settings, context)).catch(
        (error: unknown) => {
          if (!context.signal.aborted) throw error
        },
      )
    },
  }
}

/** Undefined if the role may not read them. */
async function attributesOf(
  { client, url, signal }: Page,
  queue: string,
): Promise<Partial<Record<QueueAttributeName, string>> | undefined> {
  const command = new GetQueueAttributesCommand({ QueueUrl: url, AttributeNames: ['All'] })
  try {
    return (await inTime(signal, (abortSignal) => client.send(command, { abortSignal }))).Attributes ?? {}
  } catch (error) {
    if (!isDenied(error, queue)) throw error
    return undefined
  }
}

/** What the connections of one receiver share. */
interface AcrossConnections {
  readonly poll: (page: Page) => Promise<Message[]>
  /** Stored pages whose deletion has failed. They block their groups while SQS hides them, so the next connection deletes them. */
  readonly undeleted: Message[][]
}

/**
 * Runs loops of receive, store and delete. They cannot cause a gap: SQS delivers a message only with all earlier ones of
 * its group that are not deleted. A loop that gets messages starts another, and an idle one ends if another polls.
 *
 * After a failure the other loops finish their pages, so that none returns to the queue while `store` waits.
 */
async function receiveAll(
  page: Page,
  { poll, undeleted }: AcrossConnections,
  settings: ReceiverSettings,
  { store, countWith }: ReceiverContext,
): Promise<void> {
  const { signal: stopped } = page
  const loops = new Set<Promise<unknown>>()
  const failures: unknown[] = []
  const last = abortingAfter(stopped, lastRequestsMs)
  let polling = 0

  function addLoop(): void {
    const added: Promise<unknown> = loop()
      .catch((error: unknown) => failures.push(error))
      .finally(() => loops.delete(added))
    loops.add(added)
  }

  async function loop(): Promise<void> {
    while (!stopped.aborted && failures.length === 0) {
      polling += 1
      const messages = await poll(page)
      polling -= 1
      if (messages.length === 0 && polling > 0) return
      if (messages.length === 0) continue
      if (loops.size < settings.concurrency) addLoop()
      try {
        await whileHidden(page, messages, settings, () =>
          store(messages.map((message) => receivedOf(message, page.url))),
        )
      } catch (error) {
        await inTime(last.signal, (signal) => putBack({ ...page, signal }, messages))
        throw error
      }
      await deleteStored({ ...page, signal: last.signal }, messages).catch((error: unknown) => {
        undeleted.push(messages)
        throw error
      })
    }
  }

  countWith?.(async (signal) => {
    const found = await attributesOf({ ...page, signal }, settings.queue)
    if (failures.length > 0) throw failures[0]
    // Hidden messages count, because they block their groups.
    const messages = Number(found?.ApproximateNumberOfMessages) + Number(found?.ApproximateNumberOfMessagesNotVisible)
    return Number.isNaN(messages)
      ? undefined
      : [{ where: `the queue ${settings.queue}`, messages, staleMs: staleCountsMs }]
  })
  // The other groups must not wait for these deletions. If one fails a second time, its page comes again, as a duplicate.
  void Promise.allSettled(undeleted.splice(0).map((messages) => deleteStored(page, messages)))
  addLoop()
  while (loops.size > 0) await Promise.all(loops)
  last.release()
  if (failures.length > 0) throw failures[0]
}

/**
 * Renews the visibility timeout of a page while `store` runs. SQS refuses to delete a message after that timeout, so a slow
 * database would otherwise get the same page again and again.
 */
async function whileHidden(
  page: Page,
  messages: readonly Message[],
  { visibilityS }: ReceiverSettings,
  store: () => Promise<void>,
): Promise<void> {
  const stored = new AbortController()
  const until = performance.now() + longestHiddenMs
  async function renew(): Promise<void> {
    // No renewal waits for the one before, so a request that hangs does not let the page return.
    while ((await sleep((visibilityS * 1000) / 4, stored.signal)) && performance.now() < until)
      void hideFor({ ...page, signal: stored.signal }, messages, visibilityS)
  }
  // Each renewal in flight adds a listener, and Node warns of more than ten.
  setMaxListeners(0, stored.signal)
  void renew()
  try {
    await store()
  } finally {
    stored.abort()
  }
}

/** A message that stays would block its group until the visibility timeout ends. */
async function deleteStored(page: Page, messages: readonly Message[], tries = 1): Promise<void> {
  const failed = await inTime(page.signal, (signal) => deletePage({ ...page, signal }, messages))
  const left = failed.filter(({ code }) => !expiredCodes.has(code))
  const [first] = left
  if (first === undefined) return
  if (tries === deleteTries) throw new Error(`a stored message could not be deleted, ${first.reason}`)
  await delay(deletePauseMs * tries, undefined, { signal: page.signal })
  const again = left.map(({ message }) => message)
  await deleteStored(page, again, tries + 1)
}

async function problemOf(cause: unknown, client: SQSClient, queue: string): Promise<Error> {
  const at = await addressOf(client).catch(() => 'an unknown region')
  const why = String(failureOf(cause, queue).cause)
  return new Error(`Cannot receive from the queue ${queue} at ${at}: ${why}`, { cause })
}

/** The SDK does not watch the signal while it waits for credentials or for its next attempt. */
function inTime<T>(signal: AbortSignal, request: (limit: AbortSignal) => Promise<T>): Promise<T> {
  return withDeadline({ ms: deadlineMs, message: `SQS did not answer within ${deadlineMs} ms`, signal }, request)
}

/** A signal that aborts `ms` after another. */
function abortingAfter(signal: AbortSignal, ms: number): { readonly signal: AbortSignal; release(): void } {
  const later = new AbortController()
  // Each loop adds a listener, and Node warns of more than ten.
  setMaxListeners(0, later.signal)
  let timer: NodeJS.Timeout | undefined
  const begin = (): void => void (timer = setTimeout(() => later.abort(signal.reason), ms))
  signal.addEventListener('abort', begin, { once: true })
  return {
    signal: later.signal,
    release() {
      signal.removeEventListener('abort', begin)
      clearTimeout(timer)
    },
  }
}
