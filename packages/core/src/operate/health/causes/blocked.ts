import type { EventFacts } from '../../inspect/event-facts.sql.ts'
import { inFront, inSpan, lastError, times } from '../phrases.ts'
import type { WhyAnswer } from '../why-answer.ts'

/** The verdict lists the event in front instead. */
export function whyBlocked(nowMs: number, stop: EventFacts, before: number, isCounted = true): WhyAnswer {
  const front = inFront(before)
  if (stop.status === 'pending' && stop.availableAtMs === null)
    return {
      state: 'blocked',
      sentence: `It is blocked by #${stop.id}, whose topic ${stop.topic} is paused. ${front}.`,
      action: `Resume the topic ${stop.topic} when the reason no longer applies.`,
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
        ? `Fix the cause and requeue #${stop.id}, or discard it to unblock the key.`
        : `Fix the cause and ${isCounted ? `reschedule #${stop.id} to now` : `wait for the next try of #${stop.id}`}, or discard it to unblock the key.`,
  }
}
