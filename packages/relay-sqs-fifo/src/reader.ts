import { GetQueueAttributesCommand, type Message, type SQSClient } from '@aws-sdk/client-sqs'
import type { Arrival, DestinationReader } from '@inorder/core'
import { reasonOf } from '@inorder/core/adapter'
import { failureOf } from './failure.ts'
import { readerClientOf, type SqsFifoReaderOptions } from './options.ts'
import { deletePage, type Page, putBack, receivePage, staleCountsMs } from './page.ts'
import { addressOf, lookUpUrl } from './queue-url.ts'
import { decodeMessage } from './record.ts'

/** How long a page belongs to this reader. Its receiver has this time for ten messages. */
const visibilityS = 300
/** How long SQS searches for messages before it returns none; a short poll queries only some of its servers. */
const waitS = 1
/** How many answers in a row may have no old message before the reading of a queue ends. */
const patience = 5
/** The same while earlier messages are missing, because SQS returns groups in no guaranteed order. */
const longPatience = 50
const putBackMs = 10_000

/**
 * Reads the messages of SQS FIFO queues, and **empties them**: SQS returns no further message of a group before the
 * earlier ones are deleted. Every message is deleted, including those of other producers, once its page of up to ten
 * was received. A reader that stops within a page leaves that page in the queue.
 *
 * Messages that consumers have deleted cannot be read, so read before they start or from a separate queue. Needs
 * `sqs:ReceiveMessage`, `sqs:DeleteMessage`, `sqs:ChangeMessageVisibility`, `sqs:GetQueueAttributes` and, for queues
 * given by name, `sqs:GetQueueUrl`.
 *
 * `read` rejects when a consumer holds messages of a queue, because no other reader gets those.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const reader = sqsFifoReader({ config: { region: 'eu-central-1' }, queues: ['orders.fifo'] })
 */
export function sqsFifoReader(options: SqsFifoReaderOptions): DestinationReader {
  const open = readerClientOf(options)

  async function* read(signal: AbortSignal): AsyncGenerator<Arrival, void> {
    const { client, end } = open()
    try {
      for (const queue of new Set(options.queues)) yield* readQueue(client, queue, signal)
    } finally {
      end()
    }
  }

  return { name: 'sqs-fifo', empties: true, read }
}

async function* readQueue(client: SQSClient, queue: string, signal: AbortSignal): AsyncGenerator<Arrival, void> {
  const told = <Answer>(answer: Promise<Answer>): Promise<Answer> => answer.catch((error: unknown) => refuse(error))
  const refuse = async (cause: unknown): Promise<never> => {
    signal.throwIfAborted()
    throw new Error(
      `The queue ${queue} at ${await addressOf(client)} cannot be read: ${String(failureOf(cause, queue).cause)}`,
      { cause },
    )
  }

  signal.throwIfAborted()
  const url = await told(lookUpUrl(client, queue, signal))
  const page: Page = { client, url, signal }
  // The SDK knows the clock of the service from a header in whole seconds.
  const { systemClockOffset: skew } = client.config
  const startedAt = Date.now() + (Math.abs(skew) < 2000 ? 0 : skew)
  const { waiting, delayed } = await told(countsOf(page))
  /** How many messages it returned, and when the last one. */
  const given = { messages: 0, lastAt: 0 }
  let old = 0
  let empty = 0
  let young = 0
  // New messages that keep arriving must not extend the reading.
  while (old < waiting + delayed || young < patience) {
    if (young === longPatience) {
      const missing = `it delivered ${old} of about ${waiting + delayed} messages`
      await refuse(`${missing}, and then only newer ones. Stop its publishers, and read again`)
    }
    const messages = await told(receivePage(page, { visibilityS, waitS }))
    if (messages.length === 0) {
      empty += 1
      if (await told(isEmpty(page, empty, given))) return
      continue
    }
    empty = 0
    given.messages += messages.length
    given.lastAt = Date.now()
    const oldOnes = messages.filter(({ Attributes }) => Number(Attributes?.SentTimestamp) <= startedAt).length
    old += oldOnes
    young = oldOnes > 0 ? 0 : young + 1
    let taken = false
    try {
      for (const message of messages) {
        yield arrivalOf(message, queue)
        signal.throwIfAborted()
      }
      taken = true
    } finally {
      if (!taken) await putBack({ ...page, signal: AbortSignal.timeout(putBackMs) }, messages)
    }
    await told(remove(page, messages))
  }
}

interface QueueCounts {
  readonly waiting: number
  /** Messages at a consumer. */
  readonly held: number
  readonly delayed: number
}

async function countsOf({ client, url, signal }: Page): Promise<QueueCounts> {
  const command = new GetQueueAttributesCommand({
    QueueUrl: url,
    AttributeNames: [
      'ApproximateNumberOfMessages',
      'ApproximateNumberOfMessagesNotVisible',
      'ApproximateNumberOfMessagesDelayed',
    ],
  })
  const { Attributes = {} } = await client.send(command, { abortSignal: signal })
  return {
    waiting: Number(Attributes.ApproximateNumberOfMessages ?? 0),
    held: Number(Attributes.ApproximateNumberOfMessagesNotVisible ?? 0),
    delayed: Number(Attributes.ApproximateNumberOfMessagesDelayed ?? 0),
  }
}

/**
 * Whether a queue that returned nothing several times is empty.
 *
 * @throws Error when it has messages that it does not return, unless its counts may still include deleted ones.
 */
async function isEmpty(
  page: Page,
  times: number,
  given: { readonly messages: number; readonly lastAt: number },
): Promise<boolean> {
  const { waiting, held, delayed } = await countsOf(page)
  const left = waiting + held + delayed
  if (left === 0) return true
  if (left <= given.messages && Date.now() - given.lastAt < staleCountsMs) return false
  if (held > 0) {
    const fix = 'Stop its consumers, wait until the visibility timeout has expired, and read again'
    throw new Error(`${held} of its messages are in flight at a consumer and block their groups. ${fix}`)
  }
  if (times < patience) return false
  throw new Error(`it reports ${waiting} messages and ${delayed} delayed ones, but delivers none. Read again`)
}

function arrivalOf(message: Message, queue: string): Arrival {
  const { MessageId = '', Attributes: { SequenceNumber: position = MessageId } = {} } = message
  const place = { destination: queue, position }
  try {
    return { ...place, event: decodeMessage(message) }
  } catch (error) {
    return { ...place, foreign: reasonOf(error) }
  }
}

async function remove(page: Page, messages: readonly Message[]): Promise<void> {
  const [first] = await deletePage(page, messages)
  if (first !== undefined) throw new Error(`a message that was read could not be deleted, ${first.reason}`)
}
