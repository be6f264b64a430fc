import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { inspect } from 'node:util'
import { reasonOf } from '../contract/reason-of.ts'
import type { ReceivedMessage } from '../contract/receiver.ts'
import { isUuid } from '../contract/uuid.ts'
import { damageType, unreadableTopic } from '../contract/vocabulary.ts'
import type { ReceivedEvent } from '../storage/consumer/store-events.ts'

export { unreadableTopic }

/** The limit of the table. */
const mostBytes = 64 * 1024 * 1024

/** The event of a message. Never throws: a message that cannot be read must not stop its batch. */
export function receivedEvent(message: ReceivedMessage): ReceivedEvent {
  try {
    const { eventId, topic, key, type, payload, contentType, headers, createdAt } = message.decode()
    if (!isUuid(eventId)) throw new Error(`Its event id is not a UUID: ${eventId}`)
    if (Number.isNaN(createdAt.getTime())) throw new Error('Its creation time is not a date')
    const [json, time] = [JSON.stringify(headers), createdAt.toISOString()]
    return { eventId, topic, key, type, payload, contentType, headers: json, createdAt: time }
  } catch (cause) {
    return unreadableEvent(message, cause)
  }
}

/** It has no key, so it blocks none. Its id is a hash of the message, so that a second delivery is a duplicate. */
export function unreadableEvent({ raw, isDamage }: ReceivedMessage, cause: unknown): ReceivedEvent {
  const whole = Buffer.from(asJson(raw))
  const isCut = whole.length > mostBytes
  // ASCII fits every encoding of a database.
  const reason = reasonOf(cause)
    .slice(0, 500)
    .replace(/[^ -~]/g, '?')
  return {
    eventId: createHash('sha256').update(whole).digest('hex').slice(0, 32),
    topic: unreadableTopic,
    key: null,
    type: isDamage === true ? damageType : null,
    payload: whole.subarray(0, mostBytes),
    contentType: isCut ? 'application/octet-stream' : 'application/json',
    headers: JSON.stringify({ problem: isCut ? `${reason} (only its first 64 MiB are kept)` : reason }),
    createdAt: new Date().toISOString(),
  }
}

export function damageReport(what: string, fix: string, id: string): ReceivedMessage {
  return {
    raw: { damage: id },
    isDamage: true,
    decode() {
      throw new Error(`${what} ${fix}`)
    },
  }
}

function asJson(raw: unknown): string {
  try {
    return JSON.stringify(raw ?? null, readable)
  } catch {
    // It is circular, or too long for a string.
    return JSON.stringify(inspect(raw, { depth: 8 }))
  }
}

/** Bytes as text if they are UTF-8, so that an operator can read them. A Buffer's own JSON is a list of numbers. */
function readable(this: Record<string, unknown>, name: string, value: unknown): unknown {
  const given = this[name]
  if (typeof given === 'bigint') return String(given)
  if (!(given instanceof Uint8Array)) return value
  const bytes = Buffer.from(given.buffer, given.byteOffset, Math.min(given.byteLength, mostBytes))
  return isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString('base64') }
}
