import type { KeyPath, PathEvent, PathPlace, Sighting } from '@inorder/core/watch'
import { plural, stateName, stateOfRow } from '@inorder/core/wording'
import { commandLine } from './command-line.ts'
import { consumerOf, noSuchInbox } from './consumers.ts'
import { type Column, type Output, short, time } from './output.ts'

/** The table has the latest events, and those that are stuck. */
const shownEvents = 20

export interface PathNotes {
  /** The id of an event that has been explained already. */
  readonly explained: string | undefined
  /** Consumers with their own database. */
  readonly elsewhere: readonly string[]
}

/** Shows a key for people: a table of its events, what could not be checked, and then where it is stuck. */
export function showPath(output: Output, path: KeyPath, notes: PathNotes): void {
  const { key, places, events } = path
  const isStuck = (eventId: string): boolean => places.some(({ stop }) => stop?.eventId === eventId)
  const shown = events.filter(({ eventId }, index) => index >= events.length - shownEvents || isStuck(eventId))
  if (events.length > 0) {
    const part = shown.length < events.length ? `, of which ${shown.length} are shown` : ''
    output.line(`key ${key}: ${plural(events.length, 'event')}${part}`)
    output.rows(shown, [...commonColumns, ...places.map(columnOf)], '')
    output.line('')
  }
  const limits = places.flatMap((place) => limitsOf(place, key))
  const stops = places.flatMap((place) => stopOf(place, path, notes) ?? [])
  for (const line of [...limits, ...stops]) output.line(line)
  if (stops.length === 0 && places.every(({ error }) => error === undefined))
    output.line(passed(path, limits.length === 0 ? 'All its events' : 'The events that were found'))
}

function limitsOf(place: PathPlace, key: string): string[] {
  const { schema, isInbox, error, more, unnamedDiscards } = place
  const name = nameOf(place)
  const flags = schema === 'outbox' ? [] : ['--schema', schema]
  if (error?.code === 'SCHEMA_MISSING' && isInbox) return [`${name} could not be read: ${noSuchInbox(schema)}`]
  if (error !== undefined) return [`${name} could not be read: ${error.message}`]
  const failures = commandLine(['events', '--key', key, '--status', 'failed', ...flags])
  return [
    ...(more ? [`${name}: only the latest 1,000 events were checked. List older failures: ${failures}`] : []),
    ...(unnamedDiscards > 0
      ? [
          `${name}: operators have discarded ${plural(unnamedDiscards, 'event')} without naming a key, perhaps of this one. See: ${commandLine(['audit', ...flags])}`,
        ]
      : []),
  ]
}

function stopOf(
  place: PathPlace,
  { places, events }: KeyPath,
  { explained, elsewhere }: PathNotes,
): string | undefined {
  const { stop, schema } = place
  if (stop === undefined) return undefined
  const name = nameOf(place)
  const event = events.find(({ eventId }) => eventId === stop.eventId)
  const row = event?.rows[places.indexOf(place)]
  const type = event?.type ?? 'event'
  const state = `${name}: ${type} ${stop.eventId}: ${stop.state}`
  if (places.length === 1 && stop.eventId === explained) return `${state}, as explained above.`
  const requeue = commandLine([
    'requeue',
    typeof row === 'object' ? row.eventId : stop.eventId,
    ...(schema === 'outbox' ? [] : ['--schema', schema]),
  ])
  const action =
    stop.state === 'held' || stop.state === 'failed' ? `${stop.action} To requeue it: \`${requeue}\`.` : stop.action
  const needsUrl = elsewhere.includes(name) && action.includes(`--schema ${schema}`)
  return `${state}. ${stop.sentence} Next: ${action}${needsUrl ? ` Add --url with the database of ${name}.` : ''}`
}

function passed({ places, events }: KeyPath, subject: string): string {
  const inboxes = places.filter(({ isInbox }) => isInbox).map(nameOf)
  const erased = events.filter(({ isErased }) => isErased).length
  const content = erased === 0 ? '' : ` An operator erased the content of ${erased}, perhaps before that.`
  const notMeant = places.flatMap((place) =>
    place.notMeant === undefined
      ? []
      : `${plural(place.notMeant, 'event')} that ${nameOf(place)} does not want or that came before its start`,
  )
  const except = notMeant.length === 0 ? '' : `, except for ${notMeant.join(', and ')}`
  return inboxes.length > 0
    ? `${subject} were handled by ${inboxes.join(' and ')}${except}.${content}`
    : `${subject} were published.${content} To follow them into a consumer, add --consumer NAME=URL.`
}

const nameOf = ({ schema, isInbox }: PathPlace): string => (isInbox ? consumerOf(schema) : schema)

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
  if (row === 'absent') return 'no row'
  const at = (ms: number): string => time(ms).replace(time(writtenMs).slice(0, 11), '')
  const state = stateName(stateOfRow(row), { isInbox })
  const sinceMs = row.publishedAtMs ?? row.failedAtMs
  // A requeue overwrites the time of the arrival.
  const arrival = isInbox ? `${row.requeues > 0 ? 'requeued' : 'received'} ${at(row.readyAtMs)}, ` : ''
  return `#${row.id}  ${arrival}${state}${sinceMs === null ? '' : ` ${at(sinceMs)}`}`
}
