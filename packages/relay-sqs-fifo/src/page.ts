import { randomUUID } from 'node:crypto'
import {
  ChangeMessageVisibilityBatchCommand,
  DeleteMessageBatchCommand,
  type Message,
  ReceiveMessageCommand,
  type SQSClient,
} from '@aws-sdk/client-sqs'

/** Where a page of up to ten messages is, and what ends a request for it. */
export interface Page {
  readonly client: SQSClient
  readonly url: string
  readonly signal: AbortSignal
}

/** A message that SQS did not delete. */
export interface Undeleted {
  readonly message: Message
  readonly code: string
  readonly reason: string
}

/** How long the counts of a queue may still include deleted messages, in ms. AWS documents at least a minute. */
export const staleCountsMs = 90_000

export const mostOfAReceive = 10
/** Time for the answer after the wait of a long poll. */
const answerMs = 5000

/** Waits up to `waitS` for messages, which SQS then hides for `visibilityS`, together with the rest of their groups. */
export async function receivePage(
  { client, url, signal }: Page,
  {
    visibilityS,
    waitS,
    most = mostOfAReceive,
  }: { readonly visibilityS: number; readonly waitS: number; readonly most?: number },
): Promise<Message[]> {
  const command = new ReceiveMessageCommand({
    QueueUrl: url,
    // With it the SDK gets the same messages again when it repeats a request whose answer was lost.
    ReceiveRequestAttemptId: randomUUID(),
    MaxNumberOfMessages: most,
    MessageAttributeNames: ['All'],
    MessageSystemAttributeNames: ['All'],
    VisibilityTimeout: visibilityS,
    WaitTimeSeconds: waitS,
  })
  // The client's own timeout may be shorter than the wait.
  const requestTimeout = waitS * 1000 + answerMs
  return (await client.send(command, { abortSignal: signal, requestTimeout })).Messages ?? []
}

export async function deletePage({ client, url, signal }: Page, messages: readonly Message[]): Promise<Undeleted[]> {
  const command = new DeleteMessageBatchCommand({ QueueUrl: url, Entries: entriesOf(messages) })
  const { Failed = [] } = await client.send(command, { abortSignal: signal })
  return Failed.map(({ Id, Code: code = '', Message: text = '' }) => ({
    message: messages[Number(Id)] ?? {},
    code,
    reason: `${code}: ${text}`,
  }))
}

/** Returns messages immediately. They also return when the visibility timeout ends, so a failure loses nothing. */
export function putBack(page: Page, messages: readonly Message[]): Promise<void> {
  return hideFor(page, messages, 0)
}

/** Hides messages for `seconds` from now on. It ignores a failure, which causes only a delay or a duplicate. */
export async function hideFor(
  { client, url, signal }: Page,
  messages: readonly Message[],
  seconds: number,
): Promise<void> {
  const Entries = entriesOf(messages).map((entry) => ({ ...entry, VisibilityTimeout: seconds }))
  const command = new ChangeMessageVisibilityBatchCommand({ QueueUrl: url, Entries })
  await client.send(command, { abortSignal: signal }).catch(() => undefined)
}

function entriesOf(messages: readonly Message[]): { Id: string; ReceiptHandle: string | undefined }[] {
  return messages.map(({ ReceiptHandle }, index) => ({ Id: String(index), ReceiptHandle }))
}
