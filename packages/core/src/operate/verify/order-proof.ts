import type { Arrival } from '../../contract/destination-reader.ts'
import type { ListedEvent, Origin } from './list-published.sql.ts'

/** `late` is behind `early` in the outbox' order of row ids, and before it at the destination. */
export interface Inversion {
  readonly lane: string
  readonly early: string
  readonly late: string
}

/** The problems of one key's events at their destination. */
export interface KeyProof {
  readonly topic: string
  readonly key: string | null
  /** Published events that the destination does not have. */
  readonly gaps: readonly string[]
  /** Events whose first copy is behind that of a later event of their key. */
  readonly outOfOrder: readonly { readonly eventId: string; readonly behind: string }[]
  /** Copies beyond the first of an event that no operator requested. Consumers drop them by their event id. */
  readonly duplicates: number
}

export interface ProofTotals {
  /** Different events at the destinations. */
  readonly events: number
  /** All copies of them. */
  readonly copies: number
  readonly keys: number
  /** Keys without a gap and with every event in order. */
  readonly keysInOrder: number
  readonly gaps: number
  readonly outOfOrder: number
  /**
   * Pairs in another order than their row ids, where it is unknown whether the later one had been committed when the
   * earlier one was written. Concurrent transactions may overtake each other. With `serializeWrites`, or
   * `track_commit_timestamp` on the server, there are none.
   */
  readonly undecided: number
  /** Events that an operator has requeued or replayed, and whose first copy is behind a later event of their key. Absent without any. */
  readonly late?: number
  readonly duplicates: number
  /** Copies that an operator requested, with a requeue or a replay. */
  readonly requested: number
  /** Messages of other producers. */
  readonly foreign: number
  /** Events that this outbox does not list as published: purged, outside the window, or from another outbox. */
  readonly unlisted: number
}

interface Seen {
  readonly lane: string
  copies: number
  readonly requeues: Set<number>
  listed: boolean
}

interface Lane {
  readonly topic: string
  readonly key: string | null
  /** The highest row id so far among first copies, and its event. */
  highest: bigint
  holder: string
  duplicates: number
  readonly gaps: string[]
  readonly outOfOrder: { eventId: string; behind: string }[]
}

/**
 * Compares the events at the destinations with the expected ones, added in any order. It keeps one entry for each
 * event.
 */
export interface OrderProof {
  arrived(arrival: Arrival): void
  listed(event: ListedEvent): void
  /** Pairs that need a check: pass them to `decide`. */
  readonly inversions: readonly Inversion[]
  decide(origins: readonly Origin[]): void
  totals(): ProofTotals
  /** Keys with problems, those with gaps or swapped events first. */
  problems(limit: number): KeyProof[]
}

export interface OrderRules {
  /** Whether writers of one key wait for each other, so row ids follow the order of commits. */
  readonly serialized: boolean
  /** Whether there is one order for everything instead of one for each key. */
  readonly total: boolean
}

export function createOrderProof({ serialized, total }: OrderRules): OrderProof {
  const seen = new Map<string, Seen>()
  const lanes = new Map<string, Lane>()
  const inversions: Inversion[] = []
  let foreign = 0
  let copies = 0
  let undecided = 0
  let requeuedLate = 0

  function laneOf(name: string, topic: string, key: string | null): Lane {
    return lanes.getOrInsertComputed(name, () => ({
      topic,
      key,
      highest: -1n,
      holder: '',
      duplicates: 0,
      gaps: [],
      outOfOrder: [],
    }))
  }

  function totals(): ProofTotals {
    const all = [...lanes.values()]
    const sum = (count: (lane: Lane) => number): number => all.reduce((whole, lane) => whole + count(lane), 0)
    const events = [...seen.values()].filter((one) => one.copies > 0)
    return {
      events: events.length,
      copies,
      keys: all.length,
      keysInOrder: all.filter(({ gaps, outOfOrder }) => gaps.length + outOfOrder.length === 0).length,
      gaps: sum(({ gaps }) => gaps.length),
      outOfOrder: sum(({ outOfOrder }) => outOfOrder.length),
      undecided,
      ...(requeuedLate > 0 && { late: requeuedLate }),
      duplicates: sum(({ duplicates }) => duplicates),
      requested: events.reduce((whole, { requeues }) => whole + requeues.size - 1, 0),
      foreign,
      unlisted: events.filter(({ listed }) => !listed).length,
    }
  }

  return {
    inversions,
    arrived(arrival) {
      if ('foreign' in arrival) {
        foreign += 1
        return
      }
      const { destination, event } = arrival
      const { eventId, topic, key, requeues } = event
      copies += 1
      const before = seen.get(eventId)
      if (before !== undefined && before.copies > 0) {
        before.copies += 1
        if (before.requeues.has(requeues)) laneOf(before.lane, topic, key).duplicates += 1
        before.requeues.add(requeues)
        return
      }
      // With total ordering, messages of several destinations have no order between them.
      const name = total ? `all ${destination}` : laneName(topic, key, eventId)
      seen.set(eventId, { lane: name, copies: 1, requeues: new Set([requeues]), listed: before?.listed ?? false })
      const lane = laneOf(name, topic, key)
      const id = BigInt(event.id)
      // A requeued event has lost its place.
      if (requeues > 0) requeuedLate += Number(id < lane.highest)
      else if (id < lane.highest) inversions.push({ lane: name, early: lane.holder, late: eventId })
      else [lane.highest, lane.holder] = [id, eventId]
    },
    listed({ eventId, topic, key }) {
      const known = seen.get(eventId)
      if (known !== undefined) known.listed = true
      else {
        const name = laneName(topic, key, eventId)
        seen.set(eventId, { lane: name, copies: 0, requeues: new Set(), listed: true })
        laneOf(name, topic, key).gaps.push(eventId)
      }
    },
    decide(origins) {
      const known = new Map(origins.map((origin) => [origin.eventId, origin]))
      for (const { lane, early, late } of inversions) {
        const verdict = verdictOf(known.get(early), known.get(late), serialized)
        if (verdict === 'undecided') undecided += 1
        else if (verdict === 'out of order') lanes.get(lane)?.outOfOrder.push({ eventId: late, behind: early })
      }
    },
    totals,
    problems: (limit) =>
      [...lanes.values()]
        .filter(({ gaps, outOfOrder, duplicates }) => gaps.length + outOfOrder.length + duplicates > 0)
        .toSorted((a, b) => weight(b) - weight(a))
        .slice(0, limit)
        .map(({ topic, key, gaps, outOfOrder, duplicates }) => ({ topic, key, gaps, outOfOrder, duplicates })),
  }
}

/**
 * Whether `late` should be before `early`, which has the higher row id.
 *
 * Row ids follow the order of commits only under some conditions, such as a common lock. To call every swapped pair an error would be wrong
 * about systems that are in order, and people stop reading alarms that are wrong. So a pair is judged only by what the database still knows.
 * The comparison with a commit timestamp checks a little less than Inorder promises, but never raises a false alarm.
 *
 * With a consumer, an undecided pair gets one more test: the order in which the relay sent the two events, which it keeps in `published_at`,
 * is the right one. That test can raise a false alarm, but only if the two transactions overlapped.
 */
export function verdictOf(
  early: Origin | undefined,
  late: Origin | undefined,
  serialized: boolean,
): 'in order' | 'out of order' | 'undecided' {
  if (early?.moved === true || late?.moved === true) return 'in order'
  if (serialized) return 'out of order'
  if (early === undefined || late === undefined) return 'undecided'
  // Events of one transaction were written in the order of their ids and committed together.
  if (early.xid === late.xid && early.begunAt === late.begunAt) return 'out of order'
  if (late.committedAt === null) return 'undecided'
  return late.committedAt < early.begunAt ? 'out of order' : 'in order'
}

function weight({ gaps, outOfOrder, duplicates }: Lane): number {
  return (gaps.length + outOfOrder.length) * 1e6 + duplicates
}

/** An event without a key has no order to check. */
function laneName(topic: string, key: string | null, eventId: string): string {
  return key === null ? `event ${eventId}` : `key ${topic}\u001f${key}`
}
