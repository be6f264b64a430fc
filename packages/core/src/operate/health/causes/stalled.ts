import type { VerdictFacts } from '../facts.ts'
import { waitAtBroker } from '../phrases.ts'
import { type Judged, severityOf } from '../problem.ts'

/** The takeover after a killed replica takes less with Kafka's default, in ms. */
const toleratedStallMs = 20_000

/** Messages that no replica gets although all are connected. One replica alone cannot know, because another may be the active one. */
export function stalled({ nowMs, relays }: VerdictFacts): Judged | undefined {
  const stalls = relays.flatMap(({ state: { receiver } }) =>
    receiver?.status === 'receiving' ? (receiver.backlog?.stalled ?? []) : [],
  )
  const [shortest] = stalls.toSorted((a, b) => a.forMs - b.forMs)
  if (shortest === undefined || stalls.length < relays.length || shortest.forMs < toleratedStallMs) return undefined
  return {
    cause: 'stalled',
    severity: severityOf(shortest.forMs),
    sentence: `The consumer is connected, but does not get the messages that wait in ${shortest.where}.`,
    sinceMs: nowMs - shortest.forMs,
    action: `Look at the broker for another program that has taken them, or for an open transaction of a producer. ${waitAtBroker}`,
    check: 'relay-publishers',
    entries: [{ evidence: shortest }],
  }
}
