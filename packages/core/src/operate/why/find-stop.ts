import type { Vocabulary } from '../../postgres/schema/vocabulary.ts'
import { span } from '../../kit/wording.ts'
import { leavesAtBroker } from '../health/problem.ts'
import type { WhyState } from '../health/why-answer.ts'
import type { EventFacts } from '../inspect/event-facts.sql.ts'
import type { Overview } from '../health/overview.ts'
import type { FoundDisorder } from '../verify/find-disorders.ts'
import type { PathEvent } from './line-up.ts'

/** An event that has not passed a place, and why. */
export interface PathStop {
  readonly eventId: string
  /** `not-received`: the outbox has published it, and this inbox has no row of it. `out-of-order`: it was handled late. */
  readonly state: WhyState | 'not-received' | 'out-of-order'
  readonly sentence: string
  readonly action: string
}

/** Whether an event has left the outbox, and the inbox at `place` does not have it. Without its row there, another inbox is the proof. */
export function hasNotArrived({ rows }: PathEvent, place: number): boolean {
  const [sent] = rows
  return place > 0 && rows[place] === 'absent' && (typeof sent !== 'object' || sent.status === 'published')
}

/**
 * The event to explain at a place: the oldest of those that most need a person. Undefined if all have passed, or have not left
 * the outbox. `topics` are those that an inbox is known to read. Pure.
 */
export function firstStopped(
  events: readonly PathEvent[],
  place: number,
  topics: readonly string[],
): PathEvent | undefined {
  const has = (test: (row: EventFacts) => boolean) => (event: PathEvent) => {
    const row = event.rows[place]
    return typeof row === 'object' && test(row)
  }
  const byUrgency: readonly ((event: PathEvent) => boolean)[] = [
    has(({ status }) => status === 'held' || status === 'pending'),
    has(({ status }) => status === 'failed'),
    (event) => hasNotArrived(event, place) && topics.includes(event.topic),
    has(({ skipped }) => skipped === true),
    (event) => hasNotArrived(event, place),
    has(({ status }) => status === 'scheduled'),
  ]
  return byUrgency.map((test) => events.find(test)).find((event) => event !== undefined)
}

/** Explains a published event that an inbox does not have. Only a fault of the consumer can be known from there. Pure. */
export function notReceived(
  event: PathEvent,
  { atMs, verdict, counts, atBroker = null, purgedUntilMs }: Overview & { readonly purgedUntilMs: number },
  terms: Vocabulary,
): PathStop {
  const {
    eventId,
    rows: [sent],
  } = event
  const stop = { eventId, state: 'not-received' } as const
  const sentAtMs = typeof sent === 'object' ? sent.publishedAtMs : null
  const fact = `${sentAtMs === null ? 'Another consumer has received it' : `It was published ${span(atMs - sentAtMs)} ago`}, and this inbox does not have it.`
  if (event.createdAtMs <= purgedUntilMs)
    return {
      ...stop,
      sentence: `${fact} It has purged events of that age, so this one may have been handled.`,
      action: 'Look for its effect in the tables of the consumer. After a replay it could take effect twice.',
    }
  const fault = verdict.problems.find(leavesAtBroker)
  if (fault !== undefined)
    return {
      ...stop,
      sentence: `${fact} ${fault.sentence}${fault.report === undefined ? '' : ` ${fault.report}.`}${fault.error === null ? '' : ` Last error: ${fault.error}`}`,
      action: fault.action,
    }
  const damage = verdict.problems.find(({ cause }) => cause === 'damage')?.error ?? null
  if (damage === null && !counts.topics.some(({ topic }) => topic === event.topic))
    return {
      ...stop,
      sentence: `${fact} The consumer has no recent event of the topic ${event.topic}.`,
      action: `If it needs that topic, check that a replica runs and that its receiver reads it: \`${terms.command('inorder status')}\`.`,
    }
  return {
    ...stop,
    sentence: `${fact} It waits at the broker, or the broker has lost it.${atBroker === null ? '' : ` Messages there at the last count: ${atBroker}.`}${damage === null ? '' : ` The receiver has reported damage: ${damage}`}`,
    action: `${atBroker === null ? 'Check how far the consumer is behind at the broker' : 'Ask again in a moment'}.${sentAtMs === null || event.isErased ? '' : ` If the event was lost, publish it again: run \`inorder replay ${eventId}\` on the outbox.`}`,
  }
}

const reasons: Readonly<Record<FoundDisorder['kind'], string>> = {
  outOfOrder: '',
  requeued: ' An operator had requeued or replayed it.',
  undecided: ' That is right only if their transactions overlapped.',
}

/** Explains a disorder that the rule of `verify` has found. Pure. */
export function outOfOrder({ kind, late, early }: FoundDisorder): PathStop {
  return {
    eventId: late.eventId,
    state: 'out-of-order',
    sentence: `It was handled after the later event ${early.eventId} of its key.${reasons[kind]}`,
    action: 'Check the result for this key in the tables of the consumer.',
  }
}
