import type { VerdictFacts } from '../facts.ts'
import type { Judged } from '../problem.ts'

export function full({ relays }: VerdictFacts): Judged | undefined {
  if (!relays.some(({ state }) => state.receiver?.status === 'full')) return undefined
  return {
    cause: 'full',
    severity: 'warning',
    sentence: 'The inbox has maxBacklog unhandled events, so new messages wait at the broker.',
    action:
      'Wait: the consumer receives more as its handlers catch up. If they do not, add a replica or raise concurrency before the broker drops old messages.',
    check: 'relay-publishers',
  }
}
