import { slotOf } from '../../contract/lane.ts'
import type { RelaySignal } from '../../contract/signals.ts'
import { sqlFault } from '../../contract/sql-state.ts'
import { beginSlotsStatement, readSlotsBegin, type SlotsBegin } from '../../storage/relay/begin-slots.ts'
import { dueStatement } from '../../storage/relay/due.ts'
import { type Polled, type PollParameters, pollStatement, readPolled } from '../../storage/relay/poll.ts'
import { isOrdinary, type LastPoll, readShortPoll, shortPollStatement } from '../../storage/relay/short-poll.ts'
import { createKeyReader, type KeyReader, type KeyReaderOptions } from './key-reader.ts'
import { createSlotGroups } from './slot-groups.ts'
import { decideBeginning } from './survey.ts'

export interface ReaderOptions extends KeyReaderOptions {
  /** What every key waits for, if anything. To read past the waiting keys would then help no other. */
  readonly commonWait: () => 'publisher' | 'database' | undefined
  /** Rejects when this server's outbox must not be published. */
  readonly checkServer: () => Promise<void>
  /** Whether events are in flight, or their outcomes being stored. */
  readonly isBusy: () => boolean
  /** Gained slots have more pending events than one poll returns. */
  readonly onBacklog: () => void
  /** A poll found events in these slots that were never tried. */
  readonly onFound: (slots: readonly number[]) => void
  readonly emit: (signal: RelaySignal) => void
  readonly pollLimit: number
  readonly sweepIntervalMs: number
}

/** The result of one round of reading. */
export interface StepResult {
  /** There may be more work, so the next step should follow immediately. */
  readonly worked: boolean
  /** How long the loop may wait before something is due, in ms. */
  readonly waitMs: number
  /** Nothing that this relay could publish is pending, and nothing is due. */
  readonly idle: boolean
}

export interface Reader extends Pick<KeyReader, 'confirm'> {
  /** One round of reading. Rejects when the database is unusable; the next step starts again. */
  step(): Promise<StepResult>
  /** It waits for room in memory before it reads more. */
  readonly wantsRoom: boolean
  /** Whether the slot of an event follows from its topic and key, as wake-ups assume. */
  readonly ordersByKey: boolean
}

/** With enough events in memory, only the newest are read, at this interval. */
const aheadEveryMs = 50
/** A survey returns no rows, so it passes more of them than a poll in the same time. */
const scansOfASurvey = 5
/** Interval for retrying due events that another session has locked. */
const dueRetryMs = 200
/** One part in five of each page is for the newest events. */
const partAhead = 5
/** Full pages to read before their keys start, so several events of a key share a call. */
const pagesTogether = 3
const minAhead = 10
/** Events count as new for one to two times this long. */
const newMs = 1000

export function createReader(options: ReaderOptions): Reader {
  const { session, names, topics, limits, slots, keys, ready, emit } = options
  const { places, evicted } = keys
  const pollSql = pollStatement(names, limits)
  const shortPollSql = shortPollStatement(names, limits, options.pollLimit)
  const beginSql = beginSlotsStatement(names)
  const dueSql = dueStatement(names)
  const groups = createSlotGroups((slot) => slots.epoch(slot))
  const byKey = createKeyReader(options, () => server)
  let server: string | undefined
  let isChecked = true
  let xmax = 0n
  let changes: string | undefined
  /** Gained slots whose pending events are being located, with the parts that were read so far. */
  let survey: { readonly gained: ReadonlyMap<number, string>; readonly parts: SlotsBegin[] } | undefined
  /** The last poll, if a short one may follow it. */
  let ordinary: LastPoll | undefined
  let ordersByKey = false
  let truncated = false
  let hasFound = false
  let pages = 0
  /** The first transactions of the last two seconds. */
  let newFrom = { before: '0', last: '0', atMs: 0 }
  /** When the next event is due, from the last poll. */
  let dueAt = Infinity
  let dueNotBefore = 0
  /** Rows to poll before more events are made due. Retries have low ids, so they could fill every page. */
  let rowsBeforeDue = 0
  let wantsRoom = false
  let polledAt = 0
  let waitingSince = Infinity
  let sweepAt = 0

  /** False when an answer comes from another server, or from this one after a crash. All that was read is then void. */
  function meet(answer: { readonly server: string; readonly snapshot: string }): boolean {
    const isSame = answer.server === (server ?? answer.server) && xmaxOf(answer.snapshot) >= xmax
    server = answer.server
    xmax = xmaxOf(answer.snapshot)
    if (isSame) return true
    keys.changed([], performance.now())
    groups.clear()
    survey = ordinary = undefined
    isChecked = false
    return false
  }

  /** Reads one more part of the survey, so that other slots are polled in between. After the last, polls include its slots. */
  async function begin(unknown: ReadonlyMap<number, string>): Promise<void> {
    survey ??= { gained: unknown, parts: [] }
    const { gained, parts } = survey
    const statement = beginSql([...gained.keys()], topics, limits.scan * scansOfASurvey, parts.at(-1)?.next)
    const part = readSlotsBegin((await session.run(statement)).rows)
    if (!meet(part)) return
    parts.push(part)
    if (part.next !== null) return limits.onReached?.('scan')
    survey = undefined
    // What changed since the first part is late in its snapshot.
    const { snapshot, lastId, hasMoreHeld } = parts[0] ?? part
    const ranges = parts.flatMap((each) => each.ranges)
    const { first, searched } = decideBeginning(ranges, lastId, limits.scan)
    if (ranges.reduce((sum, { events }) => sum + events, 0) > options.pollLimit) options.onBacklog()
    keys.slotsLost(new Set(gained.keys()))
    groups.begin(gained, first, snapshot)
    search(hasMoreHeld ? gained.keys() : searched)
  }

  function search(unread: Iterable<number>): void {
    for (const slot of unread) {
      limits.onReached?.('scan')
      evicted.add(slot, 'unread', performance.now())
    }
  }

  async function ask(parameters: PollParameters): Promise<Polled> {
    const last = ordinary
    ordinary = undefined
    const short = last && shortPollSql(parameters, last)
    const polled =
      (short && readShortPoll((await session.run(short)).rows, last, parameters.page, performance.now())) ??
      readPolled((await session.run(pollSql(parameters))).rows, performance.now())
    if (isOrdinary(polled)) ordinary = { changes: polled.changes, sequence: polled.sequence }
    return polled
  }

  /** Returns 1 if the next poll should follow immediately. */
  async function poll(events: number): Promise<number> {
    const began = performance.now()
    keys.refresh()
    const polledGroups = groups.polled()
    const page = Math.ceil(events / Math.max(1, polledGroups.length))
    const ahead = truncated ? Math.max(minAhead, Math.floor(options.pollLimit / partAhead)) : 0
    // Behind stuck keys, a key with a new event is read separately. In a backlog that moves, pages are cheaper.
    const anyAhead =
      truncated && (places.stuck >= limits.queue || [...places.lines.values()].some(({ parked }) => parked.size > 0))
    const polled = await ask({ groups: polledGroups, topics, page, ahead, anyAhead, newFrom: newFrom.before, changes })
    const now = polled.readAt
    if (!meet(polled)) return 1
    changes = polled.changes
    ordersByKey = polled.ordering === 'key'
    if (polled.pausedTopics !== null) keys.changed(polled.pausedTopics, now)
    if (now > newFrom.atMs + newMs) newFrom = { before: newFrom.last, last: String(xmax), atMs: now }
    const accepted = groups.accept(polled, page)
    truncated = accepted.truncated
    rowsBeforeDue = truncated ? rowsBeforeDue - events : 0
    dueAt = polled.nextDueMs === null || rowsBeforeDue > 0 ? Infinity : Math.max(now + polled.nextDueMs, dueNotBefore)
    keys.slotsLost(accepted.skipped)
    search(accepted.skipped)
    const taken = accepted.arrivals.filter((arrival) => keys.arrived(arrival, now))
    hasFound = taken.length > 0
    if (!truncated) options.onFound(taken.filter(({ row }) => row.attempts === 0).map(({ lane }) => slotOf(lane)))
    startFilled()
    const lanes = new Set(accepted.arrivals.map(({ lane }) => lane)).size
    const hasMore = truncated || survey !== undefined
    // eslint-disable-next-line @typescript-eslint/no-deprecated -- the old field stays
    emit({ kind: 'found', lanes, durationMs: now - began, truncated: hasMore, hit: hasMore })
    return truncated ? 1 : 0
  }

  /** Keys start only when the whole answer was read, or they would publish its beginning alone. */
  function startFilled(): void {
    const filled = [...places.filled]
    // By hash and not by id: marking neighbours in one statement finds no room in their page, and costs 10 % more WAL.
    if (pages > 0) filled.sort((a, b) => (a.lane < b.lane ? -1 : 1))
    pages = truncated && hasRoom() ? (pages + 1) % pagesTogether : 0
    // The next pages add nothing to a key that is not polled.
    for (const key of filled) if (pages === 0 || key.source.is !== 'polled') keys.lineUp(key)
    const now = performance.now()
    ready.start(now)
    keys.trim(now)
  }

  const isFull = (): boolean => keys.queued.usual >= limits.queue

  /** Whether to read more of a backlog. */
  const hasRoom = (): boolean => !isFull() && (places.lines.size === 0 || options.commonWait() !== 'publisher')

  /** Keys that keep the queues full must not delay the events behind theirs. */
  function passSlowKeys(now: number): void {
    // Thousands of slow calls make a little room all the time.
    const waits = isFull() || (truncated && options.isSlow())
    waitingSince = waits && options.commonWait() === undefined ? Math.min(waitingSince, now) : Infinity
    if (now < waitingSince + limits.patienceMs || !isFull()) return
    keys.shed('usual')
    waitingSince = Infinity
  }

  /** Makes due events pending. A table that another session has locked can still be read. */
  async function stampDue(): Promise<number> {
    let stamped = 0
    try {
      stamped = (await session.run(dueSql())).affected
    } catch (error) {
      if (sqlFault(error) !== 'locked') throw error
    }
    dueNotBefore = stamped > 0 ? 0 : performance.now() + dueRetryMs
    rowsBeforeDue = 2 * stamped
    dueAt = Infinity
    return stamped
  }

  /** False while slots wait for their first read. */
  const isReading = (): boolean => groups.unknown(slots.usable()).size === 0

  /** Polls all slots, and returns how much work that found. */
  async function pollSlots(): Promise<number> {
    const stamped = performance.now() >= dueAt ? await stampDue() : 0
    const now = performance.now()
    passSlowKeys(now)
    const isPaging = !truncated || hasRoom()
    if (!isPaging && now < polledAt + aheadEveryMs) return stamped
    polledAt = now
    return stamped + (await poll(isPaging ? options.pollLimit : 1))
  }

  async function readKeys(): Promise<number> {
    const read = await byKey.read()
    // In a backlog it would find the keys that polls are about to read.
    if (performance.now() >= sweepAt && isReading() && !truncated) {
      await byKey.sweep()
      sweepAt = performance.now() + options.sweepIntervalMs
    }
    if (!hasRoom() || !isSearching()) return read
    await byKey.search()
    // Before the next poll, or its keys would be read behind these.
    return read + (await byKey.read()) + 1
  }

  const isSearching = (): boolean => evicted.isDue(performance.now())
  const isOnCheckedServer = (): boolean => isChecked

  async function round(): Promise<StepResult> {
    if (!isChecked) await options.checkServer()
    isChecked = true
    keys.slotsLost(groups.dropLost())
    // Only now, so that a slot that is kept after all is read from the start.
    slots.keepStuck(performance.now())
    const gained = groups.unknown(slots.usable())
    if (gained.size > 0) await begin(gained)
    let worked = isOnCheckedServer() ? await pollSlots() : 0
    worked += isOnCheckedServer() ? await readKeys() : 1
    const end = performance.now()
    const { reading, uncounted } = places.counts()
    wantsRoom = truncated || isSearching()
    const hasMore = !isReading() || reading > 0 || (wantsRoom && hasRoom())
    return {
      worked: worked > 0 || hasMore,
      waitMs: Math.max(0, Math.min(dueAt, places.nextAt, wantsRoom ? polledAt + aheadEveryMs : Infinity) - end),
      idle: worked === 0 && !hasFound && !hasMore && !wantsRoom && uncounted === 0 && !options.isBusy() && dueAt > end,
    }
  }

  return {
    step: round,
    confirm: async (key, rows) => isChecked && (await byKey.confirm(key, rows)),
    get ordersByKey() {
      return ordersByKey
    },
    get wantsRoom() {
      return wantsRoom && hasRoom()
    },
  }
}

function xmaxOf(snapshot: string): bigint {
  return BigInt(snapshot.split(':')[1] ?? '0')
}
