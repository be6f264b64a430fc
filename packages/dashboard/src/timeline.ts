import type { History } from '@inorder/core/internal/tools'

/** The longest period of the charts, in ms. */
const keptMs = 3_600_000
/** A relay stamps an event before it commits, so the latest second may be incomplete. */
const settledMs = 1000

/** Periods of the charts in minutes, each with the width of a bar and the distance between two labels. */
const periods = [
  { minutes: 5, barMs: 10_000, labelMs: 60_000 },
  { minutes: 20, barMs: 20_000, labelMs: 300_000 },
  { minutes: 60, barMs: 60_000, labelMs: 900_000 },
] as const

/** What was read of the last hour, the latest first. The periods never overlap, but may have gaps. */
export type Reads = readonly History[]

export function withRead(reads: Reads, read: History, nowMs: number): Reads {
  return [...reads, read].filter(({ toMs }) => toMs > nowMs - keptMs).sort((a, b) => b.toMs - a.toMs)
}

/** The latest part of the last hour that has not been read. */
export function latestGap(reads: Reads, nowMs: number): { readonly fromMs: number; readonly toMs: number } | undefined {
  const fromMs = nowMs - keptMs
  let toMs = nowMs - settledMs
  for (const read of reads) {
    if (read.toMs < toMs) return { fromMs: Math.max(fromMs, read.toMs), toMs }
    toMs = Math.min(toMs, read.fromMs)
  }
  return toMs > fromMs ? { fromMs, toMs } : undefined
}

/** One bar of the charts. Its values are undefined when its time has not been read. */
export interface Bar {
  readonly atMs: number
  readonly perSecond: number | undefined
  /** The age of the oldest pending event, at its highest. Events that failed or were deleted since are not in it. */
  readonly oldestMs: number | undefined
}

export interface Timeline {
  readonly minutes: number
  readonly barMs: number
  readonly labelMs: number
  readonly bars: readonly Bar[]
  /** Published events of the last minute by topic, and 0 for the other topics of the period. */
  readonly perMinute: ReadonlyMap<string, number>
}

/** The charts over the shortest period that has all that is known. Pure. */
export function timelineOf(reads: Reads, nowMs: number, oldestPendingAgeMs: number | null): Timeline {
  const steps = reads.flatMap((read) => read.steps)
  const pendingSinceMs = nowMs - (oldestPendingAgeMs ?? -Infinity)
  const firstMs = steps.reduce((first, { atMs }) => Math.min(first, atMs), pendingSinceMs)
  const period = periods.find(({ minutes }) => nowMs - firstMs <= minutes * 60_000) ?? periods[2]
  const { minutes, barMs } = period
  const barOf = (ms: number): number => Math.floor(ms / barMs) * barMs
  const readMs = (fromMs: number, toMs: number): number =>
    reads.reduce((total, read) => total + Math.max(0, Math.min(toMs, read.toMs) - Math.max(fromMs, read.fromMs)), 0)
  const byBar = new Map<number, typeof steps>()
  for (const step of steps) {
    const atMs = barOf(step.atMs)
    byBar
      .set(atMs, byBar.get(atMs) ?? [])
      .get(atMs)
      ?.push(step)
  }

  // Backwards: an event that was published later, or still is pending, was also waiting during the bars since it was ready.
  const bars: Bar[] = []
  let waitingSinceMs = pendingSinceMs
  for (let atMs = barOf(nowMs - settledMs - 1); bars.length < (minutes * 60_000) / barMs; atMs -= barMs) {
    const mine = byBar.get(atMs) ?? []
    const knownMs = readMs(atMs, atMs + barMs)
    const endMs = bars.length === 0 ? nowMs : atMs + barMs
    const oldestMs = mine.reduce(
      (most, step) => Math.max(most, step.longestWaitMs),
      Math.max(0, endMs - waitingSinceMs),
    )
    bars.unshift({
      atMs,
      perSecond: knownMs === 0 ? undefined : (1000 * mine.reduce((total, step) => total + step.published, 0)) / knownMs,
      oldestMs: knownMs === 0 && oldestMs === 0 ? undefined : oldestMs,
    })
    waitingSinceMs = mine.reduce((first, step) => Math.min(first, step.firstReadyAtMs), waitingSinceMs)
  }

  const minuteMs = Math.floor((nowMs - 60_000) / 10_000) * 10_000
  const scale = 60_000 / Math.max(1, readMs(minuteMs, nowMs))
  const perMinute = new Map<string, number>()
  for (const { topic, atMs, published } of steps)
    perMinute.set(topic, (perMinute.get(topic) ?? 0) + (atMs < minuteMs ? 0 : published * scale))
  return { ...period, bars, perMinute }
}
