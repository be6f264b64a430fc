import type { KeyPath, PathEvent, PathPlace, Sighting } from '@inorder/core/watch'
import { type Column, type Output, plural, short, time } from './output.ts'

/** The table has the latest events, and those that are stuck. */
const shownEvents = 20

/** Shows a key for people: a table of its events, and then where they are stuck. `explained` is an event that is shown already. */
export function showPath(output: Output, { key, places, events }: KeyPath, explained: string | undefined): void {
  const shown = events.filter(
    ({ eventId }, index) =>
      index >= events.length - shownEvents || places.some(({ stop }) => stop?.eventId === eventId),
  )
  const isCut = places.some(({ more }) => more)
  if (events.length > 0) {
    const part = shown.length < events.length ? `, of which ${shown.length} are shown` : ''
    output.line(`key ${key}: ${isCut ? 'the latest ' : ''}${plural(events.length, 'event')}${part}`)
    output.rows(shown, [...commonColumns, ...places.map(columnOf)], '')
    output.line('')
  }
  for (const place of places)
    if (place.error !== undefined) output.line(`${nameOf(place)} could not be read: ${place.error.message}`)
  for (const place of places) {
    const { stop } = place
    if (stop === undefined) continue
    const event = events.find(({ eventId }) => eventId === stop.eventId)
    const where = `${nameOf(place)}: ${event?.type ?? 'event'} ${stop.eventId}`
    if (places.length === 1 && stop.eventId === explained) output.line(`${where}: ${stop.state}, as explained above.`)
    else output.line(`${where}: ${stop.state}. ${stop.sentence} Next: ${stop.action}`)
  }
  if (events.length > 0 && places.every(({ stop, error }) => stop === undefined && error === undefined))
    output.line(passed(places, isCut))
}

function passed(places: readonly PathPlace[], isCut: boolean): string {
  const inboxes = places.filter(({ isInbox }) => isInbox).map(nameOf)
  const events = isCut ? 'The events that were read' : 'All its events'
  return inboxes.length > 0
    ? `${events} were handled by ${inboxes.join(' and ')}.`
    : `${events} were published. To follow them into a consumer, add --consumer NAME=URL.`
}

const nameOf = ({ schema, isInbox }: PathPlace): string => (isInbox ? schema.replace(/^inbox_/, '') : schema)

const commonColumns: readonly Column<PathEvent>[] = [
  { title: 'topic', of: ({ topic }) => topic },
  { title: 'type', of: ({ type }) => short(type, 40) },
  { title: 'written', of: ({ createdAtMs }) => time(createdAtMs) },
]

function columnOf(place: PathPlace, index: number): Column<PathEvent> {
  return { title: nameOf(place), of: ({ rows, createdAtMs }) => cellOf(rows[index] ?? 'unknown', place, createdAtMs) }
}

/** Times on the day of the writing have no date. */
function cellOf(row: Sighting, { isInbox }: PathPlace, writtenMs: number): string {
  if (row === 'unknown') return 'unknown'
  if (row === 'absent') return isInbox ? 'not received' : 'no row'
  const at = (ms: number): string => time(ms).replace(time(writtenMs).slice(0, 11), '')
  const state = row.skipped === true ? 'skipped' : row.status === 'published' && isInbox ? 'handled' : row.status
  const sinceMs = row.publishedAtMs ?? row.failedAtMs
  // A requeue overwrites the time of the arrival.
  const arrival = isInbox ? `${row.requeues > 0 ? 'requeued' : 'received'} ${at(row.readyAtMs)}, ` : ''
  return `#${row.id}  ${arrival}${state}${sinceMs === null ? '' : ` ${at(sinceMs)}`}`
}
