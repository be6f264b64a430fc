import { isErased } from '../../postgres/schema/rows.sql.ts'
import type { EventFacts } from '../inspect/event-facts.sql.ts'
import type { Page } from '../inspect/lists.ts'

/** The row of an event in one schema. It is `unknown` if that schema, or its older rows, could not be read. */
export type Sighting = EventFacts | 'absent' | 'unknown'

/** One event, with its row in the outbox and in each inbox. */
export interface PathEvent extends Pick<EventFacts, 'eventId' | 'topic' | 'type' | 'createdAtMs'> {
  /** Whether an operator has erased its content in one of the places. */
  readonly isErased: boolean
  /** In the order of the places. */
  readonly rows: readonly Sighting[]
}

/**
 * Joins the pages of several schemas, the oldest event first. One that could not be read has no page. `firstIds` has the id of an
 * event by the second id that an inbox may have given it. Pure.
 */
export function lineUp(
  pages: readonly (Page<EventFacts> | undefined)[],
  firstIds: ReadonlyMap<string, string>,
): PathEvent[] {
  const joined = new Map<string, { readonly first: EventFacts; readonly rows: (EventFacts | undefined)[] }>()
  for (const [place, page] of pages.entries())
    for (const row of page?.rows.toReversed() ?? []) {
      const name = JSON.stringify([firstIds.get(row.eventId) ?? row.eventId, row.topic, row.key, row.type])
      const entry = joined.get(name) ?? { first: row, rows: [] }
      entry.rows[place] = row
      joined.set(name, entry)
    }
  const all = [...joined.values()].map(({ first: { eventId, topic, type, createdAtMs }, rows }) => ({
    eventId,
    topic,
    type,
    createdAtMs,
    isErased: rows.some((row) => row !== undefined && isErased(row)),
    rows: pages.map((page, place) => rows[place] ?? missingFrom(page, createdAtMs)),
  }))
  // Row ids are the order of a key, and times are not. Only an event that the outbox has purged or lost is placed by its time.
  const kept = all.filter(({ rows }) => typeof rows[0] === 'object')
  const placeOf = (event: PathEvent, index: number): number =>
    index < kept.length ? index : kept.findLastIndex(({ createdAtMs }) => createdAtMs < event.createdAtMs) + 0.5
  return all
    .map((event, index) => ({ event, place: placeOf(event, index) }))
    .sort((a, b) => a.place - b.place)
    .map(({ event }) => event)
}

function missingFrom(page: Page<EventFacts> | undefined, createdAtMs: number): Sighting {
  if (page === undefined) return 'unknown'
  const readFromMs = page.nextBefore === null ? -Infinity : (page.rows.at(-1)?.createdAtMs ?? Infinity)
  return createdAtMs > readFromMs ? 'absent' : 'unknown'
}
