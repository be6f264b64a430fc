import { firstLane } from '../../postgres/schema/lane.ts'
import type { Key, Reason } from './key.ts'
import type { Places } from './places.ts'

/** Where the search for evicted keys continues. */
export interface SlotSearch {
  readonly slot: number
  readonly from: string
}

/**
 * Which slots have keys with pending events that memory lacks, and what those wait for. No poll returns these events again,
 * so the relay searches such a slot key by key, when its keys can get a turn or a place in memory.
 */
export interface Evicted {
  /** Whether an event that a poll returns may have older ones in front of it, although its key is not in memory. */
  hasIn(slot: number): boolean
  /** Whether memory has no place for one more key with this reason. */
  isFullFor(reason: Reason): boolean
  /** `unread` is for keys that the relay has never seen. */
  add(slot: number, reason: Reason | 'unread', now: number): void
  /** The parked keys to evict, so that memory is within its limit: the last ones of the reasons that have the most. */
  surplus(): (readonly [Key, Reason])[]
  /** Whether a search has begun, or could begin. */
  isDue(now: number): boolean
  /** Begins or continues a search, if one is due. */
  next(now: number): SlotSearch | undefined
  /** The search has come to this lane, or to the end of its slot. */
  searched(to: string | undefined): void
  clear(slot: number): void
}

/** Each reason keeps two keys, so that an unavailable destination is not always probed by the same one. */
const fewestKept = 2

/** Eviction looks at every parked key, so it makes room for many. */
const partKept = 0.9

/** Evicted keys are retried after this time, even if the delayed ones in memory never succeed. */
const delayedAgainMs = 60_000

export function createEvicted(places: Pick<Places, 'parked' | 'parkedChanges' | 'stuck'>, limit: number): Evicted {
  /** The slots of each reason, oldest first, with the time at which each is searched at the latest. */
  const slotsOf = new Map<Reason | 'unread', Map<number, number>>()
  const incomplete = new Set<number>()
  let search: SlotSearch | undefined
  // Every round asks what is due and what is surplus. Both questions go through all reasons, which took 2 ms and 17 ms beside
  // 10,000 and 30,000 unavailable destinations. So the answer "nothing" is kept until the parked keys change.
  let nothingDue: { readonly changes: number; readonly until: number } | undefined
  let noSurplus: { readonly changes: number } | undefined

  const isCrowded = (): boolean => places.stuck >= limit / 2
  const isFullFor = (reason: Reason | 'unread'): boolean =>
    reason !== 'unread' && slotsOf.has(reason) && places.parked.has(reason) && isCrowded()

  function firstDue(now: number): [Reason | 'unread', Map<number, number>] | undefined {
    if (nothingDue?.changes === places.parkedChanges && now < nothingDue.until && isCrowded()) return undefined
    let until = Infinity
    for (const [reason, slots] of slotsOf) {
      until = Math.min(until, slots.values().next().value ?? 0)
      if (!isFullFor(reason) || now >= until) return [reason, slots]
    }
    nothingDue = { changes: places.parkedChanges, until }
    return undefined
  }

  function clear(slot: number): void {
    if (search?.slot === slot) search = undefined
    if (!incomplete.delete(slot)) return
    for (const [reason, slots] of slotsOf) if (slots.delete(slot) && slots.size === 0) slotsOf.delete(reason)
  }

  return {
    hasIn: (slot) => incomplete.has(slot) || search?.slot === slot,
    isFullFor,
    add(slot, reason, now) {
      const slots = slotsOf.get(reason) ?? new Map<number, number>()
      if (slots.has(slot)) return
      slotsOf.set(reason, slots.set(slot, reason.startsWith('delayed') ? now + delayedAgainMs : Infinity))
      incomplete.add(slot)
      nothingDue = undefined
    },
    surplus() {
      if (places.stuck <= limit || noSurplus?.changes === places.parkedChanges) return []
      const sizes = [...places.parked.values()].map(({ size }) => size)
      if (sizes.every((size) => size <= fewestKept)) {
        noSurplus = { changes: places.parkedChanges }
        return []
      }
      const woken = sizes.reduce((rest, size) => rest - size, places.stuck)
      const kept = Math.max(fewestKept, equalShare(sizes, limit * partKept - woken))
      return [...places.parked].flatMap(([reason, keys]) => [...keys].slice(kept).map((key) => [key, reason] as const))
    },
    isDue: (now) => search !== undefined || firstDue(now) !== undefined,
    next(now) {
      const due = search === undefined ? firstDue(now) : undefined
      if (due === undefined) return search
      const [reason, slots] = due
      const [slot = 0] = slots.keys()
      // Reasons take turns.
      slotsOf.delete(reason)
      slotsOf.set(reason, slots)
      // The search finds the keys of every reason. Those that still do not fit are added again.
      clear(slot)
      search = { slot, from: firstLane(slot) }
      return search
    },
    searched(to) {
      search = search === undefined || to === undefined ? undefined : { slot: search.slot, from: to }
    },
    clear,
  }
}

/** The largest share with which all fit into the room, when those that need less leave the rest to the others. */
function equalShare(sizes: readonly number[], room: number): number {
  let left = room
  for (const [index, size] of sizes.toSorted((a, b) => a - b).entries()) {
    const share = Math.floor(left / (sizes.length - index))
    if (size > share) return share
    left -= size
  }
  return Infinity
}
