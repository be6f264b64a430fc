/**
 * Why an event is in its state, as a closed list. In an inbox, published means handled, and a relay is a replica.
 *
 * - `published`: the broker has acknowledged it.
 * - `skipped`: the consumer ignored its type, or it was erased first. Its key continued.
 * - `ready`: it is pending, nothing in the database blocks it, and a live relay serves its key.
 * - `retrying`: it failed, and its key waits for its next attempt.
 * - `blocked`: an earlier event of its key is retrying or held.
 * - `held`: out of attempts or permanently rejected, and it blocks its key.
 * - `failed`: out of attempts or permanently rejected, and its key continued without it.
 * - `scheduled`: its time has not come.
 * - `paused`: an operator paused its topic or its key.
 * - `unavailable`: the broker or its destination is unavailable, or its key waits for a handler or a backfill. That counts no attempt.
 * - `no-relay`: no live relay serves its topic.
 * - `between-owners`: the relay that served its key has stopped, and the next one has not taken over.
 * - `discarded`: an operator deleted it.
 * - `unknown`: the event does not exist. It was never committed, or was purged after its retention.
 */
export type WhyState =
  | 'published'
  | 'skipped'
  | 'ready'
  | 'retrying'
  | 'blocked'
  | 'held'
  | 'failed'
  | 'scheduled'
  | 'paused'
  | 'unavailable'
  | 'no-relay'
  | 'between-owners'
  | 'discarded'
  | 'unknown'

export interface WhyAnswer {
  readonly state: WhyState
  readonly sentence: string
  readonly action: string
}
