import { capital, forgottenAdvice, forgottenError } from '../../contract/vocabulary.ts'
import { rowsIn, total, unreadableRows, type VerdictFacts } from './facts.ts'
import { amount, eventName, events } from './phrases.ts'
import { type Judged, severityOf } from './problem.ts'

/** Events that failed, or that an operator has stopped. */
export function stuckEvents(facts: VerdictFacts): Judged[] {
  return [held(facts), failed(facts), unreadable(facts), retrying(facts), paused(facts)].filter(
    (each) => each !== undefined,
  )
}

function held({ counted, blocked }: VerdictFacts): Judged | undefined {
  const keys = blocked.keys.filter(({ blockedBy }) => blockedBy.status === 'held')
  const first = keys[0]?.blockedBy
  if (first === undefined) return undefined
  const count = Math.max(keys.length, total(rowsIn(counted, 'held')))
  return {
    cause: 'held',
    severity: 'critical',
    sentence:
      count === 1 && !counted.more.failed
        ? `${capital(eventName(first))} failed, and is held: it blocks its key.`
        : capital(`${amount(count, counted.more.failed ? 'at least' : 'exactly', 'held event')} block their keys.`),
    sinceMs: first.failedAtMs,
    error: first.lastError,
    action:
      first.lastError === forgottenError
        ? forgottenAdvice
        : 'Fix the cause and requeue to keep the order, or discard to unblock the key.',
    event: first.id,
  }
}

function failed({ counted, failed: latest, firstFailedAtMs, terms }: VerdictFacts): Judged | undefined {
  if (latest === undefined) return undefined
  const rows = rowsIn(counted, 'failed')
  const isOne = total(rows) === 1 && !counted.more.failed
  return {
    cause: 'failed',
    severity: 'critical',
    sentence: `${capital(isOne ? eventName(latest) : events(rows, counted))} failed, and will not be retried.`,
    sinceMs: firstFailedAtMs,
    error: latest.lastError,
    action:
      latest.lastError === forgottenError
        ? forgottenAdvice
        : `Fix the cause, then requeue. Until then ${terms.consumers} do not get ${isOne ? 'this event' : 'these events'}.`,
    event: latest.id,
  }
}

function unreadable({ nowMs, counted, unreadable: example, damage }: VerdictFacts): Judged | undefined {
  if (example === undefined) return undefined
  const rows = unreadableRows(counted)
  const count = Math.max(1, total(rows) - (damage?.count ?? 0))
  const isOne = count === 1 && !counted.more.failed
  const messages = amount(count, counted.more.failed ? 'at least' : 'exactly', 'message')
  return {
    cause: 'unreadable',
    severity: 'critical',
    sentence: `${isOne ? `Message #${example.id}` : capital(messages)} could not be read. No key waits for ${isOne ? 'it' : 'them'}.`,
    sinceMs: Math.round(nowMs - Math.max(...rows.map(({ ageMs }) => ageMs ?? 0))),
    error: example.lastError,
    action: `Look at the content to find the sender. Then discard ${isOne ? 'the message' : `the messages of the topic ${example.topic}`}.`,
    event: example.id,
  }
}

/** A paused event is not retried, and `why` calls it paused. */
function retrying({ nowMs, counted, blocked, relays, terms }: VerdictFacts): Judged | undefined {
  const isPaused = (event: { readonly topic: string; readonly lane?: string }): boolean =>
    blocked.pauses.some(({ topic, lane }) => topic === event.topic || lane === event.lane)
  const all = blocked.keys.map(({ blockedBy }) => blockedBy).filter(({ status }) => status === 'pending')
  const listed = all.filter((event) => !isPaused(event))
  const counts = rowsIn(counted, 'retrying')
  // The counts know only topics, so they are needed only for the events that are not listed.
  const rows = total(counts) > all.length ? counts.filter((row) => !isPaused(row)) : []
  const count = Math.max(listed.length, total(rows)) + blocked.uncounted.length
  if (count === 0) return undefined
  const [first] = listed.toSorted((a, b) => a.readyAtMs - b.readyAtMs)
  const [uncounted] = blocked.uncounted
  const forMs = Math.max(
    uncounted?.forMs ?? 0,
    nowMs - (first?.readyAtMs ?? nowMs),
    ...rows.map(({ ageMs }) => ageMs ?? 0),
  )
  // Without a counted attempt, nothing shows that the event is the cause.
  const advice =
    count === blocked.uncounted.length
      ? `Fix what the error names, or check whether ${terms.callee} hangs or is overloaded. The ${terms.relay}s keep trying. They have counted no attempt of these events, so they count as ready.`
      : 'Fix the cause, or discard the event to unblock its key.'
  const isOne = count === 1 && !counted.more.inLine
  const subject = first === undefined ? 'An event' : capital(eventName(first))
  return {
    cause: 'retrying',
    severity: severityOf(forMs),
    sentence: isOne
      ? `${subject} is retrying, and blocks its key.`
      : capital(`${amount(count, counted.more.inLine ? 'at least' : 'exactly', 'retrying event')} block their keys.`),
    sinceMs: nowMs - forMs,
    error: first?.lastError ?? uncounted?.cause ?? null,
    action: `${advice}${relays.length === 0 ? ` No ${terms.relay} is running now.` : ''}`,
    event: first?.id ?? uncounted?.id ?? rows[0]?.example ?? null,
  }
}

function paused({ blocked: { pauses } }: VerdictFacts): Judged | undefined {
  const [first] = pauses
  if (first === undefined) return undefined
  const { topic, laneKey, heldBy, reason, heldAtMs } = first
  const what = topic === null ? (laneKey === null ? 'a key' : `the key ${laneKey}`) : `the topic ${topic}`
  return {
    cause: 'paused',
    severity: 'warning',
    sentence:
      pauses.length === 1
        ? `${heldBy ?? 'An operator'} paused ${what}${reason === null ? '' : `: ${reason}`}.`
        : `Operators paused ${String(pauses.length)} topics or keys.`,
    sinceMs: heldAtMs,
    action: 'Resume when the reason no longer applies.',
  }
}
