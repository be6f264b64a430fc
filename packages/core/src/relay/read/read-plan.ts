export interface ReadPlanOptions {
  readonly pollLimit: number
  readonly patienceMs: number
}

/** What the keys in memory leave for more events. */
export interface QueueState {
  readonly isFull: boolean
  /** Most events at the publisher are in slow calls. */
  readonly isSlow: boolean
  /** Every key waits for the same thing. To read past the waiting keys would then help no other. */
  readonly allWait: boolean
}

/** With enough events in memory, only the newest are read, at this interval. */
const aheadEveryMs = 50
/** Interval for retrying due events that another session has locked. */
const dueRetryMs = 200
/** One part in five of each page is for the newest events. */
const partAhead = 5
const minAhead = 10
/** Full pages to read before their keys start, so several events of a key share a call. */
const pagesTogether = 3
/** Events count as new for one to two times this long. */
const newMs = 1000

/** Decides which statement the reader sends next, and how much it asks for. No I/O and no clock. */
export class ReadPlan {
  readonly #options: ReadPlanOptions
  #isBacklog = false
  #pages = 0
  /** The first transactions of the last two seconds. */
  #newFrom = { before: '0', last: '0', atMs: 0 }
  #dueAt = Infinity
  #dueNotBefore = 0
  /** Rows to poll before more events are made due. Retries have low ids, so they could fill every page. */
  #rowsBeforeDue = 0
  #polledAt = 0
  #fullSince = Infinity

  constructor(options: ReadPlanOptions) {
    this.#options = options
  }

  /** The last poll was cut, so there is more to read. */
  get isBacklog(): boolean {
    return this.#isBacklog
  }

  /** Whether keys wait for more pages before they start. */
  get collectsPages(): boolean {
    return this.#pages > 0
  }

  /** How many of the newest events a poll reads next to its page, so that a backlog does not delay them. */
  get ahead(): number {
    return this.#isBacklog ? Math.max(minAhead, Math.floor(this.#options.pollLimit / partAhead)) : 0
  }

  /** The first transaction whose events count as new. */
  get newFrom(): string {
    return this.#newFrom.before
  }

  /** When the next delayed or retrying event is to be made pending. */
  get dueAt(): number {
    return this.#dueAt
  }

  /** When a backlog is polled again at the latest. */
  get pollAt(): number {
    return this.#polledAt + aheadEveryMs
  }

  madeDue(events: number, now: number): void {
    this.#dueNotBefore = events > 0 ? 0 : now + dueRetryMs
    this.#rowsBeforeDue = 2 * events
    this.#dueAt = Infinity
  }

  /** Whether to drop the events of the keys that keep memory full. They must not delay the events behind theirs. */
  passesSlowKeys({ isFull, isSlow, allWait }: QueueState, now: number): boolean {
    // Thousands of slow calls make a little room all the time.
    const waits = (isFull || (this.#isBacklog && isSlow)) && !allWait
    this.#fullSince = waits ? Math.min(this.#fullSince, now) : Infinity
    if (now < this.#fullSince + this.#options.patienceMs || !isFull) return false
    this.#fullSince = Infinity
    return true
  }

  /** How many events to poll for now. Without room, a backlog moves by one event, and only at times. */
  pageSize({ hasRoom }: { readonly hasRoom: boolean }, now: number): number {
    const isPaging = !this.#isBacklog || hasRoom
    if (!isPaging && now < this.pollAt) return 0
    this.#polledAt = now
    return isPaging ? this.#options.pollLimit : 1
  }

  polled(
    poll: { readonly asked: number; readonly isCut: boolean; readonly nextDueMs: number | null; readonly xmax: bigint },
    now: number,
  ): void {
    const { last, atMs } = this.#newFrom
    if (now > atMs + newMs) this.#newFrom = { before: last, last: String(poll.xmax), atMs: now }
    this.#isBacklog = poll.isCut
    this.#rowsBeforeDue = poll.isCut ? this.#rowsBeforeDue - poll.asked : 0
    const waits = poll.nextDueMs === null || this.#rowsBeforeDue > 0
    this.#dueAt = waits ? Infinity : Math.max(now + poll.nextDueMs, this.#dueNotBefore)
  }

  /** The events of a poll are in memory. */
  pageRead({ hasRoom }: { readonly hasRoom: boolean }): void {
    this.#pages = this.#isBacklog && hasRoom ? (this.#pages + 1) % pagesTogether : 0
  }
}
