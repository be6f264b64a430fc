import type { ReceivedMessage } from '../contract/receiver.ts'
import type { SqlSession } from '../contract/sql-client.ts'
import { sqlState } from '../contract/sql-state.ts'
import { purgeInboxStatement, readPurgedInbox } from '../storage/consume/processed-events.ts'
import {
  countBacklogStatement,
  otherPayloadsStatement,
  readCount,
  readStored,
  type StoredEvents,
  type ReceivedEvent,
  storeEventsStatement,
} from '../storage/consumer/store-events.ts'
import type { Names } from '../storage/names.ts'
import { maxPurge } from '../storage/purge.ts'
import type { ConsumerSettings } from './consumer-options.ts'
import { foreignReader } from './decode/foreign-event.ts'
import type { Notices } from './observer.ts'
import { problemOf, receivedEvent, unreadableEvent, unreadableTopic } from './received-event.ts'
import { mostUnreadable, UnreadableMessages } from './unreadable-messages.ts'

interface Written {
  readonly added: number
  readonly unreadable: number
}

export interface InboxWriter {
  /** Stores messages in their order. After a rejection some may be stored: call it again with all. */
  write(messages: readonly ReceivedMessage[]): Promise<Written>
  /** Stores the events of held messages that `decode` can read. `write` does that first. */
  readAgain(): Promise<void>
  /** Whether the inbox has `maxBacklog` unhandled events. The answer may be a second old. */
  isFull(): Promise<boolean>
}

interface Entry {
  readonly message: ReceivedMessage
  /** Becomes an unreadable one if the database refuses it. */
  event: ReceivedEvent
}

/** Of one statement, apart from a single larger event. */
const mostEvents = 1000
const mostBytes = 8 * 1024 * 1024

/** More come from a unique index of the user, or from a sequence that is behind. */
const mostConflicts = 3

/** How far the clock of the broker may be ahead of the database's. */
const skewMs = 300_000

const countEveryMs = 1000
const forgetEveryMs = 3_600_000

export function createInboxWriter(
  session: SqlSession,
  names: Names,
  { maxBacklog, retainPublishedMs, onExhausted, decode, receivers }: ConsumerSettings,
  { onStored, notices }: { onStored: (stored: StoredEvents) => void; notices: Notices },
): InboxWriter {
  const readForeign = decode && foreignReader(decode, receivers)
  const unreadable = new UnreadableMessages(session, names, notices.ofUsual)
  const storeEvents = storeEventsStatement(names, onExhausted === 'block' ? 'held' : 'failed')
  let backlog = { events: 0, countedAt: -Infinity }
  let forgetAt = retainPublishedMs === Infinity ? Infinity : 0

  /** A conflict means that a competing insert has committed. The next statement sees its rows. */
  async function insert(entries: readonly Entry[]): Promise<number> {
    const events = entries.map(({ event }) => event)
    for (let conflicts = 0; ; conflicts++) {
      try {
        const stored = readStored((await session.run(storeEvents(events))).rows)
        backlog.events += stored.added
        onStored(stored)
        if (stored.added < events.length) await warnOfWrongIds(events.filter(({ heldAs }) => heldAs !== undefined))
        return stored.added
      } catch (error) {
        if (sqlState(error) !== '23505' || conflicts >= mostConflicts) throw error
      }
    }
  }

  /** Only a warning, because a producer may put a new time into each try. */
  async function warnOfWrongIds(foreign: readonly ReceivedEvent[]): Promise<void> {
    if (foreign.length === 0) return
    for (const [topic] of (await session.run(otherPayloadsStatement(names, foreign))).rows)
      notices.warn(
        `A message of the topic ${topic as string} was dropped as a duplicate, but has another payload than the first with its id.`,
        'Check that decode returns the id of the message, and not that of an order.',
      )
  }

  /** Value (22) and constraint (23) errors would repeat forever, so a batch is halved until the refused event is alone. */
  async function insertOrHalve(entries: readonly Entry[]): Promise<number> {
    const [first] = entries
    try {
      return await insert(entries)
    } catch (error) {
      if (first === undefined || !/^2[23]/.test(sqlState(error) ?? '')) throw error
      if (entries.length === 1) {
        first.event = unreadableEvent(first.message, error)
        return insert(entries)
      }
      const middle = Math.ceil(entries.length / 2)
      return insertEach([entries.slice(0, middle), entries.slice(middle)])
    }
  }

  async function insertEach(batches: readonly (readonly Entry[])[]): Promise<number> {
    let added = 0
    for (const batch of batches) added += await insertOrHalve(batch)
    return added
  }

  function entryOf(message: ReceivedMessage): Entry {
    const offeredMs = (message.storedAt?.getTime() ?? Number.NaN) - Math.min(skewMs, retainPublishedMs / 2)
    const offeredAt = Number.isNaN(offeredMs) ? undefined : new Date(offeredMs).toISOString()
    return { message, event: { ...receivedEvent(message, readForeign), offeredAt } }
  }

  async function readAgain(): Promise<void> {
    if (readForeign === undefined) return
    await unreadable.readAgain(async (messages) => {
      const entries = messages.map(entryOf)
      const readable = entries.filter(({ event }) => problemOf(event) === undefined)
      await insertEach(inBatches(readable, mostEvents))
      return entries.map(({ event }) => problemOf(event))
    })
  }

  /** The relay purges handled events. These are the ids of discarded ones. A failure waits for the next turn. */
  async function forgetDiscarded(): Promise<void> {
    forgetAt = performance.now() + forgetEveryMs
    const parameters = { consumer: names.schema, retentionMs: retainPublishedMs, limit: maxPurge }
    if (readPurgedInbox((await session.run(purgeInboxStatement(names)(parameters))).rows) === maxPurge) forgetAt = 0
  }

  return {
    async write(messages) {
      if (performance.now() >= forgetAt) await forgetDiscarded()
      await readAgain()
      const entries = messages.map(entryOf)
      const problems = entries.map(({ event }) => problemOf(event))
      const problem = problems.includes(undefined) ? undefined : problems[0]
      let added = 0
      for (const batch of inBatches(entries, problem === undefined ? mostEvents : mostUnreadable)) {
        if (problem !== undefined) await unreadable.requireRoom(problem)
        added += await insertOrHalve(batch)
      }
      return { added, unreadable: entries.filter(({ event }) => event.topic === unreadableTopic).length }
    },
    readAgain,
    async isFull() {
      if (performance.now() >= backlog.countedAt + countEveryMs) {
        const events = readCount((await session.run(countBacklogStatement(names, maxBacklog))).rows)
        backlog = { events, countedAt: performance.now() }
      }
      return backlog.events >= maxBacklog
    },
  }
}

function inBatches(entries: readonly Entry[], most: number): Entry[][] {
  const batches: Entry[][] = []
  let bytes = 0
  for (const entry of entries) {
    const size = entry.event.payload?.byteLength ?? 0
    const last = batches.at(-1)
    bytes += size
    if (last !== undefined && last.length < most && bytes <= mostBytes) last.push(entry)
    else {
      batches.push([entry])
      bytes = size
    }
  }
  return batches
}
