import { createHash } from 'node:crypto'
import { mostBytes, rawJsonParts, rawSize } from '../../kit/adapter/raw-message.ts'
import { reasonOf } from '../../kit/reason-of.ts'
import type { ReceivedMessage } from '../../contract/receiver.ts'
import { isUuid } from '../../kit/uuid.ts'
import { damageType, inOrderHeader, knownIdHeader, unreadableTopic } from '../../postgres/schema/vocabulary.ts'
import type { ReceivedEvent } from './store-events.sql.ts'
import type { ReadForeign } from './decode/foreign-event.ts'
import { heapProblem, mostPublishedBytes, payloadProblem } from './message-size.ts'

export { unreadableTopic }

/** How a consumer with the option `decode` reads the messages of other producers. */
export interface ForeignReading {
  readonly read: ReadForeign
  /** Whether the message comes from a source that `alwaysDecode` lists. */
  readonly isAlwaysDecoded: (message: ReceivedMessage) => boolean
}

type ReadEvent = ReturnType<ReadForeign> & Pick<ReceivedEvent, 'heldAs'>

/** The event of a message. Never throws: a message that cannot be read must not stop its batch. */
export function receivedEvent(message: ReceivedMessage, foreign: ForeignReading | undefined): ReceivedEvent {
  try {
    const event = readEvent(message, foreign)
    refuse(eventProblem(event))
    const { eventId, topic, key, type, payload, contentType, headers, createdAt, heldAs } = event
    const [json, time] = [JSON.stringify(headers), createdAt.toISOString()]
    return { eventId, topic, key, type, payload, contentType, headers: json, createdAt: time, heldAs }
  } catch (cause) {
    return unreadableEvent(message, cause)
  }
}

function readEvent(message: ReceivedMessage, foreign: ForeignReading | undefined): ReadEvent {
  const { raw } = message
  const bytes = rawSize(raw)
  const tooLarge = heapProblem('The message', bytes)
  // The payload of a relay's message is never turned into text, so it may be larger than what `decode` gets.
  if (bytes > mostPublishedBytes) refuse(tooLarge, heapAdvice)
  if (foreign === undefined || message.isDamage === true) return message.decode()
  try {
    if (!foreign.isAlwaysDecoded(message)) return message.decode()
  } catch {
    // No relay wrote the message, so `decode` reads it.
  }
  refuse(tooLarge, heapAdvice)
  return { ...foreign.read(message), heldAs: idOf(raw) }
}

const heapAdvice = 'Restart the consumer with a larger heap, or discard the message'

/** A reason to hold a message. `advice` replaces the usual advice to correct `decode`. */
class MessageRefusal extends Error {
  advice: string | undefined
}

function refuse(problem: string | undefined, advice?: string): void {
  if (problem !== undefined) throw Object.assign(new MessageRefusal(problem), { advice })
}

/** Finds what the database would garble, or would refuse without naming the field. */
function eventProblem(event: ReadEvent): string | undefined {
  const { eventId, topic, key, type, payload, contentType, headers, createdAt } = event
  if (!isUuid(eventId)) return `Its event id is not a UUID: ${eventId}`.slice(0, mostReasonCharacters)
  if (Number.isNaN(createdAt.getTime())) return 'Its creation time is not a date'
  const fields = { topic, key, type, 'content type': contentType }
  return (
    payloadProblem(payload?.byteLength ?? 0) ??
    heapProblem('The text of its key and headers', rawSize([fields, headers])) ??
    textProblem('Its', fields) ??
    textProblem('Its header', headers)
  )
}

function textProblem(subject: string, fields: unknown): string | undefined {
  for (const [name, value] of Object.entries(fields ?? {})) {
    const character = unstorableIn(name) ?? unstorableIn(value)
    if (character !== undefined)
      return `${subject} ${name.slice(0, 100)} contains ${character}, which PostgreSQL cannot store`
  }
  return undefined
}

function unstorableIn(text: unknown): string | undefined {
  if (typeof text !== 'string') return undefined
  if (text.includes('\0')) return 'a NUL character (Unicode 0x00)'
  return text.isWellFormed() ? undefined : 'half of a Unicode surrogate pair'
}

function idOf(raw: unknown): string {
  const hash = createHash('sha256')
  for (const part of rawJsonParts(raw)) hash.update(part)
  return hash.digest('hex').slice(0, 32)
}

const mostReasonCharacters = 500
const beginningBytes = 64 * 1024
const cutAdvice =
  'The inbox keeps at most 64 MiB, so it has only the first 64 KiB of this message. Ask the producer to send a smaller message, and then discard this one'

/** Returns the message as JSON, or only its beginning if the table cannot take all of it. */
function keptPart(raw: unknown): { readonly payload: Buffer; readonly isCut: boolean } {
  const parts: Buffer[] = []
  let bytes = 0
  for (const part of rawJsonParts(raw)) {
    parts.push(Buffer.from(part))
    bytes += Buffer.byteLength(part)
    if (bytes > mostBytes) return { payload: Buffer.concat(parts, beginningBytes), isCut: true }
  }
  return { payload: Buffer.concat(parts), isCut: false }
}

/** The row has no key, so it blocks none. Its id is a hash of the message, so that a second delivery is a duplicate. */
function heldEvent({ raw, isDamage }: ReceivedMessage, reason: string, headers: object): ReceivedEvent {
  const { payload, isCut } = keptPart(raw)
  // ASCII fits every encoding of a database.
  const problem = reason.slice(0, mostReasonCharacters).replace(/[^ -~]/g, '?')
  return {
    eventId: idOf(raw),
    topic: unreadableTopic,
    key: null,
    type: isDamage === true ? damageType : null,
    payload,
    contentType: isCut ? 'application/octet-stream' : 'application/json',
    headers: JSON.stringify({ problem, ...headers, ...(isCut && { advice: cutAdvice }) }),
    createdAt: new Date().toISOString(),
  }
}

/** Returns the row that holds a message which could not be read or stored. */
export function unreadableEvent(message: ReceivedMessage, cause: unknown): ReceivedEvent {
  const advice = cause instanceof MessageRefusal ? cause.advice : undefined
  return heldEvent(message, reasonOf(cause), message.isDamage === true ? {} : { [inOrderHeader]: 'true', advice })
}

export const copiedHeadersAdvice =
  "If another producer copies Inorder's headers, set the option decode, and list that producer's topic, stream or queue in alwaysDecode"

/** Returns the row that holds a message which has the headers of a known event, but not its payload. */
export function knownIdEvent(message: ReceivedMessage, eventId: string, source: string | undefined): ReceivedEvent {
  const reason = `It came from ${source ?? 'the broker'} with the headers of the known event ${eventId}, but with another payload`
  const advice = `${copiedHeadersAdvice}. If this message is the real event and a copy came first, correct the copy's effect, and enqueue the event again with a new id. Then discard this message, as you can if it only repeats the event`
  return heldEvent(message, reason, { [knownIdHeader]: eventId, advice })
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
