import { setTimeout as delay } from 'node:timers/promises'
import type { BrokerMessage, ReceivedMessage, ReceiverContext } from '@inorder/core'
import { orAbort, rawBytes, rawHeaders, rawText } from '@inorder/core/adapter'
import type { Link } from './link.ts'
import { baseOf, decodeEntry } from './record.ts'
import { type Answer, type Request, take } from './take.ts'

/** One stream between two calls of the script. */
interface Followed extends Request {
  /** When to ask for it again, by `performance.now()`. */
  readonly dueAt: number
  /** Of an idle stream: an entry after this id makes it due. */
  readonly end: string | undefined
}

/**
 * How long a replica leaves a batch to the replica that took it. Only the number of duplicates depends on it, and the
 * delay after a crash.
 */
const takenMs = 500
/** A waiting read does not notice a deleted group. */
const idleMs = 1000
/** Other producers can put any number into an id, such as microseconds. */
const latestTimeMs = Date.UTC(9999, 0)

/** Stores and acknowledges the entries of streams that can share a command, until that fails or the signal aborts. */
export async function follow(link: Link, streams: readonly string[], context: ReceiverContext): Promise<never> {
  const { name, store, signal } = context
  const all = new Map<string, Followed>(
    streams.map((stream) => [stream, { stream, stored: [], mark: '', dueAt: 0, end: undefined }]),
  )
  for (;;) {
    const due = await dueOf(link, [...all.values()], signal)
    if (due.length === 0) continue
    const answers = await take(link, name, due)
    const messages: ReceivedMessage[] = []
    for (const [index, answer] of answers.entries()) {
      const before = due[index] as Followed
      messages.push(...messagesOf(before.stream, name, answer))
      all.set(before.stream, after(before, answer, performance.now()))
    }
    if (messages.length > 0) await orAbort(store(messages), signal)
  }
}

/** Waits for streams that are due or have new entries. The longest wait comes first, so a busy stream starves none. */
async function dueOf(link: Link, all: readonly Followed[], signal: AbortSignal): Promise<Followed[]> {
  const waitMs = Math.max(0, Math.ceil(Math.min(...all.map(({ dueAt }) => dueAt)) - performance.now()))
  const idle = all.flatMap(({ stream, end }) => (end === undefined ? [] : [{ stream, end }]))
  let grown = new Set<string>()
  if (idle.length > 0) {
    // XREAD, because XREADGROUP would move the group past a gap.
    const from = [...idle.map(({ stream }) => stream), ...idle.map(({ end }) => end)]
    const block = waitMs > 0 ? ['BLOCK', waitMs] : []
    const reply = (await link.call('XREAD', ['COUNT', 1, ...block, 'STREAMS', ...from], waitMs)) as unknown[] | null
    // Pairs of name and entries in RESP2, and one flat list of them in RESP3.
    grown = new Set(reply?.flat().flatMap((part) => (Buffer.isBuffer(part) ? [String(part)] : [])))
  } else if (waitMs > 0) await delay(waitMs, undefined, { signal })
  const now = performance.now()
  return all.filter(({ stream, dueAt }) => dueAt <= now || grown.has(stream)).sort((a, b) => a.dueAt - b.dueAt)
}

function after(before: Followed, { state, id, mark, entries }: Answer, now: number): Followed {
  if (state === 'later') return { ...before, stored: [], mark, dueAt: Math.min(before.dueAt, now - 1), end: undefined }
  const waitMs = { entries: 0, gap: 0, taken: takenMs, idle: idleMs }[state]
  const stored = entries.map((entry) => entry.id)
  return { stream: before.stream, stored, mark, dueAt: now + waitMs, end: state === 'idle' ? id : undefined }
}

function messagesOf(stream: string, group: string, { state, id, entries, lost }: Answer): ReceivedMessage[] {
  if (state === 'gap') {
    const which = `${lost === 0 ? 'Entries' : `${lost} or more entries`} after ${id} of the stream ${stream}`
    return [loss({ stream, removedAfter: id }, `${which} were removed before the group ${group} read them`)]
  }
  return entries.map(({ id: entryId, fields }) =>
    fields === null
      ? loss(
          { stream, removed: entryId },
          `The entry ${entryId} of the stream ${stream} was removed while it was pending`,
        )
      : { raw: { stream, id: entryId, fields }, ...timeOf(entryId), decode: () => decodeEntry(fields) },
  )
}

const bodyFields = ['payload', 'data', 'body', 'value']

/** An entry has only fields. Without a usual one for the body, that is all of them as JSON. */
export function messageOf(raw: object): BrokerMessage | undefined {
  if (!('stream' in raw)) return undefined
  const { stream, id, fields } = raw as { stream: string; id: string; fields: readonly unknown[] }
  const pairs = fields.flatMap((name, index) => (index % 2 === 0 ? [[rawText(name), fields[index + 1]]] : []))
  const body = bodyFields.map((field) => pairs.find(([name]) => name === field)).find(Boolean)
  const headers = rawHeaders(pairs.filter((pair) => pair !== body))
  return {
    topic: baseOf(stream),
    key: headers['key'] ?? null,
    headers,
    body: rawBytes(body?.[1] ?? JSON.stringify(headers)),
    position: stream === baseOf(stream) ? id : `${stream} ${id}`,
  }
}

/** An id that Redis chooses begins with its clock, in ms. */
function timeOf(id: string): Pick<ReceivedMessage, 'storedAt'> {
  const timeMs = Number.parseInt(id, 10)
  return timeMs < latestTimeMs ? { storedAt: new Date(timeMs) } : {}
}

function loss(raw: object, what: string): ReceivedMessage {
  return {
    raw,
    isDamage: true,
    decode() {
      throw new Error(`${what}. Replay that time from the outbox, and let trim keep more`)
    },
  }
}
