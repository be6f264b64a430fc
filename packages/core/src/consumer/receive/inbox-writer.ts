import { rawSize } from '../../kit/adapter/raw-message.ts'
import type { ReceivedMessage } from '../../contract/receiver.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { sqlState } from '../../postgres/connection/sql-state.ts'
import { purgeInboxStatement, readPurgedInbox } from '../processed-events.sql.ts'
import {
  countBacklogStatement,
  otherPayloadsStatement,
  readCount,
  readOtherPayloads,
  readStored,
  type StoredEvents,
  type ReceivedEvent,
  storeEventsStatement,
} from './store-events.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { maxPurge } from '../../postgres/retention/purge.sql.ts'
import { type ConsumerSettings, handlerSetOf } from '../consumer-options.ts'
import { brokerMessageOf, foreignReader } from './decode/foreign-event.ts'
import { inBatches } from './message-size.ts'
import type { Notices } from '../observer.ts'
import {
  copiedHeadersAdvice,
  knownIdEvent,
  problemOf,
  receivedEvent,
  unreadableEvent,
  unreadableTopic,
} from './received-event.ts'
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
  /** Becomes an unreadable one if the database refuses it, or if it has the id of another event. */
  event: ReceivedEvent
}

/** The most events that one statement stores. */
const mostEvents = 1000

/** More come from a unique index of the user, or from a sequence that is behind. */
const mostConflicts = 3

/** How far the clock of the broker may be ahead of the database's. */
const skewMs = 300_000

const countEveryMs = 1000
const forgetEveryMs = 3_600_000

export function createInboxWriter(
  session: SqlSession,
  names: Names,
  settings: ConsumerSettings,
  { onStored, notices }: { onStored: (stored: StoredEvents) => void; notices: Notices },
): InboxWriter {
  const { maxBacklog, retainPublishedMs, onExhausted, decode, alwaysDecode = [], receivers } = settings
  const isAlwaysDecoded = (message: ReceivedMessage): boolean =>
    alwaysDecode.length > 0 && alwaysDecode.includes(sourceOf(message) ?? '')
  const foreign = decode && { read: foreignReader(decode, receivers, handlerSetOf(settings)), isAlwaysDecoded }
  const unreadable = new UnreadableMessages(session, names, notices.ofUsual, isAlwaysDecoded)
  const storeEvents = storeEventsStatement(
    names,
    onExhausted === 'block' ? 'held' : 'failed',
    decode === 'debezium' ? 'may be missing' : 'fixed',
  )
  let backlog = { events: 0, countedAt: -Infinity }
  let forgetAt = retainPublishedMs === Infinity ? Infinity : 0

  /** Returns the topic, stream or queue of a message, if its receiver can tell. */
  function sourceOf({ raw }: ReceivedMessage): string | undefined {
    try {
      return brokerMessageOf(raw, receivers)?.topic
    } catch {
      // A receiver may expect only foreign messages in `messageOf`, and its error would stop the batch at every delivery.
      return undefined
    }
  }

  /** A conflict means that a competing insert has committed. The next statement sees its rows. */
  async function insert(entries: readonly Entry[]): Promise<number> {
    const events = entries.map(({ event }) => event)
    for (let conflicts = 0; ; conflicts++) {
      try {
        const stored = readStored((await session.run(storeEvents(events))).rows)
        backlog.events += stored.added
        onStored(stored)
        return stored.added
      } catch (error) {
        if (sqlState(error) !== '23505' || conflicts >= mostConflicts) throw error
      }
    }
  }

  /**
   * Holds the messages that were dropped as duplicates although their payload differs. Our headers do not prove that a relay wrote a
   * message, because stream processors copy them from their input to their output. Resolves with the number of new rows.
   */
  async function holdFalseDuplicates(entries: readonly Entry[]): Promise<number> {
    const readable = entries.filter(({ event }) => event.topic !== unreadableTopic)
    if (readable.length === 0) return 0
    const events = readable.map(({ event }) => event)
    const held: Entry[] = []
    for (const { index, isDiscarded } of readOtherPayloads(
      (await session.run(otherPayloadsStatement(names, events))).rows,
    )) {
      const entry = readable[index] as Entry
      const { message, event } = entry
      if (event.heldAs !== undefined) {
        if (!isDiscarded) warnOfWrongId(event)
      } else if (isDiscarded || event.payload === null) noteUncompared(entry)
      else {
        entry.event = knownIdEvent(message, event.eventId, sourceOf(message))
        held.push(entry)
      }
    }
    return insertEach(inBatches(held, mostEvents, sizeOf))
  }

  /** An id that `decode` chose gets only a warning, because a producer may put a new time into each try. */
  function warnOfWrongId({ topic }: ReceivedEvent): void {
    notices.warn(
      `A message of the topic ${topic} was dropped as a duplicate, but has another payload than the first with its id.`,
      'Check that decode returns the id of the message, and not that of an order.',
    )
  }

  /**
   * A discarded event leaves no payload to compare, and a relay repeats an erased event without its payload. So such messages stay
   * duplicates. They are in doubt only if they come from another source than the topic that their headers name.
   */
  function noteUncompared({ message, event: { topic } }: Entry): void {
    const source = sourceOf(message) ?? topic
    if (source === topic) return
    notices.ofUsual(
      `A message from ${source} was dropped as a duplicate of an event of the topic ${topic}, by its headers alone: the message has no payload, or the event was discarded.`,
      `That is right if a relay repeated an erased or discarded event. ${copiedHeadersAdvice}.`,
    )
  }

  /** Value (22) and constraint (23) errors would repeat forever, so a batch is halved until the refused event is alone. */
  async function insertOrHalve(entries: readonly Entry[]): Promise<number> {
    const [first] = entries
    try {
      const added = await insert(entries)
      return added < entries.length ? added + (await holdFalseDuplicates(entries)) : added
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
    return { message, event: { ...receivedEvent(message, foreign), offeredAt } }
  }

  async function readAgain(): Promise<void> {
    if (foreign === undefined) return
    await unreadable.readAgain(async (messages) => {
      const entries = messages.map(entryOf)
      const readable = entries.filter(({ event }) => problemOf(event) === undefined)
      await insertEach(inBatches(readable, mostEvents, sizeOf))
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
      for (const batch of inBatches(entries, problem === undefined ? mostEvents : mostUnreadable, sizeOf)) {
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

const sizeOf = ({ event }: Entry): number => rawSize(event)
