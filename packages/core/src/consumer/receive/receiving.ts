import { randomUUID } from 'node:crypto'
import { setMaxListeners } from 'node:events'
import { isDeepStrictEqual } from 'node:util'
import { retryPauseMs } from '../../postgres/connection/pace.ts'
import { firstAbort, orAbort, sleep, withDeadline, within } from '../../kit/waits.ts'
import { OutboxError } from '../../contract/errors.ts'
import type { CountWaiting, ReceivedMessage, Receiver } from '../../contract/receiver.ts'
import { reconnectPauseMs } from '../../kit/reconnect.ts'
import type { BrokerBacklog, ReceiverStatus } from '../../contract/relay-state.ts'
import { BacklogCounts } from './backlog-counts.ts'
import type { InboxWriter } from './inbox-writer.ts'
import { damageReport } from './received-event.ts'
import type { ReceiverSignal } from '../signals.ts'

export interface ReceiverHealth {
  readonly status: ReceiverStatus
  /** How long it has had this status, in ms. */
  readonly forMs: number
  /** The latest error that causes the status. */
  readonly cause: unknown
  /** What waited at the broker at the last count, about every 10 s. Absent while it is unknown. */
  readonly backlog?: BrokerBacklog
}

/** Moves messages from the broker to the inbox, from one start to its stop. */
export interface Receiving {
  /**
   * Resolves when the first check has passed, has failed for a reason that may pass, or takes long.
   *
   * @throws OutboxError QUEUE_UNSAFE
   */
  check(): Promise<void>
  /** Receives and reconnects until the stop. Resolves when the last connection has ended. Never rejects. */
  run(): Promise<void>
  health(): ReceiverHealth
}

export interface ReceivingOptions {
  readonly name: string
  readonly owner: string | undefined
  readonly receiver: Receiver
  readonly startAt: (() => Promise<Date>) | undefined
  readonly writer: InboxWriter
  /** Whether keys wait for a handler. If none does, more messages may be work for one that is idle. */
  readonly isBusy: () => boolean
  readonly emit: (signal: ReceiverSignal) => void
  readonly notice: (what: string, fix: string, outdated?: AbortSignal) => void
  readonly onDamage: (what: string, fix: string) => void
  readonly stopped: AbortSignal
}

const checkMs = 30_000
/** A start does not wait longer for the first check: the inbox has work while the broker is silent. */
const firstCheckMs = 10_000
/** The time until the first count of a connection, and between the counts after a fault. */
const provenMs = 2000
const countEveryMs = 10_000
/** A replica that is not the active one may never see progress. After this long its connection counts as working. */
const doubtedMs = 60_000
/** An operator has to change the queue. */
const refusedPauseMs = 5000
const fullPauseMs = 20

/** One call of `receive`. */
interface Reception {
  readonly signal: AbortSignal
  count?: CountWaiting
  received: number
  hasNewEvents: boolean
}

const isRefusal = (error: unknown): boolean => error instanceof OutboxError && error.code === 'QUEUE_UNSAFE'

export function createReceiving(options: ReceivingOptions): Receiving {
  const { name, owner, receiver, writer, isBusy, emit, notice, stopped } = options
  let now = { status: 'connecting' as ReceiverStatus, since: performance.now(), cause: undefined as unknown }
  let failures = 0
  let startAt: Date | undefined
  let backlog: BrokerBacklog | undefined
  const isDoubted = (): boolean => now.status === 'connecting' || now.status === 'refused'
  /** The check of the start, for the first connection. */
  let checking: Promise<void> | undefined

  function become(status: ReceiverStatus, cause?: unknown): void {
    if (stopped.aborted) return
    const before = now
    now = { status, since: status === before.status ? before.since : performance.now(), cause }
    if (status === 'receiving') failures = 0
    if (status !== before.status || (before.cause === undefined && cause !== undefined))
      emit({ kind: 'receiver', status, cause })
  }

  /** A batch that went back to the broker would use up its delivery limit, so only the end of its connection ends the wait. */
  async function store(messages: readonly ReceivedMessage[], reception: Reception): Promise<void> {
    const { signal, count } = reception
    for (let faults = 0; ; ) {
      signal.throwIfAborted()
      try {
        if (isBusy() && (await orAbort(writer.isFull(), signal))) {
          become('full')
          await sleep(fullPauseMs, signal)
          continue
        }
        const { added, unreadable } = await orAbort(writer.write(messages), signal)
        reception.received += messages.length
        reception.hasNewEvents ||= added > 0
        // The step that failed may be the acknowledgement, which comes next.
        if (count === undefined || !isDoubted()) become('receiving')
        emit({ kind: 'received', messages: messages.length, duplicates: messages.length - added, unreadable })
        return
      } catch (cause) {
        signal.throwIfAborted()
        become('not-storing', cause)
        await sleep(retryPauseMs(faults++), signal)
      }
    }
  }

  /** It outlasts the connection, because the next one may find no trace of the damage. The log has it before the inbox does. */
  async function damage(what: string, fix: string, id: string = randomUUID()): Promise<void> {
    options.onDamage(what, fix)
    for (let faults = 0; ; faults++) {
      try {
        await orAbort(writer.write([damageReport(what, fix, id)]), stopped)
        return
      } catch (error) {
        if (!(await sleep(retryPauseMs(faults), stopped))) throw error
      }
    }
  }

  function know(counted: BrokerBacklog | undefined): void {
    if (isDeepStrictEqual(counted, backlog)) return
    backlog = counted
    emit({ kind: 'backlog', backlog })
  }

  /**
   * Counts what waits at the broker until the connection ends. A fault ends with evidence: nothing waits, less waits, or new events
   * have come. Without a count, the only evidence is that the connection has lasted.
   */
  async function watch(reception: Reception): Promise<void> {
    const { signal } = reception
    const [began, counts] = [performance.now(), new BacklogCounts()]
    if (failures === 0 && (await sleep(0, signal)) && isDoubted()) become('receiving')
    for (let pauseMs = provenMs; await sleep(pauseMs, signal); pauseMs = isDoubted() ? provenMs : countEveryMs) {
      const answer = await withDeadline({ ms: countEveryMs, signal }, async (limit) => {
        const places = await reception.count?.(limit)
        if (now.status === 'full' || now.status === 'not-storing') counts.forget()
        return places && counts.compare(places, reception.received, performance.now())
      }).catch(() => 'failed' as const)
      if (signal.aborted) break
      const hasProgress =
        answer !== 'failed' && (reception.hasNewEvents || (answer?.messages ?? 0) < Math.max(1, backlog?.messages ?? 0))
      know(answer === 'failed' ? undefined : answer)
      if (isDoubted() && (hasProgress || performance.now() - began > doubtedMs)) become('receiving')
    }
    know(undefined)
  }

  /** Runs `work` with a signal that aborts at the stop, and when `work` has ended. */
  async function scoped(work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const ended = new AbortController()
    const scope = firstAbort([stopped, ended.signal])
    // A receiver may wait for many shards or requests, and Node reports more than ten listeners as a leak.
    setMaxListeners(0, scope.signal)
    try {
      await work(scope.signal)
    } finally {
      ended.abort(new Error('The connection of the receiver has ended'))
      scope.release()
    }
  }

  const check = (): Promise<void> =>
    scoped(async (signal) => {
      if (options.startAt !== undefined) startAt ??= await orAbort(options.startAt(), signal)
      const checked = orAbort(
        Promise.resolve(receiver.check?.({ name, owner, startAt, signal, notice, damage })),
        signal,
      )
      if (!(await within(checked, checkMs)))
        throw new Error(`${receiver.name ?? 'The receiver'} did not answer within ${String(checkMs)} ms`)
    })

  const receive = (): Promise<void> =>
    scoped(async (signal) => {
      const reception: Reception = { signal, received: 0, hasNewEvents: false }
      void watch(reception)
      await receiver.receive({
        name,
        owner,
        startAt,
        signal,
        notice,
        damage,
        store: (messages) => store(messages, reception),
        countWith: (count) => void (reception.count = count),
      })
    })

  return {
    async check() {
      checking = check()
      await within(checking, firstCheckMs).catch((error: unknown) => {
        if (isRefusal(error)) throw error
      })
    },
    async run() {
      while (!stopped.aborted) {
        try {
          await (checking ?? check())
          await receive()
          become('connecting')
        } catch (cause) {
          become(isRefusal(cause) ? 'refused' : 'connecting', cause)
        }
        checking = undefined
        await sleep(now.status === 'refused' ? refusedPauseMs : reconnectPauseMs(failures), stopped)
        failures += 1
      }
    },
    health: () => ({
      status: now.status,
      forMs: performance.now() - now.since,
      cause: now.cause,
      ...(backlog && { backlog }),
    }),
  }
}
