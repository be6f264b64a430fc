import { isDeepStrictEqual } from 'node:util'
import { firstLane, lastLane, slotCount, slotOf } from '../../contract/lane.ts'
import type { EventRow } from '../../storage/relay/event-row.ts'
import { firstEventsStatement, readFirstEvents } from '../../storage/relay/first-events.ts'
import type { Names } from '../../storage/names.ts'
import { maxEventsOfAKey, readKeyPages, readKeysStatement } from '../../storage/relay/read-keys.ts'
import { isOtherServer } from '../../storage/relay/server-name.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Key } from '../schedule/key.ts'
import type { Keys } from '../schedule/keys.ts'
import type { Limits } from '../limits.ts'
import type { ReadyKeys } from '../schedule/ready-keys.ts'
import type { Session } from '../../connection/session.ts'
import type { SlotTable } from '../lease/slot-table.ts'

export interface KeyReaderOptions {
  readonly session: Session
  readonly names: Names
  readonly topics: readonly string[] | null
  readonly limits: Limits
  readonly slots: SlotTable
  readonly keys: Keys
  readonly ready: ReadyKeys
  /** Whether the relay mostly waits for slow calls. */
  readonly isSlow: () => boolean
}

/** Reads the table by key, for what no poll returns. */
export interface KeyReader {
  /** Reads the keys that are due, and returns their number. */
  read(): Promise<number>
  /** Whether these copies are still the first events of their key, unchanged and ready. False if the database does not say. */
  readonly confirm: (key: Key, copies: readonly EventRow[]) => Promise<boolean>
  /** Continues the search for evicted keys with one statement, if it is due. */
  search(): Promise<void>
  /** No poll returns rows that were changed by hand, so the table is compared with memory, a few keys at a time. */
  sweep(): Promise<void>
}

/** The part of the queues that one statement may fill, and the part that slow keys get even when theirs are full. */
const partOfARead = 1 / 2
const leastPartOfARead = 1 / 20

/** Each evicted key that a statement meets is read before the next poll. So it meets few, unless they can be published soon. */
const partIfEvicted = 1 / 10

/** `server` is the one of the last poll. Answers of any other are dropped, and the next poll meets that server. */
export function createKeyReader(options: KeyReaderOptions, server: () => string | undefined): KeyReader {
  const { session, names, topics, limits, slots, keys, ready } = options
  const keysSql = readKeysStatement(names, limits.inlineBytes)
  const firstEventsSql = firstEventsStatement(names)
  let sweptTo = firstLane(0)

  async function run(statement: Statement): Promise<readonly Row[] | undefined> {
    keys.refresh()
    const { rows } = await session.run(statement)
    return isOtherServer(rows) ? undefined : rows
  }

  /** At least two, so that the answer shows whether a key has more than one. */
  function eventsOfEach(due: readonly Key[]): number {
    const free = limits.queue - (due.some(({ budget }) => budget === 'slow') ? keys.queued.slow : 0)
    const events = Math.max(free * partOfARead, limits.queue * leastPartOfARead)
    return Math.min(maxEventsOfAKey, Math.max(2, Math.ceil(events / due.length)))
  }

  async function readSome(): Promise<number> {
    const due = keys.due(performance.now())
    if (due.length === 0) return 0
    if (due.length >= limits.keysPerRead) limits.onReached?.('keysPerRead')
    const events = eventsOfEach(due)
    const epochs = due.map(({ slot }) => slots.epoch(slot))
    const lanes = due.map(({ lane }) => lane)
    const rows = await run(keysSql(lanes, events, topics, server()))
    if (rows === undefined) return due.length
    const now = performance.now()
    const pages = new Map(readKeyPages(rows, now).map((page) => [page.lane, page]))
    for (const [index, key] of due.entries())
      if (epochs[index] === slots.epoch(key.slot)) keys.read(key, pages.get(key.lane), events, now)
    ready.start(now)
    keys.trim(now)
    return due.length
  }

  /** Returns the lane at which to continue; undefined when the range has no more keys. */
  async function compare(from: string, to: string, count: number): Promise<string | undefined> {
    const rows = await run(firstEventsSql(from, to, count, server()))
    if (rows === undefined) return from
    const firsts = readFirstEvents(rows)
    for (const event of firsts) if (event.topic === null || topics?.includes(event.topic) !== false) keys.swept(event)
    const last = firsts[count - 1]?.lane
    return last === undefined || last === to ? undefined : String(BigInt(last) + 1n)
  }

  return {
    async read() {
      let read = 0
      // The last statement has room for woken keys. Keys that become due during these wait for the next poll.
      for (let left = keys.places.toRead.size; left >= 0; left -= limits.keysPerRead) read += await readSome()
      return read
    },
    async confirm({ lane }, copies) {
      // Not `run`: a poll may be in flight, which must not see a refresh. The next poll reports an error of this session.
      const answer = await session.run(keysSql([lane], copies.length, topics, server())).catch(() => undefined)
      if (answer === undefined || isOtherServer(answer.rows)) return false
      const [page] = readKeyPages(answer.rows)
      return (
        page?.waitsMs === null &&
        copies.every((copy, index) => isDeepStrictEqual({ ...copy, readAt: 0 }, page.rows[index]))
      )
    },
    async search() {
      const next = keys.evicted.next(performance.now())
      const count = Math.ceil(limits.keysPerRead * (options.isSlow() ? partIfEvicted : 1))
      if (next !== undefined) keys.evicted.searched(await compare(next.from, lastLane(next.slot), count))
    },
    async sweep() {
      const first = slots.usable().find((slot) => slot >= slotOf(sweptTo)) ?? slots.usable()[0]
      if (first === undefined) return
      let last = first
      while (slots.epoch(last + 1) !== undefined) last += 1
      const from = slotOf(sweptTo) === first ? sweptTo : firstLane(first)
      const count = Math.ceil(limits.keysPerRead * (keys.evicted.hasIn(first) ? partIfEvicted : 1))
      sweptTo = (await compare(from, lastLane(last), count)) ?? firstLane((last + 1) % slotCount)
    },
  }
}
