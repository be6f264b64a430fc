import type { SendMessageBatchRequestEntry } from '@aws-sdk/client-sqs'
import type { Finding } from '@inorder/core'
import type { Attempts, BatchAnswer } from './batch.ts'

export type Attributes = Readonly<Record<string, string | undefined>>

/** What differs between publishing to SQS and to SNS. A destination is a queue or a topic. */
export interface Service {
  readonly title: 'SQS' | 'SNS'
  /** The function that users call. */
  readonly owner: string
  /** Also the name of the option. */
  readonly noun: 'queue' | 'topic'
  /** Of a batch, and by default of a message. */
  readonly mostBytes: number
  /** Whether a subscription can drop a message because of its attributes. */
  readonly hasFilters: boolean
  /** How long the result of `lookUp` counts. */
  readonly knownForMs: number
  readonly rightsOfCheck: string
  readonly findingsOf: (destination: string, attributes: Attributes, maxEventBytes: number) => Finding[]
}

/** The requests of one client. */
export interface ServiceClient {
  /** The URL or ARN that the other requests take. Rejects if nothing may be sent there. */
  lookUp(destination: string, signal: AbortSignal): Promise<string>
  send(
    target: string,
    entries: SendMessageBatchRequestEntry[],
    attempts: Attempts,
    signal: AbortSignal,
  ): Promise<BatchAnswer>
  attributes(target: string, signal: AbortSignal): Promise<Attributes>
  /** A request that needs no permission apart from those on the destination. */
  hello(destination: string | undefined, signal: AbortSignal): Promise<unknown>
  address(): Promise<string>
  end(): void
}
