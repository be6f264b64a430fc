import type { Publisher } from '../../contract/publisher.ts'
import type { RelaySignal } from '../../contract/signals.ts'
import { late, retryPauseMs, within } from '../../connection/pace.ts'
import { sleep } from '../../contract/waits.ts'

/**
 * The life of a publisher.
 *
 * connecting: `connect` is retried until it succeeds; nothing is published.
 * ready: publish calls run.
 * replacing: a publish call did not end by its deadline, so the publisher is closed and connected again.
 * stuck: `close` did not end either. The relay stops renewing its lease, because the hanging call may still write.
 * closed: permanently.
 */
export interface PublisherLink {
  readonly state: 'connecting' | 'ready' | 'replacing' | 'stuck' | 'closed'
  /** Stays true after `close`. */
  readonly isStuck: boolean
  readonly cause: unknown
  /** Since when it is not ready. The outage of a replaced publisher lasts until an event is acknowledged. */
  readonly downSince: number | undefined
  acknowledged(): void
  start(): void
  /** Replaces the connection, unless that has already happened since the publish call began. */
  replace(cause: unknown, generation: number): void
  /** Rises with every successful connect. */
  readonly generation: number
  close(): Promise<void>
}

interface Users {
  /** The reconnect function of each of these relays. */
  readonly reconnects: Set<() => void>
  connecting?: Promise<unknown> | undefined
}

/**
 * The relays of this process that use a publisher. They share its connection: one connects at a time, and the last one
 * closes it. Module state, because relays of several outboxes can have the same publisher.
 */
const usersOf = new WeakMap<Publisher, Users>()

export interface PublisherLinkOptions {
  readonly publisher: Publisher
  /** How long one `connect` and one `close` may take, in ms. */
  readonly timeoutMs: number
  readonly emit: (signal: RelaySignal) => void
  readonly onReady: () => void
}

export function createPublisherLink({ publisher, timeoutMs, emit, onReady }: PublisherLinkOptions): PublisherLink {
  let state: PublisherLink['state'] = 'connecting'
  let isStuck = false
  let cause: unknown
  let generation = 0
  let connectingSince = performance.now()
  let hangsSince: number | undefined
  const closing = new AbortController()
  const users = usersOf.get(publisher) ?? { reconnects: new Set() }
  usersOf.set(publisher, users)

  function again(): void {
    if (state !== 'ready') return
    state = 'connecting'
    connectingSince = performance.now()
    void connect()
  }

  /** One `connect` for all: with two at the same time an adapter would lose one connection. */
  function connectOnce(signal: AbortSignal): Promise<unknown> {
    users.connecting ??= within(publisher.connect(signal), timeoutMs).finally(() => {
      users.connecting = undefined
    })
    return users.connecting
  }

  const isClosing = (): boolean => closing.signal.aborted

  async function connect(): Promise<void> {
    for (let failures = 0; !closing.signal.aborted; failures++) {
      const attempt = new AbortController()
      const abort = (): void => {
        attempt.abort()
      }
      closing.signal.addEventListener('abort', abort, { once: true })
      try {
        const answer = await connectOnce(attempt.signal)
        if (answer !== late) {
          if (isClosing()) {
            // Connected after the last relay stopped: no relay would close it.
            if (users.reconnects.size === 0) await end()
            return
          }
          generation += 1
          state = 'ready'
          cause = undefined
          if (failures > 0) emit({ kind: 'breaker', destination: publisher.name, open: false, cause: undefined })
          onReady()
          return
        }
        throw new Error(`${publisher.name} did not connect within ${String(timeoutMs)} ms`)
      } catch (error) {
        abort()
        // The stop has aborted this attempt, which says nothing about the broker.
        if (isClosing()) return
        cause = error
        if (failures === 0) emit({ kind: 'breaker', destination: publisher.name, open: true, cause: error })
        await sleep(retryPauseMs(failures), closing.signal)
      } finally {
        closing.signal.removeEventListener('abort', abort)
      }
    }
  }

  async function end(): Promise<boolean> {
    try {
      return (await within(publisher.close(), timeoutMs)) !== late
    } catch (error) {
      emit({ kind: 'fault', what: 'close failed', cause: error })
      return true
    }
  }

  async function reconnect(reason: unknown): Promise<void> {
    emit({
      kind: 'fault',
      what: 'the publisher is replaced, because a publish did not end by its deadline',
      cause: reason,
    })
    if (await end()) {
      if (closing.signal.aborted) return
      state = 'connecting'
      await connect()
      return
    }
    state = 'stuck'
    isStuck = true
    emit({ kind: 'fault', what: 'close did not end either; the relay gives up its lease', cause: reason })
  }

  return {
    get state() {
      return state
    },
    get isStuck() {
      return isStuck
    },
    get cause() {
      return cause
    },
    get downSince() {
      return state === 'ready' ? undefined : (hangsSince ?? connectingSince)
    },
    acknowledged() {
      if (state === 'ready') hangsSince = undefined
    },
    start() {
      users.reconnects.add(again)
      void connect()
    },
    get generation() {
      return generation
    },
    replace(reason, since) {
      if (state !== 'ready' || since !== generation) return
      state = 'replacing'
      cause = reason
      hangsSince ??= performance.now()
      void reconnect(reason)
    },
    async close() {
      if (state === 'closed') return
      closing.abort()
      users.reconnects.delete(again)
      const [other] = users.reconnects
      // This relay may have closed the connection to replace it.
      if (state !== 'ready') other?.()
      state = 'closed'
      if (other !== undefined) return
      if (!(await end())) emit({ kind: 'fault', what: 'close did not end', cause })
    },
  }
}
