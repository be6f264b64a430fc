import type { InFlight } from './in-flight.ts'
import type { Key } from './key.ts'
import type { Keys } from './keys.ts'
import { firstOf, type Line } from './places.ts'
import type { Limits } from '../limits.ts'
import type { Breakers } from './breaker.ts'
import { readLineName } from './line-name.ts'

/** Gives the keys that wait for a destination their turns. Parked keys prefetch their events shortly before theirs. */
export interface ReadyKeys {
  /** Starts as many keys as there is room for. Returns when an unavailable destination may be probed next. */
  start(now: number): number
}

export interface ReadyKeysOptions {
  readonly limits: Limits
  readonly keys: Keys
  readonly inFlight: InFlight
  readonly breakers: Breakers
  /** False while nothing may be published: no connection, no lease, or the relay is stopping. */
  readonly mayPublish: () => boolean
  /** Whether the next events of a key are still those of the table, and this relay's to publish. */
  readonly isCurrent: (key: Key, now: number) => boolean
  /** False while a key has to wait for other events of slots whose owners crashed. */
  readonly mayRun: (key: Key, now: number) => boolean
  readonly run: (key: Key, destination: string) => void
}

/** Keys to check when there is no room for the first ones. */
const maxPassed = 100

/** All lines together read this part of the queues before there is room, so that one statement serves many calls. */
const partReadEarly = 1 / 4

export function createReadyKeys(options: ReadyKeysOptions): ReadyKeys {
  const { limits, keys, inFlight, breakers, mayPublish, isCurrent, mayRun, run } = options
  const { places } = keys
  /** Lines whose next events were too large for their room. To read more of their keys would only fill memory. */
  const tooLarge = new WeakMap<Line, { readonly bytes: number; readonly keys: number; readonly at: number }>()

  /** To try the same keys of 100 such lines after every answer took a quarter of a core. */
  function isStillTooLarge(destination: string, line: Line, now: number): boolean {
    const last = tooLarge.get(line)
    if (last === undefined || last.bytes === 0 || now > last.at + limits.slowMs) return false
    return last.bytes === inFlight.bytesOf(destination) && last.keys === line.loaded.size && last.keys < maxPassed
  }

  function start(name: string, line: Line, now: number): void {
    const { destination, topic } = readLineName(name)
    if (isStillTooLarge(destination, line, now)) return
    const passed: Key[] = []
    let started = 0
    for (const key of line.loaded) {
      if (inFlight.roomFor(destination, topic) <= 0 || passed.length >= maxPassed) break
      if (!mayRun(key, now)) passed.push(key)
      else if (inFlight.fitting(key, destination).length === 0) {
        tooLarge.set(line, { bytes: inFlight.bytesOf(destination), keys: line.loaded.size, at: now })
        passed.push(key)
      } else if (!isCurrent(key, now)) {
        // The keys behind it are read with it, so that all keep their order. Otherwise retries that hang, whose copies are always
        // newer, would take every turn.
        places.moveToFront([...line.loaded].slice(passed.length), (each) => keys.readAgain(each))
        break
      } else {
        tooLarge.delete(line)
        run(key, destination)
        started += 1
      }
    }
    if (passed.length >= maxPassed) for (const key of passed) places.yieldKey(key)
    if (started > 0) places.yieldLine(name)
    if (line.parked.size > 0) prefetch(destination, topic, line)
  }

  function prefetch(destination: string, topic: string | undefined, line: Line): void {
    const bytes = inFlight.bytesOf(destination)
    const room = bytes > 0 && tooLarge.get(line)?.bytes === bytes ? 0 : inFlight.roomFor(destination, topic)
    const early = Math.floor((limits.queue * partReadEarly) / places.lines.size)
    const wanted = Math.min(Math.max(room, early), limits.keysPerRead)
    const coming = line.loaded.size + line.prefetching.size
    if (coming <= wanted / 2) for (const key of firstOf(line.parked, wanted - coming)) keys.readAgain(key)
  }

  /** While a destination is unavailable, one key at a time probes it. The others keep no events. */
  function probe(name: string, line: Line, now: number): number {
    const { destination } = readLineName(name)
    const [key, ...others] = line.loaded
    for (const other of others) keys.park(other)
    const at = breakers.probeAt(destination)
    if (at > now) return at
    if (key !== undefined) {
      if (!mayRun(key, now) || inFlight.fitting(key, destination).length === 0) return Infinity
      if (!isCurrent(key, now)) keys.readAgain(key)
      // It was the last probe: the next is another key, in case its own event is the cause.
      else if (breakers.admit(destination, key.lane, now) === 'wait') keys.park(key)
      else {
        run(key, destination)
        places.yieldLine(name)
        return Infinity
      }
    }
    if (line.prefetching.size === 0) for (const next of firstOf(line.parked, 1)) keys.readAgain(next)
    return Infinity
  }

  return {
    start(now) {
      let probeAt = Infinity
      if (!mayPublish()) return probeAt
      // A copy, because a line that starts a key moves to the end.
      for (const [name, line] of [...places.lines]) {
        if (breakers.closed(readLineName(name).destination)) start(name, line, now)
        else probeAt = Math.min(probeAt, probe(name, line, now))
      }
      return probeAt
    },
  }
}
