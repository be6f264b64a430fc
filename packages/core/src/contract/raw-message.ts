import { isUtf8 } from 'node:buffer'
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
  const bytes = Buffer.from(given.buffer, given.byteOffset, Math.min(given.byteLength, mostBytes))
  return isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString('base64') }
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
