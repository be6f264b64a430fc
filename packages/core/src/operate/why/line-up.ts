import { isErased } from '../../postgres/schema/rows.sql.ts'
import type { EventFacts } from '../inspect/event-facts.sql.ts'
import type { Page } from '../inspect/lists.ts'

/** The row of an event in one schema. It is `unknown` if that schema, or its older rows, could not be read. */
export type Sighting = EventFacts | 'absent' | 'unknown'

/** One event, with its row in each outbox and in each inbox. */
export interface PathEvent extends Pick<EventFacts, 'eventId' | 'topic' | 'type' | 'createdAtMs'> {
  /** Whether an operator has erased its content in one of the places. */
  readonly isErased: boolean
  /** In the order of the places. */
  readonly rows: readonly Sighting[]
}

/**
 * Joins the pages of several schemas, the oldest event first. The first `outboxes` pages are from outboxes, and a schema that could not
 * be read has no page. `firstIds` has the id of an event by the second id that an inbox may have given it. Pure.
 */
export function lineUp(
  pages: readonly (Page<EventFacts> | undefined)[],
  firstIds: ReadonlyMap<string, string>,
  outboxes: number,
): PathEvent[] {
  const joined = new Map<string, { readonly first: EventFacts; readonly rows: (EventFacts | undefined)[] }>()
  for (const [place, page] of pages.entries())
    for (const row of page?.rows.toReversed() ?? []) {
      const name = JSON.stringify([firstIds.get(row.eventId) ?? row.eventId, row.topic, row.key, row.type])
      joined.getOrInsert(name, { first: row, rows: [] }).rows[place] = row
    }
  const all = [...joined.values()].map(({ first: { eventId, topic, type, createdAtMs }, rows }) => ({
    eventId,
    topic,
    type,
    createdAtMs,
    isErased: rows.some((row) => row !== undefined && isErased(row)),
    rows: pages.map((page, place) => rows[place] ?? missingFrom(page, createdAtMs)),
  }))
  // Row ids are the order of a key, and times are not. Times only place the events that have no outbox in common.
  const kept = interleave(
    pages.slice(0, outboxes).map((_, place) => all.filter((event) => firstPlaceOf(event) === place)),
  )
  const placeOf = (event: PathEvent, index: number): number =>
    index < kept.length ? index : kept.findLastIndex(({ createdAtMs }) => createdAtMs < event.createdAtMs) + 0.5
  return [...kept, ...all.slice(kept.length)]
    .map((event, index) => ({ event, place: placeOf(event, index) }))
    .sort((a, b) => a.place - b.place)
    .map(({ event }) => event)
}

/** The index of the first place that has a row of the event. */
export function firstPlaceOf({ rows }: PathEvent): number {
  return rows.findIndex((row) => typeof row === 'object')
}

/** Merges lists by time, but keeps the order within each list. */
function interleave(lists: readonly (readonly PathEvent[])[]): PathEvent[] {
  return lists
    .flatMap((list) => {
      let atMs = -Infinity
      return list.map((event) => ({ event, atMs: (atMs = Math.max(atMs, event.createdAtMs)) }))
    })
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ event }) => event)
}

function missingFrom(page: Page<EventFacts> | undefined, createdAtMs: number): Sighting {
  if (page === undefined) return 'unknown'
  const readFromMs = page.nextBefore === null ? -Infinity : (page.rows.at(-1)?.createdAtMs ?? Infinity)
  return createdAtMs > readFromMs ? 'absent' : 'unknown'
}
