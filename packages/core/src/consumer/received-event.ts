import { createHash } from 'node:crypto'
import { mostBytes, rawJson } from '../contract/raw-message.ts'
import { reasonOf } from '../contract/reason-of.ts'
import type { ReceivedMessage } from '../contract/receiver.ts'
import { isUuid } from '../contract/uuid.ts'
import { damageType, inOrderHeader, unreadableTopic } from '../contract/vocabulary.ts'
import type { ReceivedEvent } from '../storage/consumer/store-events.ts'
import type { ReadForeign } from './decode/foreign-event.ts'

export { unreadableTopic }

/** The event of a message. Never throws: a message that cannot be read must not stop its batch. */
export function receivedEvent(message: ReceivedMessage, readForeign: ReadForeign | undefined): ReceivedEvent {
  function decode(): ReturnType<ReadForeign> & Pick<ReceivedEvent, 'heldAs'> {
    try {
      return message.decode()
    } catch (error) {
      if (readForeign === undefined || message.isDamage === true) throw error
      return { ...readForeign(message), heldAs: idOf(rawJson(message.raw)) }
    }
  }
  try {
    const { eventId, topic, key, type, payload, contentType, headers, createdAt, heldAs } = decode()
    if (!isUuid(eventId)) throw new Error(`Its event id is not a UUID: ${eventId}`)
    if (Number.isNaN(createdAt.getTime())) throw new Error('Its creation time is not a date')
    const [json, time] = [JSON.stringify(headers), createdAt.toISOString()]
    return { eventId, topic, key, type, payload, contentType, headers: json, createdAt: time, heldAs }
  } catch (cause) {
    return unreadableEvent(message, cause)
  }
}

const idOf = (json: string | Buffer): string => createHash('sha256').update(json).digest('hex').slice(0, 32)

/** It has no key, so it blocks none. Its id is a hash of the message, so that a second delivery is a duplicate. */
export function unreadableEvent({ raw, isDamage }: ReceivedMessage, cause: unknown): ReceivedEvent {
  const whole = Buffer.from(rawJson(raw))
  const isCut = whole.length > mostBytes
  // ASCII fits every encoding of a database.
  const reason = reasonOf(cause)
    .slice(0, 500)
    .replace(/[^ -~]/g, '?')
  return {
    eventId: idOf(whole),
    topic: unreadableTopic,
    key: null,
    type: isDamage === true ? damageType : null,
    payload: whole.subarray(0, mostBytes),
    contentType: isCut ? 'application/octet-stream' : 'application/json',
    headers: JSON.stringify({
      problem: isCut ? `${reason} (only its first 64 MiB are kept)` : reason,
      ...(isDamage !== true && { [inOrderHeader]: 'true' }),
    }),
    createdAt: new Date().toISOString(),
  }
}

/** Why a message is unreadable. Undefined for an event, and for a report of damage. */
export function problemOf({ topic, type, headers }: ReceivedEvent): string | undefined {
  return topic === unreadableTopic && type === null ? (JSON.parse(headers) as { problem: string }).problem : undefined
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
