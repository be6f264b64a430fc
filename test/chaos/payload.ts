import { createHash } from 'node:crypto'
import type { Random } from '@inorder/harness'

/** A poll returns payloads up to this size. A relay loads larger ones with a separate statement. */
const inlineBytes = 4096

/** Bytes that no other event has. */
export function payloadOf(eventId: string, random: Random): Buffer {
  const outputLength = random.chance(0.03) ? inlineBytes + 1 + random.below(inlineBytes) : 16 + random.below(200)
  return bytesOf(eventId, outputLength)
}

/** Whether `payloadOf` has made these bytes for this event. */
export function isPayloadOf(eventId: string, payload: Uint8Array | null): boolean {
  return payload !== null && payload.length > 0 && bytesOf(eventId, payload.length).equals(payload)
}

function bytesOf(eventId: string, outputLength: number): Buffer {
  return createHash('shake128', { outputLength }).update(eventId).digest()
}

/** The size and a hash of all bytes, which keeps the evidence small. */
export function fingerprintOf(payload: Uint8Array | null): string {
  if (payload === null) return 'null'
  return `${payload.length}:${createHash('sha256').update(payload).digest().toString('hex', 0, 12)}`
}
