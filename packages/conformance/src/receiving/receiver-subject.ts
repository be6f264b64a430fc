import type { Publisher, Receiver } from '@inorder/core'

/** The receiver of an adapter under test, and the publisher that sends to it. */
export interface ReceiverSubject {
  /** A new publisher, not connected. */
  createPublisher(): Publisher
  /** A new receiver for the events of this topic. The suite calls its `check` before it publishes. */
  createReceiver(topic: string): Receiver
  /** Creates the topic, for brokers where it must exist before the first `check` or publish call. */
  createTopic?(topic: string): Promise<void>
  /** Sends a message with this body and without the headers of an event to the receivers of this topic. May be async. */
  sendForeign?(topic: string, text: string): unknown
  /** Breaks the open connections of all receivers, as a network fault does. New connections must work. May be async. */
  cutConnections?(): unknown
  /** True if the broker delivers a message again after a fixed time without an acknowledgement, as SQS does. Default false. */
  readonly expires?: boolean
  /** How long the slowest `store` waits, in milliseconds. Default 1,000. Set it above the timeouts of your receiver. */
  readonly holdMs?: number
  /** How long a case waits for something that must happen, in milliseconds. Default 5,000. */
  readonly patienceMs?: number
  /** How long a case watches for something that must not happen, in milliseconds. Default 100. */
  readonly quietMs?: number
}
