import { commandFor, inlineCommand } from '../../../kit/printed-command.ts'
import { compareTables, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import type { EventFacts } from '../../inspect/event-facts.sql.ts'
import { keptRows, total, type VerdictFacts } from '../facts.ts'
import { lastError } from '../phrases.ts'
import type { Judged } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

export function damaged({ counted, damage: latest, terms }: VerdictFacts): Judged | undefined {
  if (latest === undefined) return undefined
  const count = total(keptRows(counted, 'damage'))
  return {
    cause: 'damage',
    severity: 'critical',
    sentence: `The broker may have lost or reordered events.${count === 1 ? '' : ` This is the latest of ${counted.more.damage ? 'at least ' : ''}${count} reports.`}`,
    sinceMs: latest.createdAtMs,
    error: latest.lastError,
    action: afterDamage(terms),
    actionIfNothingIsKept: afterDamage(terms, compareTables),
    event: latest.id,
    check: 'failed-events',
    entries: [
      {
        evidence: { reports: count, latest: latest.id },
        commands: [commandFor(terms, 'why', { eventId: latest.eventId })],
      },
    ],
  }
}

export function whyDamage(report: EventFacts, terms: Vocabulary): Omit<WhyAnswer, 'state'> {
  return {
    sentence: `This is a report of damage at the broker. No key waits for it, and it stays until an operator discards it. Last error: ${lastError(report)}`,
    action: afterDamage(terms),
  }
}

/** `verify` gives the later steps, because they depend on what it finds. */
function afterDamage(terms: Vocabulary, step = `run ${inlineCommand(terms, 'verify')}`): string {
  return `To find out which events are missing, ${step}.`
}
