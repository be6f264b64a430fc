// Most consumers never repair from code, so these two functions load the tools at their first call.
import type { WatchedPath } from '../operate/path-places.ts'
import type { RepairOptions, RepairReport, RepairShardsOptions } from '../operate/repair/repair-options.ts'
import type { WatchedOutbox } from '../operate/watched-outbox.ts'

/**
 * Copies the events that a consumer lacks from the outbox straight into its inbox, in order. It needs no broker, and no other
 * consumer sees anything. It also copies events that may still wait at the broker, because the inbox drops their duplicates later.
 * Afterwards it requeues the held events that had failed without an earlier event of their key.
 *
 * It is safe while the consumer runs. After an interruption, call it again with the same options. It uses two connections.
 * If the consumer has several inboxes, use `repairShards`, because the events of the other inboxes look lost to this function.
 *
 * @throws OutboxError OPTIONS_INVALID, SCHEMA_MISSING, SCHEMA_BEHIND, SCHEMA_DENIED, DATABASE_UNREACHABLE, STATEMENT_TIMEOUT.
 */
export async function repairConsumer(
  outbox: WatchedOutbox,
  inbox: Required<WatchedOutbox>,
  options: RepairOptions,
): Promise<RepairReport> {
  return (await import('../operate/repair/repair.ts')).repairConsumer(outbox, inbox, options)
}

/**
 * Works like `repairConsumer` for several outboxes, and for a consumer that has an inbox in each of several databases. It copies an
 * event only if no inbox has it or may have purged it, and only into the inbox that `route` names.
 *
 * It changes nothing if a database cannot be read, or if `route` is wrong or has no answer for a missing event.
 *
 * @throws OutboxError as `repairConsumer`.
 */
export async function repairShards(path: WatchedPath, options: RepairShardsOptions): Promise<RepairReport> {
  return (await import('../operate/repair/repair.ts')).repairShards(path, options)
}
