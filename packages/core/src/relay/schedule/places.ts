import { type Key, type Reason, reasonOf, reasonOfRoute, type Route } from './key.ts'

/** Keys with pending events that publish nothing now. Keys that this relay does not have in memory are not counted. */
export interface WaitingKeys {
  /** Their next event is retrying or held, or an operator paused them. */
  readonly blocked: number
  /** Their next event is retried without counting an attempt: `why` names the cause. */
  readonly uncounted: number
  /** Their destination is unavailable, or its room is used up. */
  readonly destination: number
  /** Their next events are about to be read. */
  readonly reading: number
}

/** The keys that wait for one destination, each set in the order of their turns. */
export interface Line extends Route {
  readonly name: Reason
  /** With their next events in memory. */
  readonly loaded: ReadonlySet<Key>
  readonly prefetching: ReadonlySet<Key>
  /** Without events. */
  readonly parked: ReadonlySet<Key>
}

/** Finds keys by their state. The place of a key follows from its state alone, so no key is in two places or in none. */
export interface Places {
  readonly lines: ReadonlyMap<Reason, Line>
  /** The lines in the order of their turns, without those that rest. */
  readonly active: ReadonlySet<Line>
  /** The live lines have their own set, because every round trims them, and thousands of other lines may rest. */
  readonly liveLines: ReadonlySet<Line>
  /** Whether any key waits for an uncounted retry. */
  readonly hasDelayed: boolean
  /** Whether any line has keys without events. */
  readonly hasParkedLine: boolean
  /** Keys without events in memory, by what they wait for. No set is empty. */
  readonly parked: ReadonlyMap<Reason, ReadonlySet<Key>>
  /** Grows whenever a key enters or leaves `parked`, so that a search without a result need not be repeated until then. */
  readonly parkedChanges: number
  /** Parked and woken keys. */
  readonly stuck: number
  /** Keys that got events and are in no line yet. */
  readonly filled: ReadonlySet<Key>
  /** Includes the prefetching keys. */
  readonly toRead: ReadonlySet<Key>
  readonly woken: ReadonlySet<Key>
  /** No key's wait ends before this time. */
  readonly nextAt: number
  /** Moves a key to the place of its state. It keeps its turn if that is the same place. */
  put(key: Key): void
  remove(key: Key): void
  /** Keys with events in a queue or in flight. */
  withEvents(): Key[]
  /** Parked keys whose wait has ended. */
  due(now: number): Key[]
  /** Lets the other keys of its place go first. */
  yieldKey(key: Key): void
  /** Runs `move` for each key. In a line, these keys then come before those that were in their new place already. */
  moveToFront(keys: readonly Key[], move: (key: Key) => void): void
  /** Lets the other destinations go first. */
  yieldLine(line: Line): void
  /** A line rests until `resume`, or until one of its keys has events in memory. */
  rest(line: Line): void
  resume(line: Line): void
  counts(): WaitingKeys
}

interface Place extends Set<Key> {
  /** The name of the line that it is a part of. */
  readonly line?: Reason
  readonly reason?: Reason
}

type OwnLine = Line & Record<'loaded' | 'prefetching' | 'parked', Place>

/** `onDue` is called when a key is to be read now, or before all others. */
export function createPlaces(onDue: () => void): Places {
  const lines = new Map<Reason, OwnLine>()
  const active = new Set<Line>()
  const liveLines = new Set<Line>()
  const parked = new Map<Reason, Place>()
  const [busy, filled, toRead, woken] = [new Set<Key>(), new Set<Key>(), new Set<Key>(), new Set<Key>()]
  const timed = new Map<Key, number>()
  let parkedKeys = 0
  let parkedChanges = 0
  let delayedKeys = 0
  let nextAt = Infinity

  const newPlace = (of: Pick<Place, 'line' | 'reason'>): Place => Object.assign(new Set<Key>(), of)

  function lineOf(route: Route): OwnLine {
    const name = reasonOfRoute(route)
    const known = lines.get(name)
    if (known !== undefined) return known
    const line = {
      ...route,
      name,
      loaded: newPlace({ line: name }),
      prefetching: newPlace({ line: name }),
      parked: newPlace({ line: name, reason: name }),
    }
    lines.set(name, line)
    active.add(line)
    if (route.isLive) liveLines.add(line)
    return line
  }

  function placeOf(key: Key): Place {
    const { turn, source, queue, inFlight } = key
    if (turn.is === 'publishing') return busy
    if (queue.length > 0 && turn.is === 'waiting') {
      const line = lineOf(turn.route)
      active.add(line)
      return line.loaded
    }
    if (queue.length > 0) return filled
    if (inFlight > 0) return busy
    if (turn.is === 'prefetching') return lineOf(turn.route).prefetching
    if (turn.is === 'waiting') return lineOf(turn.route).parked
    const reason = reasonOf(key)
    if (reason !== undefined) return parked.get(reason) ?? newPlace({ reason })
    return source.is === 'woken' ? woken : toRead
  }

  function leave(key: Key, place: Place | undefined): void {
    if (place === undefined) return
    const { reason } = place
    place.delete(key)
    if (reason !== undefined) {
      parkedKeys -= 1
      parkedChanges += 1
      if (reason.startsWith('delayed')) delayedKeys -= 1
      timed.delete(key)
      if (place.size === 0) parked.delete(reason)
    }
    const line = place.line && lines.get(place.line)
    if (line === undefined) return
    if (place === line.prefetching) toRead.delete(key)
    if (line.loaded.size + line.prefetching.size + line.parked.size > 0) return
    lines.delete(line.name)
    active.delete(line)
    liveLines.delete(line)
  }

  function park(key: Key, place: Place, reason: Reason): void {
    parked.set(reason, place)
    parkedKeys += 1
    parkedChanges += 1
    if (reason.startsWith('delayed')) delayedKeys += 1
    const until = 'until' in key.source ? key.source.until : Infinity
    if (until < Infinity) timed.set(key, until)
    if (until >= nextAt) return
    nextAt = until
    onDue()
  }

  function yieldKey(key: Key): void {
    for (const place of [key.place, toRead]) if (place?.delete(key) === true) place.add(key)
  }

  return {
    lines,
    parked,
    filled,
    toRead,
    woken,
    active,
    liveLines,
    get hasDelayed() {
      return delayedKeys > 0
    },
    get hasParkedLine() {
      return lines.size > active.size || [...active].some((line) => line.parked.size > 0)
    },
    get parkedChanges() {
      return parkedChanges
    },
    get stuck() {
      return parkedKeys + woken.size
    },
    get nextAt() {
      return nextAt
    },
    put(key) {
      const from = key.place
      const to = placeOf(key)
      if (from === to) return
      // First, so that a line that the key stays in is never empty.
      to.add(key)
      leave(key, from)
      key.place = to
      if (to.reason !== undefined) park(key, to, to.reason)
      else if (to !== busy && key.queue.length === 0) {
        if (to !== woken) toRead.add(key)
        onDue()
      }
    },
    remove(key) {
      leave(key, key.place)
      key.place = undefined
    },
    withEvents: () => [...busy, ...filled, ...[...lines.values()].flatMap(({ loaded }) => [...loaded])],
    due(now) {
      if (now < nextAt) return []
      const due: Key[] = []
      nextAt = Infinity
      timed.forEach((until, key) => {
        if (until <= now) due.push(key)
        else nextAt = Math.min(nextAt, until)
      })
      return due
    },
    yieldKey,
    moveToFront(keys, move) {
      for (const key of keys) move(key)
      const moved = new Set(keys)
      for (const place of new Set(keys.map((key): Place | undefined => key.place)))
        if (place?.line !== undefined) for (const key of [...place]) if (!moved.has(key)) yieldKey(key)
    },
    yieldLine(line) {
      if (active.delete(line)) active.add(line)
    },
    rest: (line) => void active.delete(line),
    resume(line) {
      if (lines.get(line.name) === line) active.add(line)
    },
    counts() {
      const counts = { blocked: 0, uncounted: 0, destination: 0, reading: toRead.size + woken.size }
      for (const line of lines.values()) counts.destination += line.loaded.size + line.parked.size
      for (const [reason, { size, line }] of parked)
        if (line === undefined) counts[reason.startsWith('delayed') ? 'uncounted' : 'blocked'] += size
      return counts
    },
  }
}

/** The first items of a set, without a copy of all. */
export function firstOf<Item>(items: Iterable<Item>, count: number): Item[] {
  const first: Item[] = []
  for (const item of items) {
    if (first.length >= count) break
    first.push(item)
  }
  return first
}
