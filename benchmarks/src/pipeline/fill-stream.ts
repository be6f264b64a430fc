import { Redis } from 'ioredis'
import type { Step } from './orders.ts'

/** Returns what a relay sends with the payload of an event: Inorder's own fields, and the event's headers. */
export function envelopeOf(id: number, { key, type }: Step): Record<'fields' | 'headers', Record<string, string>> {
  const hex = (digits: number): string => id.toString(16).padStart(digits, '0')
  return {
    fields: {
      'outbox-event-id': `01900000-0000-7000-8000-${hex(12)}`,
      'outbox-id': String(id),
      'outbox-topic': 'orders',
      'outbox-key': `key-${key}`,
      ...(type !== undefined && { 'outbox-type': type }),
      'outbox-attempt': '1',
      'outbox-requeues': '0',
      'outbox-created-at': new Date().toISOString(),
      'content-type': 'application/json',
    },
    headers: { traceparent: `00-${hex(32)}-${hex(16)}-01` },
  }
}

/**
 * Adds events to a Redis stream. Their ids follow `lastId`. They are added in one transaction, so that a running consumer finds
 * the whole backlog at once.
 */
export async function fillStream(
  port: number,
  stream: string,
  lastId: number,
  payloads: readonly Step[],
): Promise<void> {
  const redis = new Redis(port, '127.0.0.1')
  const transaction = redis.multi()
  for (const [index, payload] of payloads.entries()) {
    const { fields, headers } = envelopeOf(lastId + index + 1, payload)
    const all = { ...fields, headers: JSON.stringify(headers), payload: JSON.stringify(payload) }
    transaction.xadd(stream, '*', ...Object.entries(all).flat())
  }
  await transaction.exec().finally(() => redis.disconnect())
}
