import type { OutboxEvent } from '../../contract/event.ts'
import { optionProblems, type OptionRule, required } from '../option-table.ts'
import type { Rejection } from '../../contract/publisher.ts'
import { cloudEventPrefix, sequenceOf, wireHeaders } from '../../contract/wire.ts'
import { syncFunctionOption, syncResult } from '../user-functions.ts'

export interface CloudEventsOptions {
  /**
   * The `source` attribute of every event. It is a URI reference that identifies this outbox, such as
   * `https://shop.example/orders` or `/orders`. The pair of source and event id must be globally unique.
   */
  readonly source: string
  /**
   * A function that returns the `type` attribute for an event. The result must not be empty, and must always be the same for
   * the same event. Default: the event's type, or its topic if it has no type.
   */
  readonly type?: (event: OutboxEvent) => string
  /**
   * A function that returns the `subject` attribute for an event, or `undefined` to leave it out. The result must always be
   * the same for the same event. Default: the event's key, unless the key is empty.
   */
  readonly subject?: (event: OutboxEvent) => string | undefined
}

/** How an adapter encodes events, with the option `cloudEvents` or without it. */
export interface Envelope {
  /**
   * The attributes of an event by their CloudEvents names, including `datacontenttype`. Undefined without the option.
   * Values that `refusalOf` refuses are included unchanged.
   */
  readonly attributesOf: (event: OutboxEvent) => Readonly<Record<string, string>> | undefined
  /** The headers next to the payload: `wireHeaders`, and with the option each attribute as `ce_`. */
  readonly headersOf: (event: OutboxEvent) => Record<string, string>
  /** Why the event cannot be a CloudEvent. */
  readonly refusalOf: (event: OutboxEvent) => Rejection | undefined
}

/** Name of the content type in binary mode, where `wireHeaders` already has it without the prefix. */
const contentTypeAttribute = 'datacontenttype'

/** The header names of the attributes, in the order in which they are written. */
export const cloudEventHeaders: readonly string[] = [
  'specversion',
  'id',
  'source',
  'type',
  'subject',
  'time',
  'sequence',
  'partitionkey',
  'traceparent',
  'tracestate',
].map((name) => cloudEventPrefix + name)

const plain: Envelope = { attributesOf: () => undefined, headersOf: wireHeaders, refusalOf: () => undefined }

/** The envelope for the option `cloudEvents`; undefined is off. Check the option before. */
export function envelopeFor(options?: CloudEventsOptions): Envelope {
  if (options === undefined) return plain
  const attributesOf = (event: OutboxEvent): Record<string, string> => attributes(event, options)
  return {
    attributesOf,
    headersOf: (event) => ({ ...wireHeaders(event), ...prefixed(attributesOf(event)) }),
    refusalOf: (event) => refusal(event, attributesOf(event)),
  }
}

/** The rule for the option `cloudEvents` in the table of an adapter. */
export function cloudEventsOption(): OptionRule {
  return {
    check(value) {
      const problems = optionProblems(value as object, parts)
      if (problems.length === 0) return undefined
      const wrong = problems.map(({ path, message }) => `${path} ${message}`).join(', ')
      return `must be { source, type?, subject? }: ${wrong}`
    },
  }
}

function attributes(event: OutboxEvent, options: CloudEventsOptions): Record<string, string> {
  const { key, headers } = event
  const subject = options.subject === undefined ? key : syncResult('cloudEvents.subject', options.subject(event))
  const all = {
    specversion: '1.0',
    id: event.eventId,
    source: options.source,
    type:
      options.type === undefined ? (event.type ?? event.topic) : syncResult('cloudEvents.type', options.type(event)),
    subject,
    time: event.createdAt.toISOString(),
    [contentTypeAttribute]: event.contentType,
    sequence: sequenceOf(event.id),
    partitionkey: key,
    // An invalid trace must not fail the event: one that no attribute can hold stays an ordinary header.
    traceparent: carried(headers.traceparent),
    tracestate: carried(headers.tracestate),
  }
  // No attribute may be empty, so missing ones are omitted.
  const present = Object.entries(all).filter(
    ([name, value]) => name === 'type' || (value !== undefined && value !== null && value !== ''),
  )
  return Object.fromEntries(present) as Record<string, string>
}

function carried(text: string | undefined): string | undefined {
  return text === undefined || forbidden.test(text) ? undefined : text
}

function prefixed(all: Readonly<Record<string, string>>): Record<string, string> {
  const entries = Object.entries(all).filter(([name]) => name !== contentTypeAttribute)
  return Object.fromEntries(entries.map(([name, value]) => [cloudEventPrefix + name, value]))
}

function refusal({ headers, contentType }: OutboxEvent, all: Readonly<Record<string, unknown>>): Rejection | undefined {
  const taken = Object.keys(headers).find((name) => name.toLowerCase().startsWith(cloudEventPrefix))
  if (taken !== undefined)
    return { reason: `The header ${taken} has the prefix of the attributes that the option cloudEvents writes` }
  // This content type tells consumers that the attributes are in the body.
  if (contentType.toLowerCase().startsWith('application/cloudevents'))
    return { reason: `The content type ${contentType} means that the payload already is a CloudEvent` }
  for (const [name, value] of Object.entries(all)) {
    if (typeof value !== 'string' || value === '')
      return { reason: `The option cloudEvents must return a non-empty string for the attribute ${name}` }
    const found = forbidden.exec(value)
    if (found === null) continue
    const code = (found[0].codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')
    return {
      reason: `The CloudEvents attribute ${name} would have the character U+${code} at position ${String(found.index)}, which no attribute may have`,
    }
  }
  return undefined
}

/** What the type String of CloudEvents 1.0 excludes: control characters, lone surrogates and noncharacters. */
const forbidden = /[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/u

// RFC 3986, appendix A. A relative reference has no colon in its first segment, or that would be a scheme.
const one = String.raw`(?:[\w.~!$&'()*+,;=:@-]|%[\da-f]{2})`
const authority = String.raw`\/\/(?:${one}|\[[\da-fv.:]+\])*(?=[/?#]|$)`
const uriReference = new RegExp(
  String.raw`^(?:[a-z][a-z\d+.-]*:|(?![^/?#]*:))(?:${authority})?(?:${one}|\/)*(?:\?(?:${one}|[/?])*)?(?:#(?:${one}|[/?])*)?$`,
  'i',
)

const parts = {
  source: required({
    check: (value) =>
      typeof value === 'string' && value !== '' && uriReference.test(value)
        ? undefined
        : 'must be a URI-reference such as https://shop.example/orders or /orders',
  }),
  type: syncFunctionOption(),
  subject: syncFunctionOption(),
}
