import type { DeliveredEvent } from './destination-reader.ts'

/**
 * The broker side of a consumer. It needs no lease and no fence: a late batch adds only duplicates, which the inbox drops.
 * The suite in `@inorder/conformance` checks the three rules of `receive`.
 */
export interface Receiver {
  /** Name in logs and in errors. Default `receiver`. */
  readonly name?: string
  /**
   * Connects, creates what `receive` needs at the broker, checks its settings, and disconnects. It receives nothing. The
   * consumer calls it before each `receive`.
   *
   * @throws OutboxError QUEUE_UNSAFE, with the setting to change, if events could be lost or reordered. The consumer then
   * refuses to start. It retries after any other error.
   */
  check?(context: Omit<ReceiverContext, 'store'>): Promise<void>
  /**
   * One connection. It rejects when the connection fails or falls silent, and the consumer calls it again. When `signal`
   * aborts it ends soon, with its sockets closed. Replicas call it at the same time with the same `name`.
   *
   * 1. No gap: every earlier event of a message's key is already stored, or earlier in the same batch.
   * 2. It acknowledges a message only after `store` has resolved.
   * 3. `store` can take any time. It returns nothing to the broker during that wait.
   */
  receive(context: ReceiverContext): Promise<void>
}

export interface ReceiverContext {
  /** The name of the consumer, which all its replicas share: its group at the broker. */
  readonly name: string
  /** Resolves when the messages are committed to the inbox. Rejects only after `signal` has aborted. */
  readonly store: (messages: readonly ReceivedMessage[]) => Promise<void>
  readonly signal: AbortSignal
  /** Reports what an operator should know while the receiver continues. The consumer signals the same text once. */
  readonly notice?: (what: string, fix: string) => void
}

export interface ReceivedMessage {
  /**
   * The message and where it is, as JSON values and bytes. The inbox keeps it if `decode` throws. Its hash is then the
   * event id, so it must be the same for each delivery.
   */
  readonly raw: unknown
  /**
   * When the broker got the message. Set it if the broker keeps acknowledged messages, so that a lost group reads them again.
   * The inbox then holds a message that it may have handled and forgotten.
   */
  readonly storedAt?: Date
  /** @throws Error with the reason, if the message is not an event of an outbox. */
  decode(): DeliveredEvent
}
