import { Redis } from 'ioredis'
import type { Step } from './orders.ts'

/**
 * Adds events to a Redis stream, with the fields that a relay writes. Their ids follow `lastId`. They are added in one
 * transaction, so that a running consumer finds the whole backlog at once.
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
    const id = lastId + index + 1
    const hex = (digits: number): string => id.toString(16).padStart(digits, '0')
    const fields = {
      'outbox-event-id': `01900000-0000-7000-8000-${hex(12)}`,
      'outbox-id': id,
      'outbox-topic': 'orders',
      'outbox-key': `key-${payload.key}`,
      'outbox-attempt': 1,
      'outbox-requeues': 0,
      'outbox-created-at': new Date().toISOString(),
      'content-type': 'application/json',
      headers: JSON.stringify({ traceparent: `00-${hex(32)}-${hex(16)}-01` }),
      payload: JSON.stringify(payload),
    }
    transaction.xadd(stream, '*', ...Object.entries(fields).flat())
  }
  await transaction.exec().finally(() => redis.disconnect())
}
