/**
 * Makes a value that every library passes on unchanged: an array becomes the text of a PostgreSQL array, because
 * libraries disagree about arrays, and most about arrays of bytes. Other values stay.
 */
export function asParameter(value: unknown): unknown {
  return Array.isArray(value) ? `{${value.map(element).join(',')}}` : value
}

/** Ids of either kind need no quotes, and a thousand of them go into each statement of a busy relay. */
const bare = /^[0-9a-f-]+$/

function element(value: unknown): string {
  if (value === null || value === undefined) return 'NULL'
  if (value instanceof Uint8Array) return `"\\\\x${hex(value)}"`
  if (typeof value === 'string') return bare.test(value) ? value : `"${value.replace(/["\\]/g, '\\$&')}"`
  return `${value as number | bigint | boolean}`
}

function hex({ buffer, byteOffset, byteLength }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, byteLength).toString('hex')
}
