import { setMaxListeners } from 'node:events'
import { retryPauseMs } from '../connection/pace.ts'
import { firstAbort, orAbort, sleep, within } from '../contract/waits.ts'
import { OutboxError } from '../contract/errors.ts'
import type { ReceivedMessage, Receiver } from '../contract/receiver.ts'
import { reconnectPauseMs } from '../contract/reconnect.ts'
import type { ReceiverStatus } from '../contract/relay-state.ts'
import type { InboxWriter, Written } from './inbox-writer.ts'
import type { ReceiverSignal } from './signals.ts'

export interface ReceiverHealth {
  readonly status: ReceiverStatus
  /** How long it has had this status, in ms. */
  readonly forMs: number
  /** The latest error that causes the status. */
  readonly cause: unknown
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
  readonly receiver: Receiver
  readonly writer: InboxWriter
  /** Whether keys wait for a handler. If none does, more messages may be work for one that is idle. */
  readonly isBusy: () => boolean
  readonly onStored: (written: Written) => void
  readonly emit: (signal: ReceiverSignal) => void
  readonly notice: (what: string, fix: string) => void
  readonly stopped: AbortSignal
}

const checkMs = 30_000
/** A start does not wait longer for the first check: the inbox has work while the broker is silent. */
const firstCheckMs = 10_000
/** After a failure, a connection counts as working when it has stored a batch or has lasted this long. */
const provenMs = 2000
/** An operator has to change the queue. */
const refusedPauseMs = 5000
const fullPauseMs = 20

const isRefusal = (error: unknown): boolean => error instanceof OutboxError && error.code === 'QUEUE_UNSAFE'

export function createReceiving(options: ReceivingOptions): Receiving {
  const { name, receiver, writer, isBusy, onStored, emit, notice, stopped } = options
  let now = { status: 'connecting' as ReceiverStatus, since: performance.now(), cause: undefined as unknown }
  let failures = 0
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
  async function store(messages: readonly ReceivedMessage[], signal: AbortSignal): Promise<void> {
    for (let faults = 0; ; ) {
      signal.throwIfAborted()
      try {
        if (isBusy() && (await orAbort(writer.isFull(), signal))) {
          become('full')
          await sleep(fullPauseMs, signal)
          continue
        }
        const written = await orAbort(writer.write(messages), signal)
        const { added, unreadable } = written
        become('receiving')
        onStored(written)
        emit({ kind: 'received', messages: messages.length, duplicates: messages.length - added, unreadable })
        return
      } catch (cause) {
        signal.throwIfAborted()
        become('not-storing', cause)
        await sleep(retryPauseMs(faults++), signal)
      }
    }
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
      const checked = orAbort(Promise.resolve(receiver.check?.({ name, signal, notice })), signal)
      if (!(await within(checked, checkMs)))
        throw new Error(`${receiver.name ?? 'The receiver'} did not answer within ${String(checkMs)} ms`)
    })

  const receive = (): Promise<void> =>
    scoped(async (signal) => {
      void sleep(failures === 0 ? 0 : provenMs, signal).then((hasLasted) => {
        if (hasLasted && (now.status === 'connecting' || now.status === 'refused')) become('receiving')
      })
      await receiver.receive({ name, signal, notice, store: (messages) => store(messages, signal) })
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
    health: () => ({ status: now.status, forMs: performance.now() - now.since, cause: now.cause }),
  }
}
