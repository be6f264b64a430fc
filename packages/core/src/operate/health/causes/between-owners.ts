import { slotCount } from '../../../postgres/schema/lane.ts'
import type { Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import type { LineFacts } from '../../inspect/event-facts.sql.ts'
import { groupsOf, isServed, longestDue, rowsIn, sum, type VerdictFacts } from '../facts.ts'
import { time } from '../phrases.ts'
import { type Judged, severityOf } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

export function betweenOwners({ nowMs, relays, counted, terms: { relay } }: VerdictFacts): Judged | undefined {
  for (const group of groupsOf(relays)) {
    const members = relays.filter((each) => each.group === group)
    const free = slotCount - sum(members.map(({ slots }) => slots))
    if (free <= 0 || members.some(({ state }) => state.takesSlotsOnDemand)) continue
    const { dueMs, example } = longestDue(rowsIn(counted, 'ready').filter(({ topic }) => isServed(members, topic)))
    return {
      cause: 'between-owners',
      severity: severityOf(dueMs),
      sentence: `No ${relay} of the group ${group} owns ${String(free)} of its ${String(slotCount)} slots.`,
      sinceMs: example === null ? null : nowMs - dueMs,
      action: `Wait for a heartbeat: a live ${relay} then takes over. If none does, read the logs of the ${relay}s.`,
      event: example,
      check: 'relays',
      // A takeover is normal. If it lasts, `slow` tells the doctor.
      entries: [],
    }
  }
  return undefined
}

export function whyBetweenOwners(line: LineFacts | undefined, terms: Vocabulary): WhyAnswer | undefined {
  const owner = line?.owner
  if (owner?.live === true) return undefined
  return {
    state: 'between-owners',
    sentence:
      owner === undefined || owner === null
        ? `No ${terms.relay} owns the slot of its key.`
        : `The ${terms.relay} ${owner.relay} served its key, but its lease expired at ${time(owner.leaseUntilMs)}.`,
    action: `Wait for a heartbeat: a live ${terms.relay} then takes over.`,
  }
}
