import type { BrokerAddress } from '@inorder/harness-brokers'
import type { Step } from '../pipeline/orders.ts'
import type { Load, Setup, Variant } from './plan.ts'

export const roles = ['producer', 'consumer'] as const
export type Role = (typeof roles)[number]

/** What the process of a producer or consumer is told when it starts. */
export interface Orders {
  readonly role: Role
  readonly setup: Setup
  readonly variant: Variant
  readonly checkout: string
  readonly url: string
  readonly broker: Extract<BrokerAddress, { kind: 'redis' | 'kafka' }>
  /** The name of its stream or topic. */
  readonly stream: string
}

/** Commits one business row together with its event. */
export type Commit = (payload: Step) => Promise<unknown>

export type Question = { readonly kind: 'reset' | 'read' } | { readonly kind: 'write'; readonly load: Load }

/** A process answers every question with what it has used since the last `reset`. */
export interface Usage {
  readonly cpuMs: number
  /** Round trips to PostgreSQL. */
  readonly roundTrips: number
  /** The most connections that were taken from the pool at one time. */
  readonly connections: number
  /** The median time of an empty query, measured when the process started. */
  readonly roundTripMs: number
}
