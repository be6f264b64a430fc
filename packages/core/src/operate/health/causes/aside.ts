import type { VerdictFacts } from '../facts.ts'
import type { Judged } from '../problem.ts'
import { databaseTrouble } from './database-trouble.ts'

/**
 * Reports each relay that has stepped aside, and has not worked since. No event waits for such a relay, so no other cause would show its
 * fault. The words do not blame the process, because a few bad events in a quiet outbox have the same effect.
 */
export function aside({ nowMs, relays, terms }: VerdictFacts): Judged[] {
  return relays.flatMap(({ relay, host, pid, state }) => {
    const { trouble, atMs = nowMs } = state
    if (trouble === undefined || trouble.phase === 'failing') return []
    const { phase, forMs = 0, cause = null } = trouble
    const database = databaseTrouble({ host, pid, state }, terms)
    const what =
      database?.what ?? `Every recent event has failed in the ${terms.relay} on ${host} (process ${String(pid)})`
    const [away, back] =
      database === undefined
        ? [`so it has left its keys to the other ${terms.relay}s`, 'which is now trying again']
        : ['so it has stepped aside', 'and it is now trying again']
    return {
      cause: 'unavailable',
      check: 'relay-publishers',
      severity: 'critical',
      sentence: `${what}, ${phase === 'aside' ? away : back}.`,
      sinceMs: atMs - forMs,
      error: cause,
      action:
        database?.action ??
        `Fix what the error names, which may be in that process or in its events. The ${terms.relay} tries again by itself, by default after a minute.`,
      entries: [{ evidence: { relay, host, pid, phase, cause } }],
    }
  })
}
