import type { DestinationReader, Publisher, Receiver } from '@inorder/core'
import type { OwnServer, TcpProxy } from '@inorder/harness'
import type { BrokerAddress, PublisherSettings } from './address.ts'

/** A private broker for a test, a campaign, an example or a benchmark. A destination is a stream, a topic or a queue. */
export interface Broker extends StartedBroker, AsyncDisposable {
  readonly title: string
  /** Kills the broker for a while. An emulator of SQS would forget its messages, so it is only frozen. */
  readonly outage: ServerFault
  publisher(settings?: PublisherSettings): Promise<Publisher>
  receiver(destinations: readonly string[]): Promise<Receiver>
  reader(destinations: readonly string[]): Promise<DestinationReader>
}

/** The members that each kind of broker implements in its own way. */
export interface StartedBroker {
  /** The broker's process, or the first node of a cluster. */
  readonly server: OwnServer
  /** Where clients connect. Another process can pass it to `publisherFor` and `receiverFor`. */
  readonly address: BrokerAddress
  /** The same address as environment variables, with the names that the examples use. */
  readonly variables: Readonly<Record<string, string>>
  readonly proxy: TcpProxy | undefined
  /** The ways in which this broker can fail without losing an acknowledged message. */
  readonly faults: Readonly<Record<string, ServerFault>>
  create(destinations: readonly string[]): Promise<unknown>
  remove(destination: string): Promise<unknown>
  /** Sends messages with the broker's own client, as another team would. The broker drops no duplicates. */
  send(destination: string, messages: readonly PlainMessage[]): Promise<unknown>
}

export interface BrokerOptions {
  /** The destinations to create at the start. */
  readonly destinations?: readonly string[]
  /**
   * Whether a test can cut clients off. They then connect through a proxy, and on Redis and RabbitMQ as a user who can be locked
   * out. A Kafka cluster, `rabbitmq-quorum` and `rabbitmq-classic` have no proxy. Default: false.
   */
  readonly proxied?: boolean
  /** Whether destinations and messages must survive a kill. Set it to false to save the waits for the disk. Default: true. */
  readonly durable?: boolean
  /** More settings for the configuration file of RabbitMQ. */
  readonly rabbitMqSettings?: Record<string, string>
  /** More attributes for each queue of SQS. */
  readonly sqsAttributes?: Record<string, string>
}

export interface PlainMessage {
  readonly key?: string
  readonly body: string
  readonly headers?: Readonly<Record<string, string>>
}

/** Breaks a server, waits for `meanwhile`, and repairs the server. */
export type ServerFault = (meanwhile: () => Promise<unknown>) => Promise<void>

/** Any server can be killed and restarted, or frozen. */
export function serverFaults(server: OwnServer): Readonly<Record<'killed' | 'paused', ServerFault>> {
  return {
    async killed(meanwhile) {
      await server.kill()
      await meanwhile()
      await server.restart()
    },
    async paused(meanwhile) {
      server.pause()
      await meanwhile()
      server.resume()
    },
  }
}
