import type { OutboxEvent } from '@inorder/core'
import { syncResult } from '@inorder/core/adapter'

/** One event as the broker received it, with its destination, time and publisher. */
export interface Delivery extends OutboxEvent {
  /** Position among all events of this broker, from 1. */
  readonly seq: number
  readonly destination: string
  /** When it arrived, in milliseconds of `performance.now()`. */
  readonly at: number
  /** Name of the publisher that sent it. */
  readonly publisher: string
}

/** Which events a fault affects: those with every given value, or those for which the function returns true. */
export type Match =
  | ((event: OutboxEvent) => boolean)
  | { readonly key?: string | null; readonly topic?: string; readonly eventId?: string }

export function matches(match: Match | undefined, event: OutboxEvent): boolean {
  if (match === undefined) return true
  if (typeof match === 'function') return syncResult('match', match(event))
  return (
    (match.key === undefined || match.key === event.key) &&
    (match.topic === undefined || match.topic === event.topic) &&
    (match.eventId === undefined || match.eventId === event.eventId)
  )
}
