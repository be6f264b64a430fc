import type {
  MessageAttributeValue,
  SendMessageBatchCommand,
  SendMessageBatchCommandOutput,
  SendMessageBatchRequestEntry,
} from '@aws-sdk/client-sqs'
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

/** Records each attempt by the SDK to send a command. */
export function noteAttempts(command: SendMessageBatchCommand, attempts: Attempts): void {
  command.middlewareStack.add(
    (next) => async (request) => {
      attempts.entries = request.input.Entries ?? []
      try {
        return await next(request)
      } catch (error) {
        attempts.errors.push(error)
        throw error
      }
    },
    // Inside the retries, outside the parser of answers.
    { step: 'finalizeRequest', priority: 'low', name: 'noteAttempts' },
  )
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

/** The outcome of the batch entry at `index`. */
export function sentOf({ Successful, Failed }: SendMessageBatchCommandOutput, index: number, queue: string): Sent {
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
