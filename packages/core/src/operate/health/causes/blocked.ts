import { inlineCommand } from '../../../kit/printed-command.ts'
import { duplicateAdvice, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import type { EventFacts } from '../../inspect/event-facts.sql.ts'
import { inFront, inSpan, lastError, times, toRequeue, toRetryNow } from '../phrases.ts'
import type { WhyAnswer } from '../why-answer.ts'

/**
 * The verdict lists the event in front instead. Without a counted attempt, its next try is not stored, so it cannot be
 * rescheduled.
 */
export function whyBlocked(
  nowMs: number,
  stop: EventFacts,
  before: number,
  terms: Vocabulary,
  isCounted = true,
): WhyAnswer {
  const front = inFront(before)
  if (stop.status === 'pending' && stop.availableAtMs === null)
    return {
      state: 'blocked',
      sentence: `It is blocked by #${stop.id}, whose topic ${stop.topic} is paused. ${front}.`,
      action: `Resume that topic when the reason no longer applies: ${inlineCommand(terms, 'resume', { topic: stop.topic })}.`,
    }
  const waits =
    stop.status === 'held'
      ? `which failed ${times(stop.attempts)} and is held`
      : `which failed ${times(stop.attempts)} and is retried ${inSpan((stop.availableAtMs ?? nowMs) - nowMs)}`
  return {
    state: 'blocked',
    sentence: `It is blocked by #${stop.id} of its key, ${waits}. ${front}. Last error of #${stop.id}: ${lastError(stop)}`,
    action:
      stop.status === 'held'
        ? afterHeld(stop, terms)
        : `Fix the cause and wait for the next try of #${stop.id}.${isCounted ? ` ${toRetryNow(stop, terms)}` : ''}`,
  }
}

function afterHeld(stop: EventFacts, terms: Vocabulary): string {
  return duplicateAdvice(stop) ?? toRequeue(stop, terms)
}
