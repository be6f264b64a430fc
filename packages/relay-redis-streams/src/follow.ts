import { setTimeout as delay } from 'node:timers/promises'
import type { ReceiverContext } from '@inorder/core'
import { orAbort } from '@inorder/core/adapter'
import { nextIdleRound } from './idle-rounds.ts'
import type { Link } from './link.ts'
import { messagesOf } from './received-message.ts'
import { type StreamLayout, StreamPositions } from './stream-positions.ts'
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

/** Stores and acknowledges the entries of streams that can share a command, until that fails or the signal aborts. */
export async function follow(
  link: Link,
  streams: readonly string[],
  context: ReceiverContext,
  layout: StreamLayout,
): Promise<never> {
  const { name, store, signal } = context
  const positions =
    context.positions && new StreamPositions({ link, streams, context, layout, inbox: context.positions })
  await positions?.begin()
  const all = new Map<string, Followed>(
    streams.map((stream) => [stream, { stream, stored: [], mark: '', dueAt: 0, end: undefined }]),
  )
  for (;;) {
    const due = await dueOf(link, [...all.values()], signal)
    if (due.length === 0) continue
    const answers = await take(link, name, due)
    const taken = answers.map((answer, index) => {
      const before = due[index] as Followed
      all.set(before.stream, after(before, answer, performance.now()))
      return { ...answer, stream: before.stream }
    })
    const messages = taken.flatMap((answer) => messagesOf(answer.stream, name, answer))
    if (messages.length > 0) await orAbort(positions?.store(messages, taken) ?? store(messages), signal)
    await positions?.watch(all.values())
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
  const dueAt = { entries: now, gap: now, taken: now + takenMs, idle: nextIdleRound(now) }[state]
  const stored = entries.map((entry) => entry.id)
  return { stream: before.stream, stored, mark, dueAt, end: state === 'idle' ? id : undefined }
}
