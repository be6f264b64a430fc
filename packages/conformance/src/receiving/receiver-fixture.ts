import assert from 'node:assert/strict'
import { setMaxListeners } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import type { OutboxEvent } from '@inorder/core'
import { type CaseFixture, defaultQuietMs, idsOf, within, withFixture } from '../case-fixture.ts'
import type { ReceiverSubject } from './receiver-subject.ts'
import { type Hold, type RecordingInbox, recordingInbox } from './recording-inbox.ts'

/** The parts of one case: a topic, a consumer name and an inbox that no other case uses. */
export interface ReceiverFixture extends Pick<CaseFixture, 'publisher' | 'topic' | 'patienceMs' | 'event' | 'run'> {
  readonly subject: ReceiverSubject
  readonly name: string
  readonly inbox: RecordingInbox
  /** Why each connection ended that the suite did not abort. */
  readonly failures: readonly string[]
  /** Publishes events of one key, in order. */
  readonly send: (events: readonly OutboxEvent[]) => Promise<void>
  /** Starts a replica that reconnects as a consumer does. The returned function stops it. */
  readonly startReplica: () => () => Promise<void>
  /** Whether the condition came true in time. */
  readonly happens: (condition: () => boolean) => Promise<boolean>
  /** Fails the case unless the condition comes true in time. */
  readonly until: (what: string, condition: () => boolean) => Promise<void>
  readonly untilStored: (events: readonly OutboxEvent[]) => Promise<void>
  /** Runs `cause`, and resolves when a new message waits in `store`. */
  readonly holding: (cause: () => unknown) => Promise<Hold>
  /** A delay for what must not happen. No signal can show that. */
  readonly quiet: () => Promise<void>
}

const reconnectMs = 20
const pollMs = 5

/** Prepares the broker with `check`, runs the case, and stops its replicas. */
export async function withReceiverFixture<T>(
  subject: ReceiverSubject,
  play: (fixture: ReceiverFixture) => Promise<T>,
): Promise<T> {
  const sending = {
    createPublisher: () => subject.createPublisher(),
    createTopic: async (topic: string) => subject.createTopic?.(topic),
    read: () => Promise.resolve([]),
    ...(subject.patienceMs === undefined ? {} : { patienceMs: subject.patienceMs }),
  }
  return withFixture(sending, async (base) => {
    const stops: (() => Promise<void>)[] = []
    const fixture = receiverFixture(subject, base, stops)
    const { topic, name, patienceMs } = fixture
    await connected(async ({ signal }) => {
      const checked = subject.createReceiver(topic).check?.({ name, signal })
      await within(Promise.resolve(checked), patienceMs, 'check to resolve')
    })
    const stopAll = (): Promise<unknown> => Promise.all(stops.map((stop) => stop()))
    const result = await play(fixture).catch(async (error: unknown) => {
      await stopAll().catch(() => undefined)
      throw error
    })
    await stopAll()
    return result
  })
}

/** As in a consumer, the signal of a call aborts when the call has ended. */
async function connected(work: (connection: AbortController) => Promise<void>): Promise<void> {
  const connection = new AbortController()
  setMaxListeners(0, connection.signal)
  try {
    await work(connection)
  } finally {
    connection.abort(new Error('The connection of the receiver has ended'))
  }
}

function receiverFixture(subject: ReceiverSubject, base: CaseFixture, stops: (() => Promise<void>)[]): ReceiverFixture {
  const { publisher, topic, patienceMs, event, run } = base
  const name = `${topic}-reader`
  const inbox = recordingInbox()
  const failures: string[] = []

  function startReplica(): () => Promise<void> {
    const receiver = subject.createReceiver(topic)
    const state = { isStopped: false, connection: new AbortController() }
    const step = (call: (connection: AbortController) => Promise<void> | undefined): Promise<void> =>
      connected(async (connection) => {
        state.connection = connection
        if (state.isStopped) return
        try {
          await call(connection)
        } catch (error) {
          if (!connection.signal.aborted) failures.push(String(error))
          throw error
        }
      })
    async function receive(connection: AbortController): Promise<void> {
      await receiver.receive({ name, signal: connection.signal, store: (batch) => inbox.store(batch, connection) })
      throw new Error('receive resolved before its signal aborted')
    }
    async function reconnect(): Promise<void> {
      while (!state.isStopped) {
        await step(({ signal }) => receiver.check?.({ name, signal }))
          .then(() => step(receive))
          .catch(() => delay(reconnectMs))
      }
    }
    const ended = reconnect()
    function stop(): Promise<void> {
      state.isStopped = true
      state.connection.abort(new Error('The replica stops'))
      return within(ended, patienceMs, 'receive to end after its signal aborted')
    }
    stops.push(stop)
    return stop
  }

  async function happens(condition: () => boolean): Promise<boolean> {
    const deadline = performance.now() + patienceMs
    while (!condition() && performance.now() < deadline) await delay(pollMs)
    return condition()
  }

  async function until(what: string, condition: () => boolean): Promise<void> {
    if (await happens(condition)) return
    const seen = `${String(inbox.stored.size)} stored messages. Last error of a connection: ${failures.at(-1) ?? 'none'}`
    assert.fail(`Expected ${what} within ${String(patienceMs)} ms, saw ${seen}`)
  }

  return {
    ...{ subject, publisher, topic, patienceMs, event, run, name, inbox, failures, startReplica, happens, until },
    async send(events) {
      const { maxRun } = publisher.capabilities
      for (let from = 0; from < events.length; from += maxRun)
        await base.publishUntilAcknowledged(events.slice(from, from + maxRun))
    },
    untilStored: (events) => until('every event to be stored', () => idsOf(events).every((id) => inbox.stored.has(id))),
    async holding(cause) {
      const hold = inbox.hold()
      await cause()
      await until('a new message to reach store', () => hold.ids.size > 0)
      return hold
    },
    quiet: () => delay(subject.quietMs ?? defaultQuietMs),
  }
}
