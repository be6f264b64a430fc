import type { Publisher, Receiver } from '@inorder/core'

export const consumerNames = ['billing', 'notifications'] as const
export type ConsumerName = (typeof consumerNames)[number]

/** What differs from broker to broker. */
export interface Broker {
  /** Creates the destinations of the events, with settings fit for production. Changes nothing that exists. */
  setUp(): Promise<void>
  publisher(): Publisher
  receiver(name: ConsumerName): Receiver
}

/** The topic of all events about orders. */
export const topic = 'orders'
