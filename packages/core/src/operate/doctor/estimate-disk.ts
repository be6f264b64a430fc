import { defaultRetainMs, type Rule } from '../../postgres/retention/retention.ts'
import type { DiskFacts } from './disk.sql.ts'

export interface DiskEstimate {
  readonly eventsPerDay: number
  readonly bytesPerEvent: number
  /** The size at which the topics with a limited retention stop growing. */
  readonly neededBytes: number
  /** The growth of the topics that are kept forever. */
  readonly foreverBytesPerDay: number
  /** The retentions of the sampled topics, the shortest first. */
  readonly retentionsMs: readonly number[]
  /** The events of short bursts, which the other figures leave out. */
  readonly burstEvents: number
}

const dayMs = 86_400_000

/** The header and the columns of fixed length take about 120 bytes of a row, and its index entries about 100. */
const fixedBytes = 220

/**
 * Publishing writes each row a second time, and a table that is vacuumed regularly keeps about this much room for that. If a table
 * is larger still, the cause does not grow with the events: the size of the empty schema, a vacuum that is due, or a purge.
 */
const mostSlack = 1.25

/** Projects the sampled events over the retention of their topics. */
export function estimateDisk(facts: DiskFacts, rules: readonly Rule[]): DiskEstimate {
  const { periods, observedMs, tableBytes, tableRows } = facts
  // A short burst can touch two periods, so no period counts for more than the third busiest.
  const usualIds = periods.map(({ ids }) => ids).sort((a, b) => b - a)[2] ?? 0
  const retentionOf = new Map(rules.map(({ topic, retainMs }) => [topic, retainMs]))
  const retentions = new Set<number>()
  const total = { events: 0, burstEvents: 0, bytes: 0, retainedBytes: 0, foreverBytes: 0 }
  for (const { ids, sampledIds, topics } of periods) {
    const weight = Math.min(ids, usualIds) / sampledIds
    for (const sample of topics) {
      const retainMs = retentionOf.get(sample.topic) ?? retentionOf.get(null) ?? defaultRetainMs
      const bytes = weight * (sample.bytes + sample.events * fixedBytes)
      retentions.add(retainMs)
      total.events += weight * sample.events
      total.burstEvents += (ids / sampledIds - weight) * sample.events
      total.bytes += bytes
      if (retainMs === Infinity) total.foreverBytes += bytes
      // If the retention is shorter than the observed time, the samples have found only the events that it keeps.
      else total.retainedBytes += bytes * Math.max(1, retainMs / observedMs)
    }
  }
  const packedBytes = total.events > 0 ? total.bytes / total.events : fixedBytes
  const slack = tableRows > 0 ? Math.min(mostSlack, Math.max(1, tableBytes / tableRows / packedBytes)) : 1
  return {
    eventsPerDay: Math.round((total.events * dayMs) / observedMs),
    bytesPerEvent: Math.round(packedBytes * slack),
    neededBytes: Math.round(total.retainedBytes * slack),
    foreverBytesPerDay: Math.round((total.foreverBytes * slack * dayMs) / observedMs),
    retentionsMs: [...retentions].sort((a, b) => a - b),
    burstEvents: Math.round(total.burstEvents),
  }
}
