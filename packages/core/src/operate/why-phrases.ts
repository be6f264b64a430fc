import type { Vocabulary } from '../contract/vocabulary.ts'
import type { LaterPublished, Released } from '../storage/operate/consequences.ts'
import { type EventFacts, type FailureFacts, maxBefore, type OwnerFacts } from '../storage/operate/event-facts.ts'

/** The effect of a requeue on the order. */
export function lateness(later: LaterPublished | undefined, { published, consumers }: Vocabulary): string {
  if (later === undefined) return ''
  const { events, atLeast } = later
  if (events === 0) return atLeast ? '' : ` That keeps the order: no later event of its key is ${published} yet.`
  return ` It will arrive after ${atLeast ? 'at least ' : ''}${String(events)} later ${events === 1 ? 'event' : 'events'} of its key that ${consumers} already have.`
}

export function blockedBy(released: Released | undefined): string {
  const { events, atLeast } = released ?? { events: 0, atLeast: false }
  if (events === 0) return 'its key'
  return `${atLeast ? 'at least ' : ''}${String(events)} ${events === 1 ? 'event' : 'events'} behind it`
}

export function inFront(before: number, of = ''): string {
  const atLeast = before >= maxBefore ? 'At least ' : ''
  return `${atLeast}${String(before)} ${before === 1 ? `event${of} is` : `events${of} are`} in front of it`
}

export function ofMost(owner: OwnerFacts | null | undefined): string {
  const most = owner?.state.maxAttempts
  return typeof most === 'number' ? ` (maxAttempts: ${String(most)})` : ''
}

export function lastError({ lastError: stored }: EventFacts, failures: readonly FailureFacts[] = []): string {
  return stored ?? failures[0]?.error ?? 'not stored.'
}

export function tries({ attempts }: EventFacts): string {
  if (attempts === 0) return ''
  return attempts === 1 ? ', after one failure' : `, after ${String(attempts)} failures`
}

export const keysWait = (keys: number): string => (keys === 1 ? '1 key waits' : `${String(keys)} keys wait`)

export function times(count: number): string {
  return count === 1 ? 'once' : `${String(count)} times`
}

export function afterDamage(id: string, { command }: Vocabulary): string {
  return `Do what the error says. Then dismiss the report: \`${command(`inorder discard ${id}`)}\`.`
}
