import { createHash } from 'node:crypto'
import { type OutboxEvent, readWireHeaders, type Rejection, type WireEvent } from '@inorder/core'
import { type Envelope, wireNames } from '@inorder/core/internal/kit'
import { wireHeaders } from '@inorder/core/adapter'
import { cloudEventBody, parsed, payloadOfCloudEvent } from './cloud-event.ts'
import { type Content, unwrapped } from './notification.ts'

/** How identity and headers are sent: as attributes of the message, or in a body that is a JSON object. */
export type Format = 'attributes' | 'structured'

/** What to do with a payload that is not text for SQS: refuse the event, or send it as base64. */
export type Binary = 'refuse' | 'base64'

/** The form of messages. */
export interface MessageForm {
  readonly format: Format
  readonly binary: Binary
  /** With the option `cloudEvents` the body is the CloudEvent, whatever `format` and `binary` are. */
  readonly envelope: Envelope
  readonly oneGroup: boolean
  /** Where filters read the attributes, a trace must not take the attribute of another header. */
  readonly hasFilters?: boolean
}

/** A message without the parts that depend on its queue. */
export interface Entry {
  readonly body: string
  readonly attributes: Readonly<Record<string, string>>
  readonly group: string
  readonly dedupeId: string
  /** The size that SQS counts: body, and names, types and values of attributes. */
  readonly bytes: number
}

/** A decoded message, with the field names of the event. */
export interface SqsMessage extends WireEvent {
  /** The bytes as enqueued; null is a tombstone. */
  readonly payload: Buffer | null
}

/** Attribute with the encoding of the payload, if the body is not the payload itself. */
const encodingName = 'outbox-encoding'
/** Attribute with the remaining headers, as JSON. */
const moreName = 'outbox-headers'
const attributeType = 'String'
const mostAttributes = 10
/** SQS refuses an empty body, so this one replaces it. */
const emptyBody = '-'

/**
 * The message of an event.
 *
 * @returns what SQS would refuse, with its position, instead of a message.
 */
export function entryOf(event: OutboxEvent, form: MessageForm): Entry | Rejection {
  const content = contentOf(event, form)
  if ('reason' in content) return content
  const { body, attributes } = content
  let bytes = Buffer.byteLength(body)
  for (const [name, value] of Object.entries(attributes))
    bytes += Buffer.byteLength(name) + attributeType.length + Buffer.byteLength(value)
  const group = form.oneGroup ? 'outbox' : groupOf(event)
  return { body, attributes, group, dedupeId: dedupeIdOf(event), bytes }
}

function contentOf(event: OutboxEvent, { format, binary, envelope, hasFilters }: MessageForm): Content | Rejection {
  const headers = wireHeaders(hasFilters === true ? withTraceLast(event) : event)
  const attributes = envelope.attributesOf(event)
  if (attributes !== undefined) {
    const takes = (text: string): boolean => refusedCharacter(text) === undefined
    return (
      envelope.refusalOf(event) ?? {
        body: cloudEventBody(attributes, event.payload, takes),
        attributes: attributesOf(headers, 'cloudevents'),
      }
    )
  }
  const content = bodyOf(event, binary)
  if ('reason' in content) return content
  if (format === 'structured') return structured(headers, event, content.encoding)
  return { body: content.body, attributes: attributesOf(headers, content.encoding) }
}

const traceHeaders: ReadonlySet<string> = new Set(['traceparent', 'tracestate', 'baggage'])

function withTraceLast(event: OutboxEvent): OutboxEvent {
  const rank = ([name]: [string, string]): number => (traceHeaders.has(name) ? 1 : 0)
  return { ...event, headers: Object.fromEntries(Object.entries(event.headers).sort((a, b) => rank(a) - rank(b))) }
}

/** The event's own headers that went into the shared attribute, where no filter sees them. A trace does not count. */
export function packedHeaders({ headers }: OutboxEvent, { attributes }: Entry): string[] {
  if (!(moreName in attributes)) return []
  return Object.keys(headers).filter((name) => !Object.hasOwn(attributes, name) && !traceHeaders.has(name))
}

/**
 * The message group of an event: its topic and key if SQS accepts them, separated by a slash that the topic does not
 * have, and otherwise a hash of both. Hashes begin with a tilde, which no other group does, so two keys never share a
 * group. An event without a key has its own group.
 */
export function groupOf({ topic, key, eventId }: OutboxEvent): string {
  if (key === null) return `~-${eventId}`
  const plain = `${topic}/${key}`
  const fits = plain.length <= 128 && groupCharacters.test(plain) && !topic.includes('/') && !topic.startsWith('~')
  return fits
    ? plain
    : `~${createHash('sha256')
        .update(JSON.stringify([topic, key]))
        .digest('hex')}`
}

const groupCharacters = /^[\x21-\x7e]+$/

/**
 * What SQS drops repetitions by, for five minutes: the event id, and how often it was requeued, because an
 * operator who does that wants it delivered again.
 */
function dedupeIdOf({ eventId, requeues }: OutboxEvent): string {
  return requeues === 0 ? eventId : `${eventId}.r${requeues}`
}

type Encoding = 'base64' | 'empty' | 'tombstone' | 'cloudevents'

function bodyOf(event: OutboxEvent, binary: Binary): { body: string; encoding?: Encoding } | Rejection {
  const { payload } = event
  if (payload === null || payload.byteLength === 0) {
    const encoding = payload === null ? 'tombstone' : 'empty'
    if (binary === 'base64') return { body: emptyBody, encoding }
    return { reason: `The payload is ${payload === null ? 'null' : 'empty'}; SQS accepts no empty body. ${wayOut}` }
  }
  const bytes = Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength)
  const text = bytes.toString()
  const problem = Buffer.from(text).equals(bytes)
    ? refusedCharacter(text)
    : `bytes that are not UTF-8 (from byte ${firstDifference(text, bytes)} on)`
  if (problem === undefined) return { body: text }
  if (binary === 'base64') return { body: bytes.toString('base64'), encoding: 'base64' }
  return { reason: `The payload has ${problem}, which SQS cannot carry. ${wayOut}` }
}

const wayOut = "Set binary: 'base64' to send such events encoded"

/** The first character that SQS refuses, as text. */
function refusedCharacter(text: string): string | undefined {
  // eslint-disable-next-line no-control-regex -- exactly the characters that the API reference leaves out
  const found = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/.exec(text)
  if (found === null) return undefined
  const code = found[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')
  return `the character U+${code} at position ${found.index}`
}

function firstDifference(text: string, bytes: Buffer): number {
  const other = Buffer.from(text)
  return bytes.findIndex((byte, index) => byte !== other[index])
}

/**
 * At most ten attributes: identity first, then headers, each under its own name. Remaining headers, and those that are
 * empty or whose name or value SQS refuses, share one more attribute as JSON, which escapes them.
 */
function attributesOf(
  headers: Readonly<Record<string, string>>,
  encoding: Encoding | undefined,
): Record<string, string> {
  const attributes: Record<string, string> = encoding === undefined ? {} : { [encodingName]: encoding }
  const more: Record<string, string> = {}
  const isIdentity = ([name]: [string, string]): boolean => name.startsWith('outbox-')
  const entries = Object.entries(headers)
  const ordered = [...entries.filter(isIdentity), ...entries.filter((entry) => !isIdentity(entry))]
  const isPlain = (value: string): boolean => value !== '' && refusedCharacter(value) === undefined
  const fits = ordered.filter(([name, value]) => isPlain(value) && attributeName.test(name))
  const packs = fits.length < ordered.length || fits.length + Object.keys(attributes).length > mostAttributes
  const room = mostAttributes - Object.keys(attributes).length - (packs ? 1 : 0)
  const own = new Set(fits.slice(0, room).map(([name]) => name))
  for (const [name, value] of ordered) (own.has(name) ? attributes : more)[name] = value
  return packs ? { ...attributes, [moreName]: jsonOf(more) } : attributes
}

/** Names that begin with AWS. or Amazon. are reserved, and a dot may neither begin nor end one nor follow another. */
const attributeName = /^(?!(?:aws|amazon)\.)(?!\.)(?!.*\.\.)[\w.-]{1,256}(?<!\.)$/i

interface Structured {
  readonly headers: Readonly<Record<string, string>>
  readonly payload: string | null
  readonly encoding?: Encoding
}

function structured(
  headers: Readonly<Record<string, string>>,
  { payload }: OutboxEvent,
  encoding: Encoding | undefined,
): Content {
  const text = payload === null ? null : Buffer.from(payload).toString(encoding === 'base64' ? 'base64' : 'utf8')
  const whole: Structured = { headers, payload: text, ...(encoding === undefined ? {} : { encoding }) }
  return { body: jsonOf(whole), attributes: {} }
}

/** JSON with escapes for the two characters that it allows and SQS refuses. */
function jsonOf(value: object): string {
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16)}`
  return JSON.stringify(value).replace(/[\ufffe\uffff]/g, escaped)
}

/**
 * Decodes a message, as `ReceiveMessage` returns it with `MessageAttributeNames: ['All']`, or as AWS Lambda passes it in
 * `Records` of an SQS event. The message may have come through SNS.
 *
 * @throws Error when it was not written by this publisher.
 */
export function decodeMessage(message: {
  readonly Body?: string | undefined
  readonly MessageAttributes?: Readonly<Record<string, { readonly StringValue?: string | undefined }>> | undefined
  readonly body?: string | undefined
  readonly messageAttributes?: Readonly<Record<string, { readonly stringValue?: string | undefined }>> | undefined
}): SqsMessage {
  const given = Object.entries<Partial<Record<'StringValue' | 'stringValue', string | undefined>>>(
    message.MessageAttributes ?? message.messageAttributes ?? {},
  )
  const { body, attributes } = unwrapped({
    body: message.Body ?? message.body ?? '',
    attributes: Object.fromEntries(given.map(([name, value]) => [name, value.StringValue ?? value.stringValue ?? ''])),
  })
  const { [moreName]: more, [encodingName]: encoding, ...own } = attributes
  const headers = {
    ...own,
    ...(more === undefined ? {} : (parsed(more, `the attribute ${moreName}`) as Record<string, string>)),
  }
  // A middleware may add attributes to either format, so only ours tell them apart.
  if (wireNames.eventId in headers)
    return { ...readWireHeaders(headers), payload: decoded(body, encoding as Encoding | undefined) }
  const whole = structureOf(body)
  const payload = whole.payload === null ? null : decoded(whole.payload, whole.encoding)
  return { ...readWireHeaders(whole.headers), payload }
}

function structureOf(body: string): Structured {
  let whole: unknown
  try {
    whole = JSON.parse(body)
  } catch {
    // Reported below.
  }
  const { headers, payload } = (whole ?? {}) as Partial<Record<keyof Structured, unknown>>
  const fits = typeof headers === 'object' && headers !== null && (typeof payload === 'string' || payload === null)
  if (fits) return whole as Structured
  throw new Error(
    `Not an event of an outbox: no attribute ${wireNames.eventId}, and a body without headers and payload`,
  )
}

function decoded(text: string, encoding: Encoding | undefined): Buffer | null {
  if (encoding === 'tombstone') return null
  if (encoding === 'cloudevents') return payloadOfCloudEvent(text)
  if (encoding === 'empty') return Buffer.alloc(0)
  return Buffer.from(text, encoding === 'base64' ? 'base64' : 'utf8')
}
