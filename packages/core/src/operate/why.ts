import { kindText } from '../contract/handler-set.ts'
import { crashesUntilIsolated } from '../contract/lane.ts'
import type { UnavailableDestination } from '../contract/relay-state.ts'
import {
  capital,
  damageType,
  forgottenAdvice,
  forgottenError,
  unreadableTopic,
  type Vocabulary,
} from '../contract/vocabulary.ts'
import type { DiscardFacts, EventFacts, FailureFacts, PauseFacts, LineFacts } from '../storage/operate/event-facts.ts'
import type { LaterPublished, Released } from '../storage/operate/consequences.ts'
import { erasedError } from '../storage/event-sql.ts'
import type { DuplicateRisk } from './consequence.ts'
import { inSpan, span, time } from './span.ts'
import { afterDamage, blockedBy, inFront, keysWait, lastError, lateness, ofMost, times, tries } from './why-phrases.ts'

/**
 * Why an event is in its state, as a closed list. In an inbox, published means handled, and a relay is a replica.
 *
 * - `published`: the broker has acknowledged it.
 * - `skipped`: no replica of the consumer had a handler for it, or it was erased first. Its key continued.
 * - `ready`: it is pending, nothing in the database blocks it, and a live relay serves its key.
 * - `retrying`: it failed, and its key waits for its next attempt.
 * - `blocked`: an earlier event of its key is retrying or held.
 * - `held`: out of attempts or permanently rejected, and it blocks its key (`onExhausted: 'block'`).
 * - `failed`: out of attempts or permanently rejected, and its key continued without it.
 * - `scheduled`: its time has not come.
 * - `paused`: an operator paused its topic or its key.
 * - `unavailable`: the broker or its destination is unavailable. That counts no attempt.
 * - `no-relay`: no live relay serves its topic.
 * - `between-owners`: the relay that served its key has stopped, and the next one has not taken over.
 * - `discarded`: an operator deleted it.
 * - `unknown`: the event does not exist. It was never committed, or was purged after its retention.
 */
export type WhyState =
  | 'published'
  | 'skipped'
  | 'ready'
  | 'retrying'
  | 'blocked'
  | 'held'
  | 'failed'
  | 'scheduled'
  | 'paused'
  | 'unavailable'
  | 'no-relay'
  | 'between-owners'
  | 'discarded'
  | 'unknown'

/** A state as earlier versions called it. Programs compare these names, so they stay in `verdict`. */
export type WhyVerdict =
  | Exclude<WhyState, 'skipped' | 'ready' | 'blocked' | 'held' | 'paused'>
  | 'next'
  | 'behind'
  | 'gave-up'
  | 'on-hold'

const oldNames: Partial<Record<WhyState, WhyVerdict>> = {
  skipped: 'published',
  ready: 'next',
  blocked: 'behind',
  held: 'gave-up',
  paused: 'on-hold',
}

/** The facts about one event. */
export interface WhyFacts {
  readonly nowMs: number
  readonly event: EventFacts | undefined
  readonly failures: readonly FailureFacts[]
  /** For a pending event. */
  readonly line: LineFacts | undefined
  /** For a deleted one. */
  readonly discarded: DiscardFacts | undefined
  /** For a failed event: later events of its key that are already published. Undefined when that took too long. */
  readonly laterPublished?: LaterPublished | undefined
  /** For one that blocks its key: events that a discard would unblock. Undefined when that took too long. */
  readonly released?: Released | undefined
  /** For a failed or held event that is older than an hour: a requeue may take effect twice. */
  readonly duplicateRisk?: DuplicateRisk
}

/** The answer to why an event has not been published, or when it was. */
export interface Why extends WhyFacts {
  readonly state: WhyState
  /** The answer in one sentence. */
  readonly sentence: string
  /** What to do about it, in one sentence. */
  readonly action: string
  /** @deprecated Use `state`. */
  readonly verdict: WhyVerdict
  /** @deprecated Use `action`. */
  readonly next: string
}

type WhyAnswer = Pick<Why, 'state' | 'sentence' | 'action'>

/** Decides which reason to report first. Pure. */
export function decideWhy(facts: WhyFacts, terms: Vocabulary): Why {
  const { state, sentence: cause, action } = answer(facts, terms)
  const sentence =
    facts.event !== undefined && isErased(facts.event) ? `An operator erased its content. ${cause}` : cause
  const verdict = oldNames[state] ?? (state as WhyVerdict)
  // eslint-disable-next-line @typescript-eslint/no-deprecated -- the old fields stay
  return { ...facts, state, sentence, action, verdict, next: action }
}

function answer(facts: WhyFacts, terms: Vocabulary): WhyAnswer {
  const { nowMs, event, failures, line, discarded, laterPublished, released } = facts
  if (event === undefined) return absent(discarded, terms)
  const ofInbox = terms.isInbox ? withoutHandler(event, terms) : undefined
  if (ofInbox !== undefined) return ofInbox
  switch (event.status) {
    case 'published':
      return {
        state: 'published',
        sentence: `It was ${terms.published} at ${time(event.publishedAtMs)}${tries(event)}.`,
        action: terms.afterPublished,
      }
    case 'failed':
      return {
        state: 'failed',
        sentence: `It failed ${times(event.attempts)}, and its key has continued without it since ${time(event.failedAtMs)}. Last error: ${lastError(event)}`,
        action: isErased(event) ? wouldBeEmpty : `Fix the cause, then requeue it.${lateness(laterPublished, terms)}`,
      }
    case 'scheduled':
      return scheduled(nowMs, event, line, terms)
    case 'held':
      return {
        state: 'held',
        sentence: `It failed ${times(event.attempts)} and has blocked its key since ${time(event.failedAtMs)}. Last error: ${lastError(event)}`,
        action: isErased(event)
          ? wouldBeEmpty
          : `Fix the cause and requeue it to keep the order, or discard it to unblock ${blockedBy(released)}.`,
      }
    case 'pending':
      return inLine(nowMs, event, failures, line, terms)
  }
}

const isErased = ({ lastError: error }: EventFacts): boolean => error === erasedError
const neverAgain = 'No handler runs for it again, also not in a replay.'
const wouldBeEmpty = 'Discard it, or requeue it without its content: it then arrives as a tombstone.'

/** Rows of an inbox that no handler has got. */
function withoutHandler(event: EventFacts, terms: Vocabulary): WhyAnswer | undefined {
  const { id, status: state, topic } = event
  if (event.skipped === true && isErased(event))
    return { state: 'skipped', sentence: 'It had no effect.', action: neverAgain }
  if (event.skipped === true)
    return {
      state: 'skipped',
      sentence: `It was skipped at ${time(event.publishedAtMs)}, and had no effect: no replica had a handler for its ${kindText(event)}.`,
      action: `If it matters, deploy a handler and run \`${terms.command(`inorder replay ${id} --skipped`)}\`.`,
    }
  if (state === 'published' && isErased(event))
    return {
      state,
      sentence: 'It took effect only if it was handled before that.',
      action: neverAgain,
    }
  if (state !== 'held' && state !== 'failed') return undefined
  if (event.lastError === forgottenError) return { state, sentence: `${forgottenError}.`, action: forgottenAdvice }
  if (topic !== unreadableTopic) return undefined
  if (event.type === damageType)
    return {
      state,
      sentence: `This is a report of damage at the broker. No key waits for it. Last error: ${lastError(event)}`,
      action: afterDamage(id, terms),
    }
  return {
    state,
    sentence: `The consumer could not read this message, and keeps it. No key waits for it. Last error: ${lastError(event)}`,
    action: 'Look at its content to find the sender, then discard it. A requeue would fail in the same way.',
  }
}

function absent(discarded: DiscardFacts | undefined, terms: Vocabulary): WhyAnswer {
  if (discarded !== undefined)
    return {
      state: 'discarded',
      sentence: `${discarded.actor} discarded it at ${time(discarded.atMs)}.`,
      action: `Look up the action ${discarded.action} in \`${terms.command('inorder audit')}\` to see the request.`,
    }
  return {
    state: 'unknown',
    sentence: 'This event does not exist.',
    action: terms.afterUnknown,
  }
}

function scheduled(nowMs: number, event: EventFacts, line: LineFacts | undefined, terms: Vocabulary): WhyAnswer {
  const { availableAtMs } = event
  const state = 'scheduled'
  if (availableAtMs === null)
    return {
      state,
      sentence: 'It is scheduled for infinity, which never comes.',
      action: 'Reschedule it, or discard it.',
    }
  if (availableAtMs > nowMs)
    return {
      state,
      sentence: `It is scheduled for ${time(availableAtMs)}, ${inSpan(availableAtMs - nowMs)}.`,
      action: 'Wait, or reschedule it to now.',
    }
  // Any relay of its topic makes it pending, also one that does not own its key.
  if (relaysOf(line) === 0) return noRelay(event, terms)
  return {
    state,
    sentence: `It was due ${span(nowMs - availableAtMs)} ago. The next poll of a ${terms.relay} makes it ready.`,
    action: `Ask again in a moment. If nothing has changed, check the health of the ${terms.relay}s.`,
  }
}

/** Causes that need an operator come before those that resolve alone. */
function inLine(
  nowMs: number,
  event: EventFacts,
  failures: readonly FailureFacts[],
  line: LineFacts | undefined,
  terms: Vocabulary,
): WhyAnswer {
  const [held] = line?.holds ?? []
  if (held !== undefined) return paused(held)
  const { stop, before } = line ?? { stop: null, before: 0 }
  const heals = stop?.status === 'pending' && stop.availableAtMs !== null
  if (stop !== null && !heals) return blocked(nowMs, stop, before)
  const cause = unserved(event, line, terms) ?? unavailable(event, line, nowMs, terms)
  if (cause !== undefined) return cause
  const retried = stop ?? uncounted(nowMs, event, line)
  if (retried !== undefined && retried.id !== event.id) return blocked(nowMs, retried, before, stop !== null)
  const { availableAtMs, attempts } = retried ?? event
  if (availableAtMs !== null && (retried !== undefined || availableAtMs > nowMs))
    return {
      state: 'retrying',
      sentence: `It failed ${times(attempts)}${retried === undefined ? ofMost(line?.owner) : ''}. The ${terms.relay} retries it ${inSpan(availableAtMs - nowMs)}. Last error: ${lastError(retried ?? event, failures)}`,
      action:
        retried === undefined
          ? 'Wait, or fix the cause and reschedule it to now.'
          : 'Fix the cause and wait for that try, or discard it to unblock its key.',
    }
  return ready(nowMs, event, line, terms)
}

function paused({ topic, reason, heldBy, heldAtMs }: PauseFacts): WhyAnswer {
  return {
    state: 'paused',
    sentence: `${heldBy ?? 'An operator'} paused its ${topic === null ? 'key' : 'topic'} at ${time(heldAtMs)}${reason === null ? '' : `: ${reason}`}.`,
    action: `Resume the ${topic === null ? 'key' : 'topic'} when the reason no longer applies.`,
  }
}

function blocked(nowMs: number, stop: EventFacts, before: number, isCounted = true): WhyAnswer {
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

function relaysOf(line: LineFacts | undefined): number {
  return (line?.groups ?? []).reduce((total, each) => total + each.relays, 0)
}

function noRelay({ topic }: EventFacts, { relay, startRelayForTopic }: Vocabulary): WhyAnswer {
  return {
    state: 'no-relay',
    sentence: `No live ${relay} serves the topic ${topic}.`,
    action: startRelayForTopic,
  }
}

function unserved(event: EventFacts, line: LineFacts | undefined, terms: Vocabulary): WhyAnswer | undefined {
  if (relaysOf(line) === 0) return noRelay(event, terms)
  const owner = line?.owner
  if (owner?.live === true) return undefined
  return {
    state: 'between-owners',
    sentence:
      owner === undefined || owner === null
        ? `No ${terms.relay} owns the slot of its key.`
        : `The ${terms.relay} ${owner.relay} served its key, but its lease expired at ${time(owner.leaseUntilMs)}.`,
    action: `Wait for a heartbeat: a live ${terms.relay} then takes over.`,
  }
}

/** What the owner last reported about the destination of this event. */
function unavailable(
  event: EventFacts,
  line: LineFacts | undefined,
  nowMs: number,
  terms: Vocabulary,
): WhyAnswer | undefined {
  const { publisher = 'ready', publisherCause, unavailable: down = [], atMs = nowMs } = line?.owner?.state ?? {}
  const answer = (what: string, fix = terms.fixBroker): WhyAnswer => ({
    state: 'unavailable',
    sentence: `${what}. This costs no attempts.`,
    action: `${fix}. The ${terms.relay} then ${terms.publishes} everything automatically, in order.`,
  })
  // Without a cause it is connecting for the first time.
  if (publisher !== 'ready' && typeof publisherCause === 'string')
    return answer(`The ${terms.relay} ${line?.owner?.relay ?? ''} ${terms.noConnection}: ${publisherCause}`)
  const mine =
    down.find(({ lanes }) => lanes?.includes(event.lane)) ?? down.find((each) => seemsToWait(event, line, each, atMs))
  if (mine === undefined) return undefined
  const since = `has been unavailable since ${time(atMs - mine.forMs)}: ${mine.cause}`
  if (mine.destination === '*') return answer(`${capital(terms.broker)} ${since}`)
  return answer(`The ${terms.destination} ${mine.destination} ${since}`, terms.fixDestination)
}

/** For a destination that does not list the key of this event. */
function seemsToWait(
  { topic, lane, readyAtMs, availableAtMs }: EventFacts,
  line: LineFacts | undefined,
  { destination, topics, otherLanes }: UnavailableDestination,
  reportedAtMs: number,
): boolean {
  if (destination === '*') return true
  // An older relay reports only the name.
  if (topics === undefined) return destination === topic
  if (otherLanes === undefined || otherLanes.includes(lane) || !topics.includes(topic)) return false
  // Too many keys wait to list them. This is one of them, unless it is newer than the report or waits for a retry.
  return readyAtMs < reportedAtMs && availableAtMs === null && (line?.stop ?? null) === null
}

/** Events that the owner retries without counting attempts, treated like counted ones: their row does not show it. */
function uncounted(nowMs: number, event: EventFacts, line: LineFacts | undefined): EventFacts | undefined {
  const first = line?.owner?.state.uncounted?.find(({ lane }) => lane === event.lane)
  // The row is newer, and so is the fact that no event is in front of this one.
  if (first === undefined || event.availableAtMs !== null || (first.id !== event.id && line?.before === 0))
    return undefined
  const lastError = `${first.cause} (no attempt was counted)`
  const availableAtMs = (line?.owner?.state.atMs ?? nowMs) + (first.nextInMs ?? 0)
  return { ...event, id: first.id, attempts: first.tries, availableAtMs, lastError }
}

function ready(nowMs: number, event: EventFacts, line: LineFacts | undefined, terms: Vocabulary): WhyAnswer {
  const { relay } = terms
  const { attempts, readyAtMs } = event
  const { owner = null, before = 0 } = line ?? {}
  const others = owner?.state.unavailable?.map(({ destination, cause }) => `${destination} (${cause})`) ?? []
  const limited = (owner?.state.limited ?? []).filter(
    ({ destination, topics }) => destination === event.topic || (topics?.includes(event.topic) ?? true),
  )
  const { uncounted: retried = [], keysWithoutPlace = 0, lanesInFlight = 0 } = owner?.state ?? {}
  const crashes = owner?.crashes ?? 0
  const parts = [
    `It has been pending for ${span(nowMs - readyAtMs)}`,
    attempts > 0 ? `It failed ${times(attempts)} and will be retried (last error: ${lastError(event)})` : undefined,
    before > 0 ? inFront(before, ' of its key') : undefined,
    `The ${relay} ${owner?.relay ?? ''} serves its key${before === 0 && lanesInFlight > 0 ? `, and may be ${terms.publishing} it now` : ''}`,
    crashes >= crashesUntilIsolated
      ? `Its slot lost ${String(crashes)} owners in a row, so its events are ${terms.published} one at a time`
      : undefined,
    limited.length > 0
      ? `${capital(relay)}s ${terms.publish} at most ${limited.map(({ destination, perSecond }) => `${perSecond} events a second to ${destination}`).join(' and ')} (maxPerSecond)`
      : undefined,
    keysWithoutPlace > 0
      ? `${keysWait(keysWithoutPlace)} there for a place until a call ends (${terms.places})`
      : undefined,
    retried.length > 0 ? `That ${relay} retries events of other keys without counting attempts` : undefined,
    others.length > 0 ? `That ${relay} reports unavailable ${terms.destination}s: ${others.join(', ')}` : undefined,
  ]
  return {
    state: 'ready',
    sentence: `${parts.filter((part) => part !== undefined).join('. ')}.`,
    action: `Ask again in a moment. If nothing has changed, check the health of that ${relay} and ${terms.broker}.`,
  }
}
