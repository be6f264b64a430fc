import { createAllowance } from '../../connection/allowance.ts'
import type { RelaySignal } from '../../contract/signals.ts'
import { sqlFault, sqlState } from '../../contract/sql-state.ts'
import { acknowledgeStatement } from '../../storage/relay/acknowledge.ts'
import type { Names } from '../../storage/names.ts'
import {
  type Acknowledged,
  readSettled,
  type SettleEntry,
  type Settled,
  settleStatement,
} from '../../storage/relay/settle.ts'
import { createPace, pause, retryPauseMs } from '../../connection/pace.ts'
import type { Session } from '../../connection/session.ts'

/** The outcomes of one batch that are being stored. */
export interface Settlement {
  readonly slot: number
  readonly epoch: string
  readonly entries: readonly SettleEntry[]
  /** Empty at first. The settler adds the ids whose outcome the table has taken. */
  readonly stored: Set<string>
  /**
   * The database refuses this outcome because of the row's values. Returns what to store instead, if anything is left.
   */
  readonly refused: (entry: SettleEntry, cause: unknown) => SettleEntry | undefined
  /**
   * Called once, when every entry is stored or void. `owned` is false when the slot belonged to another relay by then.
   */
  readonly done: (result: { readonly owned: boolean; readonly stored: ReadonlySet<string> }) => void
}

export interface Settler {
  readonly waiting: number
  push(settlement: Settlement): void
  /** Work waits for the outcomes that are here or about to come, so they must not wait for more. */
  readonly hurry: () => void
  /** Resolves when every outcome is stored. The caller must limit the wait. */
  idle(): Promise<void>
}

export interface SettlerOptions {
  readonly session: Session
  readonly names: Names
  readonly group: string
  readonly owner: () => string
  readonly emit: (signal: RelaySignal) => void
  readonly stopped: AbortSignal
  /** This many acknowledgements do not wait for more. */
  readonly enough: number
  /** Whether any publish call is running. */
  readonly isPublishing: () => boolean
  /** What happens to an acknowledged event. */
  readonly acknowledged: () => Acknowledged
}

/** Events in one statement. Larger batches gain nothing more and hold their row locks longer. */
const maxBatch = 2000

/**
 * Acknowledged events are saved in this many statements if there are enough of them. The copy of a changed row costs
 * less WAL if its page has room, which comes from rows of the page that an earlier statement changed: 409 bytes an
 * event, and 471 in a single statement. Divided by slot, because the events of a key must be saved in order: an event
 * published again after a crash is then followed by all later ones of its key.
 */
const parts = 8
const minToDivide = 400

/** How long to wait before settling a row again that another session has locked. */
const lockedPauseMs = 20

/** How long after a locked row batches use the slower statement that skips locked rows. */
const cautiousMs = 2000

/** How long to wait before storing an outcome again that the database refused: an operator has to fix the table. */
const refusedPauseMs = 2000

/** Under a steady load, acknowledgements wait this long for others, in ms. A kill publishes those that wait again. */
const storeEveryMs = 1000

/**
 * Collects outcomes and stores them in batches, one statement at a time; outcomes that arrive during a statement form
 * the next batch. A few acknowledgements that nothing waits for may wait for more.
 * A batch whose answer was lost is sent again unchanged: the statement counts nothing twice.
 */
export function createSettler(options: SettlerOptions): Settler {
  const { session, names, group, owner, emit, stopped, acknowledged, enough } = options
  const formsOf = (statement: typeof settleStatement): Record<Acknowledged, ReturnType<typeof settleStatement>> => ({
    kept: statement(names, 'kept'),
    deleted: statement(names, 'deleted'),
    skipped: statement(names, 'skipped'),
  })
  const settleSql = formsOf(settleStatement)
  const acknowledgeSql = formsOf(acknowledgeStatement)
  let queue: Settlement[] = []
  let queuedEvents = 0
  let active = false
  let isHurried = false
  let wasFull = false
  const allowance = createAllowance(storeEveryMs)
  const pace = createPace()
  stopped.addEventListener('abort', pace.wake)
  let parked = 0
  let isFailing = false
  /** Another session had a row locked: until then batches skip locked rows. */
  let lockedUntil = 0
  const idleWaiters = new Set<() => void>()

  function reportFailure(cause: unknown): void {
    emit({ kind: 'database', use: 'settle', ok: false, cause })
    isFailing = true
  }

  function recovered(): void {
    if (isFailing) emit({ kind: 'database', use: 'settle', ok: true, cause: undefined })
    isFailing = false
  }

  function waitMs(): number {
    const isEndOfBacklog = wasFull && !options.isPublishing()
    const isDue = isHurried || queuedEvents >= enough || isEndOfBacklog || idleWaiters.size > 0
    return isDue ? 0 : allowance.waitMs(performance.now())
  }

  async function work(): Promise<void> {
    while (queue.length > 0 && !stopped.aborted) {
      const ms = waitMs()
      if (ms > 0) await pace.wait(ms)
      // One turn of the event loop collects more outcomes.
      await new Promise((resolve) => setImmediate(resolve))
      if (waitMs() > 0) continue
      wasFull = queuedEvents >= enough
      allowance.take(performance.now())
      const batch = takeBatch()
      isHurried &&= queue.length > 0
      for (const part of divide(batch)) await write(part)
    }
    active = false
    notifyIdle()
  }

  function add(item: Settlement): void {
    queue.push(item)
    queuedEvents += item.entries.length
    isHurried ||= !isPlain(item)
    if (!active) {
      active = true
      void work()
    } else if (waitMs() === 0) pace.wake()
  }

  function hurry(): void {
    isHurried = true
    pace.wake()
  }

  /** As many as fit, all with a failure or all without: entries without one use a cheaper statement. */
  function takeBatch(): Settlement[] {
    const batch: Settlement[] = []
    const rest: Settlement[] = []
    const plain = queue[0] !== undefined && isPlain(queue[0])
    let events = 0
    for (const item of queue) {
      const fits = batch.length === 0 || events + item.entries.length <= maxBatch
      if (!fits || isPlain(item) !== plain) rest.push(item)
      else {
        batch.push(item)
        events += item.entries.length
      }
    }
    queue = rest
    queuedEvents -= events
    return batch
  }

  async function write(batch: readonly Settlement[]): Promise<void> {
    const plain = batch.every(isPlain)
    for (let failures = 0; ; failures++) {
      const started = performance.now()
      const direct = plain && started > lockedUntil
      try {
        const entries = batch.flatMap((item) => item.entries)
        const toStatement = (direct ? acknowledgeSql : settleSql)[acknowledged()]
        const { rows } = await session.run(toStatement({ group, owner: owner(), slots: slotsOf(batch), entries }))
        recovered()
        apply(batch, readSettled(rows), performance.now() - started)
        return
      } catch (error) {
        if (direct && sqlFault(error) === 'locked') {
          lockedUntil = performance.now() + cautiousMs
          continue
        }
        if (sqlFault(error) === 'statement') return isolate(batch, error)
        if (!stopped.aborted) reportFailure(error)
        if (!(await pause(retryPauseMs(failures), stopped))) return
      }
    }
  }

  /** The statement is refused because of one row: halve the batch until that row is alone. */
  async function isolate(batch: readonly Settlement[], error: unknown): Promise<void> {
    const [item] = batch
    if (item === undefined) return
    if (batch.length > 1) {
      const middle = Math.ceil(batch.length / 2)
      await write(batch.slice(0, middle))
      await write(batch.slice(middle))
      return
    }
    if (item.entries.length > 1) {
      for (const part of split(item)) await write([part])
      return
    }
    const [entry] = item.entries
    // Value (22), constraint (23) and limit (54) errors repeat; any other may be temporary.
    const instead =
      entry !== undefined && /^(22|23|54)/.test(sqlState(error) ?? '') ? item.refused(entry, error) : undefined
    if (instead !== undefined) {
      await write([{ ...item, entries: [instead] }])
      return
    }
    reportFailure(error)
    park(item, refusedPauseMs)
  }

  function apply(batch: readonly Settlement[], settled: Settled, durationMs: number): void {
    let failed = 0
    for (const item of batch) {
      const owned = settled.owned.has(item.slot)
      const locked = item.entries.filter(({ id }) => !settled.closed.has(id))
      for (const { id, failure } of item.entries) {
        if (!(failure === undefined ? settled.published : settled.counted).has(id)) continue
        item.stored.add(id)
        if (failure?.end !== undefined) failed += 1
      }
      if (locked.length > 0) park({ ...item, entries: locked }, lockedPauseMs)
      else item.done({ owned, stored: item.stored })
    }
    const failedAttempts = settled.counted.size
    emit({
      kind: 'settled',
      published: settled.published.size,
      failedAttempts,
      failed,
      durationMs,
      // eslint-disable-next-line @typescript-eslint/no-deprecated -- the old field stays
      counted: failedAttempts,
    })
  }

  /** Queues an item again after a delay. It joins the next batch, so one row delays no other. */
  function park(item: Settlement, ms: number): void {
    parked += 1
    void pause(ms, stopped).then((waited) => {
      parked -= 1
      if (waited) add(item)
      hurry()
      notifyIdle()
    })
  }

  function notifyIdle(): void {
    if (queue.length > 0 || active || parked > 0) return
    for (const resolve of idleWaiters) resolve()
    idleWaiters.clear()
  }

  return {
    get waiting() {
      return queue.length + parked + (active ? 1 : 0)
    },
    push: add,
    hurry,
    idle: () =>
      new Promise((resolve) => {
        idleWaiters.add(resolve)
        pace.wake()
        notifyIdle()
      }),
  }
}

/** One item per entry; the whole is done when its last entry is, in any order. */
function split(item: Settlement): Settlement[] {
  let left = item.entries.length
  let whole = true
  return item.entries.map((entry) => ({
    ...item,
    entries: [entry],
    done({ owned, stored }) {
      left -= 1
      whole &&= owned
      if (left === 0) item.done({ owned: whole, stored })
    },
  }))
}

function divide(batch: Settlement[]): Settlement[][] {
  const events = batch.reduce((sum, { entries }) => sum + entries.length, 0)
  if (events < minToDivide || !batch.every(isPlain)) return [batch]
  return Array.from({ length: parts }, (_, part) => batch.filter(({ slot }) => slot % parts === part)).filter(
    (items) => items.length > 0,
  )
}

function isPlain({ entries }: Settlement): boolean {
  return entries.every(({ failure }) => failure === undefined)
}

function slotsOf(batch: readonly Settlement[]): { slot: number; epoch: string }[] {
  const slots = new Map(batch.map(({ slot, epoch }) => [`${String(slot)}:${epoch}`, { slot, epoch }]))
  return [...slots.values()]
}
