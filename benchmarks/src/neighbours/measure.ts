import { setTimeout as pause } from 'node:timers/promises'
import { monotonicTime } from '@inorder/harness'
import { openProcess } from '../ask-process.ts'
import { atRate } from '../at-rate.ts'
import type { BenchmarkContext } from '../benchmark.ts'
import { workOf } from '../peers/work.ts'
import { openOutbox, type OutboxUnderTest } from '../server.ts'
import type { Neighbour } from './cases.ts'
import type { RelayOrder, RelayReport } from './relay-process.ts'

export interface Measured {
  readonly name: string
  /** From the start of the relay to its last truncated poll. Infinity if they continued beyond the deadline. */
  readonly readingSeconds: number
  /** From commit to publish in ms, before and in the steady state. Infinity for an event that never arrived. */
  readonly starting: readonly number[]
  readonly steady: readonly number[]
  /** Truncated polls in the steady state. */
  readonly truncated: number
  /** After a garbage collection at the end. */
  readonly last: RelayReport
}

export const healthyPerSecond = 200
/** A relay has read past its backlog when no poll was truncated for this long. It also warms up the process. */
const calmSeconds = 3
/** How long the last events have to arrive. */
const graceSeconds = 5
const second = 1e6
const program = new URL('relay-process.ts', import.meta.url)

/** Starts a relay on a preloaded outbox, under load from its first moment. */
export async function measure(
  url: string,
  neighbour: Neighbour,
  { seconds, deadlineSeconds, say }: BenchmarkContext,
): Promise<Measured> {
  const { name } = neighbour
  await using writer = await openOutbox(url)
  await using relay = await openProcess<RelayOrder, RelayReport>(program, name, ['--expose-gc'])
  const committed = new Map<string, number>()
  const arrived = new Map<string, number>()

  async function ask(order: RelayOrder): Promise<RelayReport> {
    const report = await relay.ask(order)
    for (const [eventId, at] of report.arrivals) if (!arrived.has(eventId)) arrived.set(eventId, at)
    return report
  }

  async function watch(mostSeconds: number, isDone?: (report: RelayReport) => boolean): Promise<RelayReport> {
    const deadline = monotonicTime() + mostSeconds * second
    for (;;) {
      await pause(250)
      const report = await ask({ kind: 'report' })
      if (isDone?.(report) === true || monotonicTime() >= deadline) return report
    }
  }

  await using _neighbourLoad = loadNeighbour(writer, neighbour)
  await using healthyLoad = atRate(healthyPerSecond, async (n) => {
    const { outbox, pool } = writer
    const key = `key-${n % 1000}`
    const { eventId } = await outbox.transaction(pool, (tx) =>
      outbox.enqueue(tx, { topic: 'healthy', key, payload: workOf(key, n) }),
    )
    committed.set(eventId, monotonicTime())
  })
  const began = monotonicTime()
  const readUntil = ({ polls }: RelayReport): number => Math.max(began, polls.lastTruncatedAt)
  const isCalm = (report: RelayReport): boolean =>
    report.polls.lastCompleteAt > readUntil(report) + calmSeconds * second
  await ask({ kind: 'start', url })
  const started = await watch(deadlineSeconds + calmSeconds, isCalm)
  say(`${name}: the relay ${isCalm(started) ? 'has read past' : 'is STILL reading'} the backlog`)
  const steadyFrom = monotonicTime()
  const ended = await watch(seconds)
  await healthyLoad[Symbol.asyncDispose]()
  await watch(graceSeconds, () => arrived.size >= committed.size)
  const last = await ask({ kind: 'collect garbage' })
  // The relay can publish an event before its writer has read the answer to COMMIT.
  const latencies = (from: number, until: number): number[] =>
    [...committed]
      .filter(([, at]) => at >= from && at < until)
      .map(([eventId, at]) => Math.max(0, (arrived.get(eventId) ?? Infinity) - at) / 1000)
  return {
    name,
    readingSeconds: isCalm(started) ? (readUntil(started) - began) / second : Infinity,
    starting: latencies(0, steadyFrom),
    steady: latencies(steadyFrom, Infinity),
    truncated: ended.polls.truncated - started.polls.truncated,
    last,
  }
}

function loadNeighbour({ outbox, pool }: OutboxUnderTest, { next }: Neighbour): AsyncDisposable | undefined {
  if (next === undefined) return undefined
  const length = 20
  return atRate(healthyPerSecond / length, async (n) => {
    const events = Array.from({ length }, (_, index) => ({ ...next(n * length + index), payload: workOf('', n) }))
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))
  })
}
