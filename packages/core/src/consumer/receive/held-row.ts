import { createHash } from 'node:crypto'
import type { OutboxEvent } from '../../contract/event.ts'
import { mostBytes, rawJsonParts } from '../../kit/adapter/raw-message.ts'
import { messageText } from '../../kit/error-text.ts'
import { damageType, inOrderHeader, kindOfRow, unreadableTopic } from '../../postgres/schema/rows.sql.ts'
import type { ReceivedEvent } from './store-and-drop-duplicates.sql.ts'

/** Something that is not an event, with the row in which the inbox holds it for an operator. No handler gets such a row. */
export interface HeldMessage {
  readonly kind: 'unreadable' | 'damage'
  readonly raw: unknown
  readonly row: ReceivedEvent
  /** Why the message could not be read, or what the damage is. */
  readonly problem: string
  /** The message must never be read again. */
  readonly isFinal?: true
}

export const mostReasonCharacters = 500
const beginningBytes = 64 * 1024
const usualAdvice = 'Its payload has the message. Set or correct the option decode, or discard the message'
const cutAdvice =
  'The inbox keeps at most 64 MiB, so it has only the first 64 KiB of this message. Ask the producer to send a smaller message, and then discard this one'

/** Holds a message that could not be read or stored. `advice` replaces the usual advice to correct the option `decode`. */
export function asUnreadable(raw: unknown, cause: unknown, advice?: string): HeldMessage {
  return heldMessage('unreadable', raw, messageText(cause), { [inOrderHeader]: 'true', advice })
}

/** Holds a receiver's report that events were lost or reordered at the broker. */
export function asDamage(raw: unknown, report: unknown): HeldMessage {
  return heldMessage('damage', raw, messageText(report), {})
}

/** The row has the message as its payload. It has no key, so it blocks no event. */
export function heldMessage(kind: HeldMessage['kind'], raw: unknown, reason: string, headers: object): HeldMessage {
  const { payload, isCut } = keptPart(raw)
  // ASCII fits every encoding of a database.
  const problem = reason.slice(0, mostReasonCharacters).replace(/[^ -~]/g, '?')
  const row = {
    eventId: heldIdOf(raw),
    topic: unreadableTopic,
    key: null,
    type: kind === 'damage' ? damageType : null,
    payload,
    contentType: isCut ? 'application/octet-stream' : 'application/json',
    headers: JSON.stringify({ problem, ...headers, ...(isCut && { advice: cutAdvice }) }),
    createdAt: new Date().toISOString(),
  }
  return { kind, raw, row, problem }
}

/** The event id of a held row is a hash of its message, so that a second delivery is a duplicate. */
export function heldIdOf(raw: unknown): string {
  const hash = createHash('sha256')
  for (const part of rawJsonParts(raw)) hash.update(part)
  return hash.digest('hex').slice(0, 32)
}

/** Returns the error with which such a row becomes a dead letter when the relay reads it, or undefined for a real event. */
export function reasonToHold(row: Pick<OutboxEvent, 'topic' | 'type' | 'headers'>): string | undefined {
  const kind = kindOfRow(row)
  if (kind === 'event') return undefined
  const { problem = 'the reason was erased', advice = usualAdvice } = row.headers
  return kind === 'damage' ? problem : `A message could not be read: ${problem}. ${advice}`
}

/** Returns the message as JSON, or only its beginning if the table cannot take all of it. */
function keptPart(raw: unknown): { readonly payload: Buffer; readonly isCut: boolean } {
  const parts: Buffer[] = []
  let [bytes, text] = [0, '']
  for (const part of rawJsonParts(raw)) {
    bytes += Buffer.byteLength(part)
    text += part
    if (bytes > mostBytes)
      return {
        payload: Buffer.concat([...parts, Buffer.from(text.slice(0, beginningBytes))], beginningBytes),
        isCut: true,
      }
    // A Buffer for each short part would need more heap than the message.
    if (text.length < beginningBytes) continue
    parts.push(Buffer.from(text))
    text = ''
  }
  return { payload: Buffer.concat([...parts, Buffer.from(text)]), isCut: false }
}
