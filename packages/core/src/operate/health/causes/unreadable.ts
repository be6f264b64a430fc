import { commandFor, inlineCommand } from '../../../kit/printed-command.ts'
import { capital, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import { amount } from '../../../kit/wording.ts'
import type { EventFacts } from '../../inspect/event-facts.sql.ts'
import { keptRows, total, type VerdictFacts } from '../facts.ts'
import { lastError } from '../phrases.ts'
import type { Judged } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

export function unreadable({ nowMs, counted, unreadable: example, damage, terms }: VerdictFacts): Judged | undefined {
  if (example === undefined) return undefined
  const rows = keptRows(counted, 'unreadable')
  const count = total(rows)
  const isOne = count === 1 && !counted.more.unreadable
  const messages = amount(count, counted.more.unreadable ? 'at least' : 'exactly', 'message')
  const { eventId, topic } = example
  // A discard of the whole topic would also dismiss the reports of damage.
  const discard =
    isOne || damage !== undefined
      ? `the message #${example.id}: ${inlineCommand(terms, 'discard', { eventId })}`
      : `the messages: ${inlineCommand(terms, 'discard', { topic })}`
  return {
    cause: 'unreadable',
    severity: 'critical',
    sentence: `${isOne ? `Message #${example.id}` : capital(messages)} could not be read. No key waits for ${isOne ? 'it' : 'them'}.`,
    sinceMs: Math.round(nowMs - Math.max(...rows.map(({ ageMs }) => ageMs ?? 0))),
    error: example.lastError,
    action: `Look at the content to find the sender. If it matters, set or correct the option decode: the consumer then reads held messages again, unless they have a known id. Otherwise discard ${discard}.`,
    event: example.id,
    check: 'failed-events',
    entries: [{ evidence: { messages: count, first: example.id }, commands: [commandFor(terms, 'why', { eventId })] }],
  }
}

export function whyUnreadable(event: EventFacts, terms: Vocabulary): Omit<WhyAnswer, 'state'> {
  return {
    sentence: `The consumer could not read this message, and keeps it. No key waits for it. Last error: ${lastError(event)}`,
    action: `Look at its content to find the sender. If it matters, set or correct the option decode, unless the error gives other advice. Requeue it if it then stays. Otherwise discard it: ${inlineCommand(terms, 'discard', { eventId: event.eventId })}.`,
  }
}
