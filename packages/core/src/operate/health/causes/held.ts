import { capital, forgottenAdvice } from '../../../postgres/schema/vocabulary.ts'
import { amount, plural } from '../../../kit/wording.ts'
import { isErased, mayBeDuplicate } from '../../../postgres/schema/rows.sql.ts'
import type { Released } from '../../actions/consequences.sql.ts'
import type { EventFacts } from '../../inspect/event-facts.sql.ts'
import { rowsIn, sum, total, type VerdictFacts } from '../facts.ts'
import { eventName, lastError, time, times, wouldBeEmpty } from '../phrases.ts'
import type { Judged } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

/** A handler often fails because an earlier event is missing, which an inbox alone cannot see. A discard would lose a second event. */
export const beforeDiscard =
  'Do not discard an event before `verify` has shown that no earlier event of its key is missing or skipped.'

export function held({ counted, blocked, terms }: VerdictFacts): Judged | undefined {
  const keys = blocked.keys.filter(({ blockedBy }) => blockedBy.status === 'held')
  const first = keys[0]?.blockedBy
  if (first === undefined) return undefined
  const count = Math.max(keys.length, total(rowsIn(counted, 'held')))
  const behind = sum(keys.map((key) => key.behind))
  return {
    cause: 'held',
    severity: 'critical',
    sentence:
      count === 1 && !counted.more.held
        ? `${capital(eventName(first))} failed, and is held: it blocks its key.`
        : capital(`${amount(count, counted.more.held ? 'at least' : 'exactly', 'held event')} block their keys.`),
    sinceMs: first.failedAtMs,
    error: first.lastError,
    action: mayBeDuplicate(first)
      ? forgottenAdvice
      : terms.isInbox
        ? `Fix the cause and requeue to keep the order. ${beforeDiscard}`
        : 'Fix the cause and requeue to keep the order, or discard to unblock the key.',
    event: first.id,
    check: 'stopped-lanes',
    entries: [
      {
        what: `${plural(keys.length, 'key is blocked by a held event', 'keys are blocked by held events')}, with ${plural(behind, 'event')} waiting behind.`,
        evidence: { lanes: keys.length, behind, first: first.id },
        commands: ['inorder blocked', `inorder why ${first.id}`],
      },
    ],
  }
}

export function whyHeld(event: EventFacts, released: Released | undefined): WhyAnswer {
  const { events: count = 0, atLeast = false } = released ?? {}
  const behind = count === 0 ? 'its key' : `${atLeast ? 'at least ' : ''}${plural(count, 'event')} behind it`
  return {
    state: 'held',
    sentence: `It failed ${times(event.attempts)} and has blocked its key since ${time(event.failedAtMs)}. Last error: ${lastError(event)}`,
    action: isErased(event)
      ? wouldBeEmpty
      : `Fix the cause and requeue it to keep the order, or discard it to unblock ${behind}.`,
  }
}
