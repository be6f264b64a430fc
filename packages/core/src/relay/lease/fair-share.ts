import { slotCount } from '../../postgres/schema/lane.ts'

export interface Shares {
  /** How many slots this relay owns, without those it is giving up. */
  readonly owned: number
  /** How many each other live relay of the group owns. */
  readonly others: readonly number[]
  readonly free: number
  /** How many of the free slots no relay took for a whole heartbeat. */
  readonly stale: number
}

export interface SlotDecision {
  readonly claim: number
  readonly giveUp: number
}

/**
 * How many slots to take or to give up. A fair share is an equal part of the 256 slots, rounded either way. Free slots
 * are taken up to the share. Slots that no relay took for a heartbeat may exceed it, so none stays without an owner.
 * A relay gives up slots only to a live relay below its share.
 */
export function decideSlots({ owned, others, free, stale }: Shares): SlotDecision {
  const relays = others.length + 1
  const most = Math.ceil(slotCount / relays)
  const least = Math.floor(slotCount / relays)
  const missingMost = others.reduce((sum, count) => sum + Math.max(0, most - count), 0)
  const missingLeast = others.reduce((sum, count) => sum + Math.max(0, least - count), 0)
  // First what this relay lacks. One more only if no other relay lacks it, or two relays would pass a slot back and
  // forth.
  const needed = Math.min(free, Math.max(least - owned, 0))
  const spare = Math.min(Math.max(most - Math.max(owned, least), 0), Math.max(free - needed - missingLeast, 0))
  const claim = Math.min(free, Math.max(needed + spare, stale))
  if (claim > 0) return { claim, giveUp: 0 }
  const giveUp = Math.max(Math.min(owned - most, missingMost), Math.min(owned - least, missingLeast), 0)
  return { claim: 0, giveUp }
}
