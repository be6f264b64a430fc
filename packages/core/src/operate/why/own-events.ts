import type { EventAtPlace } from './judge-path.ts'

/**
 * Each event of a sharded consumer belongs into only one of its inboxes, and nothing records which. This returns the events for which
 * no other inbox has a better explanation. All lists have the same events in the same order, and an inbox that could not be read has no
 * list. Pure.
 */
export function ownEvents(
  events: readonly EventAtPlace[],
  ofOtherInboxes: readonly (readonly EventAtPlace[] | undefined)[],
): EventAtPlace[] {
  return events.filter((_, index) => ofOtherInboxes.every((other) => rankOf(events, index) <= rankOf(other, index)))
}

/** What an inbox can say about an event, from the best explanation to the weakest. */
const explanations = [
  'has it',
  'discarded it',
  'may have it',
  'may have purged it',
  'has its key',
  'wants it',
  'nothing',
] as const

function rankOf(events: readonly EventAtPlace[] | undefined, index: number): number {
  return explanations.indexOf(explanationOf(events?.[index], events ?? []))
}

function explanationOf(event: EventAtPlace | undefined, all: readonly EventAtPlace[]): (typeof explanations)[number] {
  if (event === undefined || event.row === 'unknown') return 'may have it'
  if (event.row !== 'absent' || event.outcome === 'inFlight') return 'has it'
  if (event.outcome === 'discarded') return 'discarded it'
  const hasKey = all.some(({ row, topic }) => typeof row === 'object' && topic === event.topic)
  if (event.outcome === 'purged') return 'may have purged it'
  if (event.outcome === 'unwanted' || event.outcome === 'beforeStart') return 'nothing'
  return hasKey ? 'has its key' : 'wants it'
}
