import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { OutboxEvent, Publisher, RunResult } from '@inorder/core'
import { within as valueWithin } from '@inorder/core/adapter'
import { exampleEvent } from './example-event.ts'
import type { ConformanceSubject, Delivered, Restore } from './subject.ts'

const defaultPatienceMs = 5000
export const defaultQuietMs = 100

/** The parts of one case: a connected publisher, and a topic that no other case uses. */
export interface CaseFixture {
  readonly subject: ConformanceSubject
  readonly publisher: Publisher
  readonly topic: string
  readonly patienceMs: number
  /** Another topic that no other case uses, created if necessary. */
  readonly anotherTopic: () => Promise<string>
  /** An event of this topic. `part` overrides any field; the default key is `key-1`. */
  readonly event: (part?: Partial<OutboxEvent>) => OutboxEvent
  /** `length` events of one key, in order. */
  readonly run: (length: number, part?: Partial<OutboxEvent>) => OutboxEvent[]
  /** Publishes with a signal that aborts after `patienceMs`. */
  readonly publish: (run: readonly OutboxEvent[], signal?: AbortSignal) => Promise<RunResult>
  /** Publishes and fails the case unless everything is acknowledged by one call. */
  readonly publishAll: (run: readonly OutboxEvent[]) => Promise<void>
  /** Publishes repeatedly until everything is acknowledged, each time the remaining events. */
  readonly publishUntilAcknowledged: (run: readonly OutboxEvent[]) => Promise<void>
  /** All events at the destinations of these events, one destination at a time. */
  readonly read: (events: readonly OutboxEvent[]) => Promise<Delivered[]>
  /** The same after a delay for late writes. No signal can show that nothing happened. */
  readonly readLater: (events: readonly OutboxEvent[]) => Promise<Delivered[]>
  /** Breaks the broker with a hook during `work`, and restores it afterwards, however `work` ends. */
  readonly during: <T>(
    hook: 'stall' | 'loseAcknowledgements' | 'withholdTopic',
    work: (restore: Restore) => Promise<T>,
    topic?: string,
  ) => Promise<T>
  readonly close: () => Promise<void>
}

/** Connects a publisher with its own topic, runs the case, and cleans up. */
export async function withFixture<T>(
  subject: ConformanceSubject,
  play: (fixture: CaseFixture) => Promise<T>,
): Promise<T> {
  const publisher = subject.createPublisher()
  const patienceMs = subject.patienceMs ?? defaultPatienceMs
  const topic = `conformance-${randomUUID()}`
  const state = { closed: false }
  let issued = 0

  const fixture: CaseFixture = {
    subject,
    publisher,
    topic,
    patienceMs,
    async anotherTopic() {
      const another = `${topic}-${String(++issued)}`
      await subject.createTopic?.(another)
      return another
    },
    event(part) {
      issued++
      return exampleEvent({ id: String(issued), topic, payload: Buffer.from(`{"n":${String(issued)}}`), ...part })
    },
    run: (length, part) => Array.from({ length }, () => fixture.event(part)),
    publish: (run, signal) => publisher.publish(run, signal ?? AbortSignal.timeout(patienceMs)),
    async publishAll(run) {
      const result = await fixture.publish(run)
      equal(result.acknowledged, run.length, `Acknowledged events of a run on a healthy broker (${why(result)})`)
    },
    async publishUntilAcknowledged(run) {
      const deadline = performance.now() + patienceMs
      let rest = run
      for (;;) {
        const result = await fixture.publish(rest)
        rest = rest.slice(result.acknowledged)
        if (rest.length === 0) return
        if (performance.now() > deadline) assert.fail(`Expected the broker to be usable again, last saw ${why(result)}`)
        await delay(10)
      }
    },
    async read(events) {
      const destinations = new Set(events.map((event) => publisher.destination(event)))
      const delivered = await Promise.all([...destinations].map((destination) => subject.read(destination)))
      return delivered.flat()
    },
    async readLater(events) {
      await delay(subject.quietMs ?? defaultQuietMs)
      return fixture.read(events)
    },
    async during(hook, work, withheld = topic) {
      const undo = await subject[hook]?.(withheld)
      let restored = false
      const restore = async (): Promise<void> => {
        if (restored) return
        restored = true
        await undo?.()
      }
      try {
        return await work(restore)
      } finally {
        await restore()
      }
    },
    async close() {
      state.closed = true
      await within(publisher.close(), patienceMs, 'close to resolve')
    },
  }

  await subject.createTopic?.(topic)
  try {
    await publisher.connect(AbortSignal.timeout(patienceMs))
    return await play(fixture)
  } finally {
    if (!state.closed) await publisher.close()
  }
}

/** Resolves with the promise, or fails the case when it has not settled in time. */
export async function within<T>(promise: Promise<T>, ms: number, what: string): Promise<T> {
  const answer = await valueWithin(promise, ms)
  return answer === undefined ? assert.fail(`Expected ${what} within ${String(ms)} ms, saw nothing`) : answer.value
}

/** Fails with both values in the message. For two lists it shows the part after their common beginning. */
export function equal(seen: unknown, expected: unknown, what: string): void {
  if (isDeepStrictEqual(seen, expected)) return
  if (!Array.isArray(seen) || !Array.isArray(expected)) {
    assert.fail(`${what}: expected ${show(expected)}, saw ${show(seen)}`)
  }
  const differs = expected.findIndex((value, index) => !isDeepStrictEqual(value, seen[index]))
  const from = differs === -1 ? expected.length : differs
  const lengths = `${String(expected.length)} and saw ${String(seen.length)}`
  const parts = `expected ${show(expected.slice(from, from + 5))}, saw ${show(seen.slice(from, from + 5))}`
  assert.fail(`${what}: expected ${lengths}; from position ${String(from)} on ${parts}`)
}

/** Fails unless the condition holds. */
export function expect(condition: boolean, expected: string, seen: unknown): asserts condition {
  if (!condition) assert.fail(`Expected ${expected}, saw ${show(seen)}`)
}

export function idsOf(events: readonly { readonly eventId: string }[]): string[] {
  return events.map(({ eventId }) => eventId)
}

export function hex(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString('hex')
}

/** The outcome as text, for messages. */
export function why(result: RunResult): string {
  const { failure } = result
  return failure === undefined
    ? `${String(result.acknowledged)} acknowledged`
    : `${failure.kind}: ${String(failure.cause)}`
}

function show(value: unknown): string {
  const text = JSON.stringify(value, (_, inner: unknown) => (inner === undefined ? '(undefined)' : inner))
  return text.length > 400 ? `${text.slice(0, 400)}… (${String(text.length)} characters)` : text
}
