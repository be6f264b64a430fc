/** Payload of a benchmark event: the `n`-th of its key, counted from 1. */
export interface Work {
  readonly key: string
  readonly n: number
  readonly pad: string
}

/** Padding that makes the JSON of an event about 300 bytes long. */
const pad = 'x'.repeat(260)

export function workOf(key: string, n: number): Work {
  return { key, n, pad }
}

/** SQL for the payload of row `n` of a series as JSON text, where `key` and `place` are SQL too. */
export function workSql(key: string, place: string): string {
  return `json_build_object('key', ${key}, 'n', ${place}, 'pad', '${pad}')::text`
}

/** A preloaded backlog. Its keys take turns: event `n` of the series belongs to key `n % keys`. */
export interface Backlog {
  readonly events: number
  readonly keys: number
}

/** SQL for the key of row `n` of a backlog, and for its place in that key. */
export function backlogSql({ keys }: Backlog): { readonly key: string; readonly place: string } {
  return { key: `'key-' || (n - 1) % ${keys}`, place: `(n - 1) / ${keys} + 1` }
}

/** The number of events of each key. */
export function writtenOf({ events, keys }: Backlog): Map<string, number> {
  const written = new Map<string, number>()
  for (let n = 0; n < keys; n++) written.set(`key-${n}`, Math.floor((events - 1 - n) / keys) + 1)
  return written
}
