import { cloudEventPrefix } from '../../../contract/wire.ts'
import { type DecodedMessage, type ForeignMessage, headerIn } from './decoder.ts'
import { membersOf, unquoted } from './json-members.ts'
import { syntaxErrorAt } from './json-syntax.ts'

/** Those of the bindings for Kafka, HTTP and AMQP. Producers use each on other brokers too. */
const prefix = /^(ce[_-]|cloudEvents[_:])/i
const jsonType = /^[^/;]+\/([^/;]+\+)?json\s*(;|$)/i

interface Content {
  readonly attributes: ReadonlyMap<string, string>
  readonly payload: Uint8Array | string | null
  readonly contentType: string
}

/** Reads a CloudEvent in the binary mode, or structured as JSON. Its attributes become headers with the prefix `ce_`. */
export function decodeCloudEvent(message: ForeignMessage): DecodedMessage {
  const { attributes, ...content } = binary(message) ?? structured(message)
  const [, source, id, type] = ['specversion', 'source', 'id', 'type'].map((name) => {
    const value = attributes.get(name) ?? ''
    if (value === '') throw new Error(`Not a single CloudEvent: it has no ${name} in its headers or in a JSON body`)
    return value
  })
  // Tracing reads the headers without a prefix. If the message has those too, they name a later step of the same delivery.
  const traced = 'traceparent' in message.headers ? [] : ['traceparent', 'tracestate']
  const headers = [
    ...Object.entries(message.headers).filter(([name]) => !prefix.test(name)),
    ...[...attributes].map(([name, value]) => [cloudEventPrefix + name, value] as const),
    ...[...attributes].filter(([name]) => traced.includes(name)),
  ]
  return {
    ...content,
    // An id is unique only within its source, which is a URI and so has no space.
    id: [source, id].join(' '),
    key: attributes.get('partitionkey') ?? message.key ?? attributes.get('subject') ?? null,
    type,
    headers: Object.fromEntries(headers),
  }
}

function binary(message: ForeignMessage): Content | undefined {
  const contentType = headerIn(message, 'content-type')
  const attributes = new Map(
    Object.entries(message.headers)
      .filter(([name]) => prefix.test(name))
      .map(([name, value]) => [name.replace(prefix, '').toLowerCase(), value]),
  )
  // A structured event may repeat its attributes as headers.
  if (!attributes.has('specversion') || /^application\/cloudevents/i.test(contentType ?? '')) return undefined
  return {
    attributes,
    payload: message.body,
    contentType: attributes.get('datacontenttype') ?? contentType ?? 'application/json',
  }
}

function structured({ text }: ForeignMessage): Content {
  const members = [...membersOf(text)].filter(([, json]) => json !== 'null')
  const brokenAt = members.length === 0 && text.trimStart().startsWith('{') ? syntaxErrorAt(text) : undefined
  if (brokenAt !== undefined) throw new Error(`Not a CloudEvent: its body is not valid JSON at position ${brokenAt}`)
  const { data, data_base64: base64, ...others } = Object.fromEntries(members)
  const attributes = new Map(Object.entries(others).map(([name, json]) => [name, unquoted(json)]))
  const contentType =
    attributes.get('datacontenttype') ?? (base64 === undefined ? 'application/json' : 'application/octet-stream')
  if (base64 !== undefined) return { attributes, contentType, payload: fromBase64(unquoted(base64)) }
  if (data === undefined) return { attributes, contentType, payload: null }
  return { attributes, contentType, payload: jsonType.test(contentType) ? data : unquoted(data) }
}

/** A Buffer leaves out what it does not understand, and everything after the padding. */
function fromBase64(text: string): Uint8Array {
  if (/[^\w\s+/=-]|=\s*[^\s=]/.test(text)) throw new Error('Not a CloudEvent: its data_base64 is not base64')
  return Buffer.from(text, 'base64')
}
