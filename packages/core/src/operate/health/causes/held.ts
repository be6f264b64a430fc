import { commandFor } from '../../../kit/printed-command.ts'
import { capital, duplicateAdvice, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import { amount, plural } from '../../../kit/wording.ts'
import type { Released } from '../../actions/consequences.sql.ts'
import type { EventFacts } from '../../inspect/event-facts.sql.ts'
import { rowsIn, sum, total, type VerdictFacts } from '../facts.ts'
import { blocksNothing, eventName, lastError, time, times, toRequeue, toRequeueGroup } from '../phrases.ts'
import { maxBehind } from '../../inspect/stopped-lanes.sql.ts'
import type { Judged } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

export function held(facts: VerdictFacts): Judged | undefined {
  const { counted, blocked, terms } = facts
  const keys = blocked.keys.filter(({ blockedBy }) => blockedBy.status === 'held')
  const first = keys[0]?.blockedBy
  if (first === undefined) return undefined
  const count = Math.max(keys.length, total(rowsIn(counted, 'held')))
  const behind = sum(keys.map((key) => key.behind))
  const isCut = count > keys.length || counted.more.held
  const isOne = count === 1 && !counted.more.held
  const how = isOne ? toRequeue(first, terms) : toRequeueGroup(first, facts)
  const isBlocking = count > keys.length || !keys.every(({ blockedBy }) => blocksNothing(blockedBy))
  const events = capital(amount(count, counted.more.held ? 'at least' : 'exactly', 'held event'))
  return {
    cause: 'held',
    severity: 'critical',
    sentence: isOne
      ? `${capital(eventName(first))} failed, and is held${isBlocking ? ': it blocks its key' : ''}.`
      : `${events} ${isBlocking ? 'block their keys' : 'wait for an operator'}.`,
    // An event already blocks its key while it is retrying, so the time does not start again when it becomes held.
    sinceMs: Math.min(...keys.map(({ blockedBy }) => blockedBy.readyAtMs)),
    error: first.lastError,
    action: duplicateAdvice(first) ?? how,
    event: first.id,
    check: 'stopped-lanes',
    entries: [
      {
        ...(isBlocking && {
          what: `${isCut ? 'At least ' : ''}${plural(keys.length, 'key is blocked by a held event', 'keys are blocked by held events')}, with ${isCut || keys.some((key) => key.behind >= maxBehind) ? 'at least ' : ''}${plural(behind, 'event')} waiting behind.`,
        }),
        evidence: { lanes: keys.length, behind, first: first.id },
        commands: [commandFor(terms, 'blocked'), commandFor(terms, 'why', { eventId: first.eventId })],
      },
    ],
  }
}

export function whyHeld(event: EventFacts, released: Released | undefined, terms: Vocabulary): WhyAnswer {
  const { events: count = 0, atLeast = false } = released ?? {}
  const behind = count === 0 ? '' : `, with ${atLeast ? 'at least ' : ''}${plural(count, 'event')} behind it`
  const effect = blocksNothing(event) ? 'is held' : `has blocked its key since ${time(event.readyAtMs)}${behind}`
  return {
    state: 'held',
    sentence: `It failed ${times(event.attempts)} and ${effect}. Last error: ${lastError(event)}`,
    action: toRequeue(event, terms),
  }
}
