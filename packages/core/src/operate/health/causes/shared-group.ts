import type { VerdictFacts } from '../facts.ts'
import type { Judged } from '../problem.ts'

/** The replicas find this out at the broker, and report it only while the other database reads. */
export function sharedGroup({ relays }: VerdictFacts): Judged | undefined {
  const [group] = relays.flatMap(({ state }) => state.receiver?.sharedGroup ?? [])
  if (group === undefined) return undefined
  return {
    cause: 'shared-group',
    severity: 'critical',
    sentence: `A consumer with another database also reads in the group ${group}, and takes messages that this inbox needs.`,
    action:
      'Look for a copy of this database, such as staging, or for a replica with a wrong connection string. Stop that consumer, or give it its own group with the option group. This inbox then reads what it has missed by itself.',
    check: 'relay-publishers',
    entries: [{ severity: 'error', evidence: { sharedGroup: group } }],
  }
}
