import type { RelayOptions } from '@inorder/core'

const secondMs = 1000
const dayMs = 24 * 60 * 60 * secondMs

/**
 * The agreed limits of this system. The table in the README lists the same; change both together, a test compares them.
 */
export const contract = {
  /** The interval of an idle relay's polls. A commit wakes it sooner. */
  pollMs: 200,
  /** Rows of one poll, and events of one order in one call. */
  batch: 100,
  publishTimeoutMs: 5 * secondMs,
  /** The wait after the first counted failure, which doubles with each further one. */
  firstBackoffMs: secondMs,
  longestBackoffMs: 60 * secondMs,
  /** Counted failures until a row is failed and an operator is paged. */
  attempts: 10,
  /** How long, at most, the orders of a relay process that was killed wait for another one. These miss the p99. */
  takeoverMs: 10 * secondMs,
  /** How long published rows stay for audit and replay, and how long a consumer remembers event ids. */
  retentionMs: 7 * dayMs,
  /** From the begin of the order's transaction to the acknowledgement, for 99 of 100 events. */
  p99Ms: 2 * secondMs,
  /** The age of the oldest pending row that raises an alert. */
  alertMs: 60 * secondMs,
} as const

/** The contract as options of a relay. Everything else is a default of the library. */
export const relayOptions = {
  pollMaxMs: contract.pollMs,
  pollLimit: contract.batch,
  batchSize: contract.batch,
  publishTimeoutMs: contract.publishTimeoutMs,
  backoffMinMs: contract.firstBackoffMs,
  backoffMaxMs: contract.longestBackoffMs,
  maxAttempts: contract.attempts,
  // This system has agreed that an order continues after a failed row. By default, its later events would wait for that row.
  onExhausted: 'skip',
  leaseMs: contract.takeoverMs,
  retainPublishedMs: contract.retentionMs,
} satisfies Partial<RelayOptions>

/** A handler that fails is retried like a publish, and a consumer remembers events as long as the outbox keeps them. */
export const consumerOptions = {
  backoffMinMs: contract.firstBackoffMs,
  backoffMaxMs: contract.longestBackoffMs,
  maxAttempts: contract.attempts,
  leaseMs: contract.takeoverMs,
  retainPublishedMs: contract.retentionMs,
}
