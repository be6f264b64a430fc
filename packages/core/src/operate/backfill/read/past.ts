import { canHandle } from '../../../contract/handler-set.ts'
import type { SqlSession } from '../../../contract/sql-client.ts'
import { splitBySize } from '../../../kit/split-by-size.ts'
import { queryFacts } from '../../inspect/event-facts.sql.ts'
import { askEnd } from '../../verify/read-ends.ts'
import type { Backfill } from '../backfill-parts.ts'
import { type Copy, rowsOfAPage } from './copies.sql.ts'
import { pagesOf } from './copies.ts'
import {
  type CopyFate,
  type FatedEvent,
  fatesStatement,
  type NewestEvent,
  openNewestEventsStatement,
  type Past,
  pastStatement,
  readNewestEvents,
} from './past.sql.ts'

/** Resolves with undefined if no event of the topic has ever taken effect. The events behind `lastId` are no part of the past. */
export async function readPast(tx: SqlSession, { inbox, topic }: Backfill, lastId?: string): Promise<Past | undefined> {
  return (await queryFacts<Past>(tx, pastStatement(inbox.names, topic, lastId)))[0]
}

/** It asks on a connection of its own, which still sees the rows that the backfill's transaction has locked and deleted. */
export async function fatesOf(
  part: Backfill,
  events: readonly FatedEvent[],
  past: Pick<Past, 'startedAt'> = { startedAt: null },
): Promise<CopyFate[]> {
  const fates: CopyFate[] = []
  for (const page of splitBySize(events, rowsOfAPage, () => 0))
    for (const [fate] of await askEnd(part.inbox, fatesStatement(part, past, page))) fates.push(fate as CopyFate)
  return fates
}

const isUnhandled = (fate: CopyFate | undefined): boolean => fate !== 'again' && fate !== 'removed'

/** Lists the events of a snapshot that have a handler and have not taken effect, but only the newest of each key and type. */
export async function listUnhandled(snapshot: SqlSession, part: Backfill, past: Past): Promise<NewestEvent[]> {
  const { outbox, topic, replicas } = part
  const unhandled: NewestEvent[] = []
  for await (const rows of pagesOf(snapshot, openNewestEventsStatement(outbox.names, topic))) {
    const events = readNewestEvents(rows).filter(({ type }) => replicas.some((set) => canHandle(set, { topic, type })))
    const fates = await fatesOf(part, events, past)
    unhandled.push(...events.filter((_, at) => isUnhandled(fates[at])))
  }
  return unhandled
}

export interface Repeats {
  /** Tells for each copy whether it repeats the past. */
  readonly of: (page: readonly Copy[]) => Promise<boolean[]>
  /** How many events the rows of a query replace before those have reached the inbox. */
  readonly absent: number
}

export const noRepeats: Repeats = { of: () => Promise.resolve([]), absent: 0 }

export function repeatsOfEvents(part: Backfill, past: Past): Repeats {
  return { of: async (page) => (await fatesOf(part, page, past)).map((fate) => fate === 'again'), absent: 0 }
}

/** A row of a query repeats the past, unless an event of its key and type has still not taken effect, because the row replaces that event. */
export async function repeatsOfRows(part: Backfill, past: Past, unhandled: readonly NewestEvent[]): Promise<Repeats> {
  const fates = await fatesOf(part, unhandled, past)
  const pairs = unhandled.filter((_, at) => isUnhandled(fates[at])).map(({ key, type }) => [key, type])
  const fresh = new Set([...past.waiting, ...pairs].map((pair) => JSON.stringify(pair)))
  return {
    of: (page) => Promise.resolve(page.map(({ key, type }) => !fresh.has(JSON.stringify([key, type])))),
    absent: fates.filter((fate) => fate === 'absent').length,
  }
}
