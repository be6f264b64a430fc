import { isUtf8 } from 'node:buffer'
import { StringDecoder } from 'node:string_decoder'
import { inspect } from 'node:util'

// How an inbox keeps `raw` of an unreadable message, and how a receiver reads it again.

/** The limit of the table. */
export const mostBytes: number = 64 * 1024 * 1024

export function rawJson(raw: unknown): string {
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
  const bytes = asBuffer(given).subarray(0, mostBytes)
  return isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString('base64') }
}

/** Returns a Buffer over the same memory, without a copy. */
export function asBuffer({ buffer, byteOffset, byteLength }: ArrayBufferView): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength)
}

/** Adds up the lengths of all bytes and strings in a value, without copying them. */
export function rawSize(value: unknown, seen: Set<unknown> = new Set()): number {
  if (typeof value === 'string') return value.length
  if (ArrayBuffer.isView(value)) return value.byteLength
  if (typeof value !== 'object' || value === null || seen.has(value)) return 0
  seen.add(value)
  return Object.values(value).reduce((sum: number, member) => sum + rawSize(member, seen), 0)
}

const partBytes = 64 * 1024

/**
 * Yields the text of `rawJson` in parts, so that a large message is never on the heap as a whole. `JSON.stringify` needs 8 bytes of
 * heap for each byte of a Buffer. Inboxes store hashes of this text, so the two functions must agree.
 */
export function* rawJsonParts(value: unknown, parents: readonly unknown[] = []): Generator<string> {
  if (typeof value !== 'object' || value === null || rawSize(value) <= partBytes) yield rawJson(value)
  else if (value instanceof Uint8Array) yield* bytesInParts(asBuffer(value).subarray(0, mostBytes))
  else if ('toJSON' in value || parents.includes(value)) yield rawJson(value)
  else {
    const isList = Array.isArray(value)
    const above = [...parents, value]
    let comma = ''
    yield isList ? '[' : '{'
    for (const [name, member] of isList ? value.entries() : Object.entries(value)) {
      if (!isList && (member === undefined || typeof member === 'function')) continue
      yield comma + (isList ? '' : `${JSON.stringify(name)}:`)
      yield* rawJsonParts(member, above)
      comma = ','
    }
    yield isList ? ']' : '}'
  }
}

function* bytesInParts(bytes: Buffer): Generator<string> {
  const isText = isUtf8(bytes)
  const decoder = new StringDecoder(isText ? 'utf8' : 'base64')
  yield isText ? '"' : '{"base64":"'
  for (let at = 0; at < bytes.length; at += partBytes)
    yield JSON.stringify(decoder.write(bytes.subarray(at, at + partBytes))).slice(1, -1)
  yield decoder.end() + (isText ? '"' : '"}')
}

/** Bytes in `raw` of a message, also after an inbox has stored them as JSON. Numbers, lists and tables become their JSON. */
export function rawBytes(value: unknown): Uint8Array | null {
  if (value === null || value === undefined) return null
  if (ArrayBuffer.isView(value)) return value as Uint8Array
  const { base64 } = value as { base64?: unknown }
  if (typeof base64 === 'string') return Buffer.from(base64, 'base64')
  return Buffer.from(typeof value === 'string' ? value : rawJson(value))
}

/** The same as text that PostgreSQL can store: in hex, unless it is UTF-8 without NUL. */
export function rawText(value: unknown): string {
  const bytes = Buffer.from(rawBytes(value) ?? [])
  return bytes.toString(isUtf8(bytes) && !bytes.includes(0) ? 'utf8' : 'hex')
}

/** Names and values as text. Of a repeated name the last value counts. */
export function rawHeaders(pairs: readonly (readonly unknown[])[]): Record<string, string> {
  return Object.fromEntries(pairs.map(([name, value]) => [rawText(name), rawText(value)]))
}
