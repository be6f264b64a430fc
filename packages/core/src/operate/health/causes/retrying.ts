import { maxUncounted } from '../../../contract/relay-state.ts'
import { capital, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import { amount, plural } from '../../../kit/wording.ts'
import type { EventFacts, FailureFacts, LineFacts, OwnerFacts } from '../../inspect/event-facts.sql.ts'
import { exampleOf, rowsIn, total, type VerdictFacts } from '../facts.ts'
import { blocksNothing, eventName, inSpan, lastError, times, toRetryNow, whyCommand } from '../phrases.ts'
import { type DoctorEntry, type Judged, severityOf, waitedTooLong } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'
import { whyBlocked } from './blocked.ts'

/** A paused event is not retried, and `why` calls it paused. */
export function retrying(facts: VerdictFacts): Judged | undefined {
  const { nowMs, counted, blocked, relays, terms } = facts
  const isPaused = (event: { readonly topic: string; readonly lane?: string }): boolean =>
    blocked.pauses.some(({ topic, lane }) => topic === event.topic || lane === event.lane)
  const all = blocked.keys
    .map(({ blockedBy }) => blockedBy)
    .filter(({ status, waitsFor }) => status === 'pending' && waitsFor === undefined)
  const listed = all.filter((event) => !isPaused(event))
  const counts = rowsIn(counted, 'retrying')
  // The counts know only topics, so they are needed only for the events that are not listed.
  const rows = total(counts) > all.length + blocked.uncounted.length ? counts.filter((row) => !isPaused(row)) : []
  const count = Math.max(listed.length + blocked.uncounted.length, total(rows))
  if (count === 0) return undefined
  const [first] = listed.toSorted((a, b) => a.readyAtMs - b.readyAtMs)
  const [uncounted] = blocked.uncounted
  const forMs = Math.max(
    uncounted?.forMs ?? 0,
    nowMs - (first?.readyAtMs ?? nowMs),
    ...rows.map(({ ageMs }) => ageMs ?? 0),
  )
  const event = first?.id ?? uncounted?.id ?? rows[0]?.example ?? null
  // Held events can fill the list of blocked keys, and then only the counts name a retrying event.
  const example = first ?? (uncounted === undefined ? exampleOf(facts, event) : undefined)
  // Without a counted attempt, nothing shows that the event is the cause.
  const advice =
    count === blocked.uncounted.length
      ? `Fix what the error names, or check whether ${terms.callee} hangs or is overloaded. The ${terms.relay}s keep trying. They do not count these tries as attempts.${counted.more.uncounted ? ` Each reports only ${String(maxUncounted)} such events, so further ones count as ready.` : ''}`
      : `Fix the cause, and the next attempt unblocks the key.${example === undefined ? '' : ` ${toRetryNow(example, terms)}`}`
  const isOne = count === 1 && !counted.more.inLine
  const subject = first === undefined ? 'An event' : capital(eventName(first))
  return {
    cause: 'retrying',
    severity: severityOf(forMs),
    sentence: isOne
      ? `${subject} is retrying${first !== undefined && blocksNothing(first) ? '' : ', and blocks its key'}.`
      : capital(
          `${amount(count, counted.more.inLine || counted.more.uncounted ? 'at least' : 'exactly', 'retrying event')} block their keys.`,
        ),
    sinceMs: nowMs - forMs,
    error: example?.lastError ?? uncounted?.cause ?? null,
    action: `${relays.length === 0 ? `No ${terms.relay} is running now. ` : ''}${advice}`,
    event,
    check: 'stopped-lanes',
    entries: [...uncountedEntry(facts), ...waitedTooLong(facts, 'retrying')],
  }
}

function uncountedEntry(facts: VerdictFacts): DoctorEntry[] {
  const all = facts.blocked.uncounted
  return all.slice(0, 1).map(({ id, topic, tries, forMs, cause }) => ({
    what: `${facts.counted.more.uncounted ? 'At least ' : ''}${plural(all.length, 'event blocks its key and is', 'events block their keys and are')} retried without counting attempts. #${id} of ${topic} was tried ${times(tries)} in ${Math.round(forMs / 1000)} s: ${cause}`,
    evidence: { events: all.length, first: id, topic, tries, forMs, cause },
    commands: [whyCommand(facts, id)],
  }))
}

/** For an event that waits for its own retry, or for that of an earlier one. */
export function whyRetrying(
  nowMs: number,
  event: EventFacts,
  failures: readonly FailureFacts[],
  line: LineFacts | undefined,
  terms: Vocabulary,
): WhyAnswer | undefined {
  const { stop = null, before = 0 } = line ?? {}
  const retried = stop ?? asCounted(nowMs, event, line)
  if (retried !== undefined && retried.id !== event.id) return whyBlocked(nowMs, retried, before, terms, stop !== null)
  const { availableAtMs, attempts } = retried ?? event
  if (availableAtMs !== null && (retried !== undefined || availableAtMs > nowMs))
    return {
      state: 'retrying',
      sentence: `It ${retried === undefined ? `failed ${times(attempts)}${ofMost(line?.owner)}` : `was tried ${times(attempts)}`}. The ${terms.relay} retries it ${inSpan(availableAtMs - nowMs)}. Last error: ${lastError(retried ?? event, failures)}`,
      action: `Fix the cause, and wait for the next attempt. ${toRetryNow(event, terms)}`,
    }
  return undefined
}

/** Events that the owner retries without counting attempts, treated like counted ones: their row does not show it. */
function asCounted(nowMs: number, event: EventFacts, line: LineFacts | undefined): EventFacts | undefined {
  const first = line?.owner?.state.uncounted?.find(({ lane }) => lane === event.lane)
  // The row is newer, and so is the fact that no event is in front of this one.
  if (first === undefined || event.availableAtMs !== null || (first.id !== event.id && line?.before === 0))
    return undefined
  const remark =
    first.id === event.id && event.attempts > 0
      ? ` (these tries were not counted). The event had used ${plural(event.attempts, 'attempt')} before, with this error: ${lastError(event)}`
      : ' (no attempt was counted)'
  const error = first.cause + remark
  const availableAtMs = (line?.owner?.state.atMs ?? nowMs) + (first.nextInMs ?? 0)
  return { ...event, id: first.id, attempts: first.tries, availableAtMs, lastError: error }
}

function ofMost(owner: OwnerFacts | null | undefined): string {
  const most = owner?.state.maxAttempts
  return typeof most === 'number' ? ` (maxAttempts: ${String(most)})` : ''
}
