import type { EventRow } from '../../src/relay/read/event-row.sql.ts'

/** A pending event as a relay reads it. */
export function eventRow(id: string, changes: Partial<EventRow> = {}): EventRow {
  return {
    id,
    eventId: `event ${id}`,
    topic: 'orders',
    key: 'k',
    type: null,
    contentType: 'application/json',
    headers: '{}',
    attempts: 0,
    requeues: 0,
    createdAtMs: 0,
    readyAtMs: 0,
    size: 1,
    payload: new Uint8Array(1),
    isErased: false,
    readAt: 0,
    ...changes,
  }
}
