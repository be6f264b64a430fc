import type { MessageAttributeValue, BatchResultErrorEntry, SendMessageBatchRequestEntry } from '@aws-sdk/client-sqs'
import type { Failure, Receipt } from '@inorder/core'
import { entryFailure } from './failure.ts'
import type { Entry } from './record.ts'

/** A message that waits for its turn. */
export interface Pending {
  readonly entry: Entry
  readonly signal: AbortSignal
}

/** What happened to it. */
export type Sent = { readonly receipt: Receipt } | { readonly failure: Failure }

/** What the SDK did with a command. */
export interface Attempts {
  /** The entries of the last attempt, after the client's middleware. Undefined before the first attempt. */
  entries?: readonly SendMessageBatchRequestEntry[]
  readonly errors: unknown[]
}

/** The place of a middleware inside the retries, and outside the parser of answers. */
export const eachAttempt = { step: 'finalizeRequest', priority: 'low', name: 'noteAttempts' } as const

/** Records one attempt by the SDK to send a command. */
export async function noteAttempt<T>(
  attempts: Attempts,
  entries: Attempts['entries'],
  send: () => Promise<T>,
): Promise<T> {
  attempts.entries = entries ?? []
  try {
    return await send()
  } catch (error) {
    attempts.errors.push(error)
    throw error
  }
}

/** The first field of a message that a middleware has changed. Tracing adds attributes, which is harmless. */
export function changedField(batch: readonly Pending[], { entries = [] }: Attempts): string | undefined {
  for (const { Id, MessageAttributes, ...sent } of entries) {
    const entry = batch[Number(Id)]?.entry
    if (entry === undefined) return 'Id'
    if (sent.MessageBody !== entry.body) return 'MessageBody'
    if (sent.MessageGroupId !== entry.group) return 'MessageGroupId'
    if (sent.MessageDeduplicationId !== entry.dedupeId) return 'MessageDeduplicationId'
    if (Object.entries(entry.attributes).some(([name, value]) => MessageAttributes?.[name]?.StringValue !== value))
      return 'MessageAttributes'
  }
  return undefined
}

/** SQS and SNS answer in the same form. */
export interface BatchAnswer {
  readonly Successful?:
    | readonly { readonly Id?: string | undefined; readonly SequenceNumber?: string | undefined }[]
    | undefined
  readonly Failed?: readonly BatchResultErrorEntry[] | undefined
}

/** The outcome of the batch entry at `index`. */
export function sentOf({ Successful, Failed }: BatchAnswer, index: number, queue: string): Sent {
  const id = String(index)
  const refused = Failed?.find(({ Id }) => Id === id)
  if (refused !== undefined) return { failure: entryFailure(refused, queue) }
  const stored = Successful?.find(({ Id }) => Id === id)
  if (stored === undefined) {
    const cause = new Error('The answer of SQS does not mention the message')
    return { failure: { kind: 'unknown', destination: queue, cause } }
  }
  const { SequenceNumber: position } = stored
  return { receipt: { destination: queue, ...(position === undefined ? {} : { position }) } }
}

/** One entry of a batch, identified by its index. */
export function requestOf({ entry }: Pending, index: number): SendMessageBatchRequestEntry {
  const attributes = Object.entries(entry.attributes).map(([name, value]): [string, MessageAttributeValue] => [
    name,
    { DataType: 'String', StringValue: value },
  ])
  return {
    Id: String(index),
    MessageBody: entry.body,
    MessageGroupId: entry.group,
    MessageDeduplicationId: entry.dedupeId,
    ...(attributes.length === 0 ? {} : { MessageAttributes: Object.fromEntries(attributes) }),
  }
}
