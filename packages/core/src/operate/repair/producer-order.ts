import type { SentRow } from '../verify/deliveries.sql.ts'
import { hasSentOrder } from '../verify/key-order.ts'
import { compareIds } from '../../postgres/schema/lane.ts'

/** A delayed event does not block its key, so its place is the time at which it became due, and not its row id. */
export const isDelayed = (sent: SentRow): boolean => !sent.isRequeued && sent.readyAt > sent.createdAt

export const dueAtOf = (sent: SentRow): number => (isDelayed(sent) ? sent.readyAt : sent.createdAt)

/**
 * Tells whether the outbox shows that `one` comes before `other`, which has the same key. If the relay published the higher id
 * first, their transactions overlapped, and neither of them comes first.
 */
export function precedesInOutbox(one: SentRow, other: SentRow): boolean {
  if ((isDelayed(one) || isDelayed(other)) && dueAtOf(one) !== dueAtOf(other)) return dueAtOf(one) < dueAtOf(other)
  const hasPublishOrder = hasSentOrder(one, other) && !one.isRequeued && !other.isRequeued
  return compareIds(one.id, other.id) < 0 && !(hasPublishOrder && one.at > other.at)
}
