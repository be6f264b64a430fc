import { type KeyPath, type PathEvent, type PathPlace, vocabularyOf } from '@inorder/core/watch'
import { plural } from '@inorder/core/wording'
import { given, type Html, html } from '../html.ts'
import type { PageParts } from '../layout.ts'
import { address, eventLink, folderOf } from '../links.ts'
import { card, type Column, table } from '../parts.ts'
import { readable, time } from '../words.ts'
import { stateBadge } from './events.ts'
import { problemsPart, type ShownProblem, unreadPlace } from './verdict.ts'

/** The table has the latest events, and those that are stuck. */
const shownEvents = 100

const placeName = ({ schema }: PathPlace, index: number): string =>
  index === 0 ? 'Outbox' : schema.replace(/^inbox_/, '')
const placeFolder = ({ schema }: PathPlace, index: number): string => (index === 0 ? '' : folderOf(schema))

/** A key from commit to effect: where it is stuck, then the times of each event in each place. */
export function keyPathPage(path: KeyPath): PageParts {
  const { key, places, events } = path
  const isStuck = (eventId: string): boolean => places.some(({ stop }) => stop?.eventId === eventId)
  const shown = events.filter(({ eventId }, index) => index >= events.length - shownEvents || isStuck(eventId))
  const stops = places.flatMap((place, index) => stopAt(path, place, index) ?? [])
  const columns: Column<PathEvent>[] = [
    { title: 'event', of: ({ topic, type }) => html`${given(type ?? '')} <small>${given(topic)}</small>` },
    { title: 'written', of: ({ createdAtMs }) => html`<time>${time(createdAtMs)}</time>` },
    ...places.map((place, index) => ({
      title: placeName(place, index),
      of: (event: PathEvent) => cellOf(event, place, index),
    })),
  ]
  const title = html`Key ${given(key)} <small>${shown.length < events.length && `${shown.length} of `}${plural(events.length, 'event')}, the oldest first</small>`
  const topics = [...new Set(events.map(({ topic }) => topic))]
  return {
    title: key,
    query: key,
    body: html`${problemsPart(stops.length === 0 ? [passed(path)] : stops)}
${card(title, table('Events of this key', shown, columns, 'None was found.'))}
${places.flatMap(limitsOf).map((text) => html`<p class="dim">${text}</p>`)}
<p class="line">${topics.map((topic) => html`<a class="button" href="${address('key', { topic, key, only: 'outbox' })}">Open in the outbox${topics.length > 1 && html`: ${given(topic, 30)}`}</a>`)}
${/^\d{1,18}$/.test(key) && html`<span>This is the key ${key}. The outbox may also have a ${eventLink({ id: key }, `row #${key}`)}.</span>`}</p>`,
  }
}

function stopAt({ key, events }: KeyPath, place: PathPlace, index: number): ShownProblem | undefined {
  const [{ stop, error }, name] = [place, placeName(place, index)]
  if (stop === undefined) return error && unreadPlace(name, error)
  const event = events.find(({ eventId }) => eventId === stop.eventId)
  // An event that has not arrived is replayed from the outbox.
  const at = typeof event?.rows[index] === 'object' ? index : 0
  const row = event?.rows[at]
  const [what, lastError = null] = readable(stop.sentence).split(/ Last error: (.*)/s)
  return {
    severity: ['held', 'failed', 'no-relay', 'unavailable'].includes(stop.state) ? 'critical' : 'warning',
    sentence: `${name}: ${event?.type ?? 'an event'} of ${key}: ${stop.state.replace('-', ' ')}.`,
    error: lastError,
    action: `${what} ${stop.action}`,
    event: typeof row === 'object' ? row.id : null,
    folder: placeFolder(place, at),
  }
}

function passed({ key, places, events }: KeyPath): ShownProblem {
  if (events.length === 0)
    return { severity: 'unknown', sentence: `No event of ${key} was found.`, action: 'Its retention may have expired.' }
  const erased = events.filter(({ isErased }) => isErased).length
  return {
    severity: 'well',
    sentence: `${places.flatMap(limitsOf).length === 0 ? 'All' : 'These'} ${places.some(({ notMeant }) => notMeant !== undefined) ? 'wanted ' : ''}events of ${key} were handled by ${places.map(placeName).slice(1).join(' and ')}.`,
    action: erased === 0 ? '' : `An operator erased the content of ${erased}, perhaps before that.`,
  }
}

function limitsOf(place: PathPlace, index: number): string[] {
  const { more, unnamedDiscards } = place
  return [
    ...(more ? ['only the latest 1,000 events were checked'] : []),
    ...(unnamedDiscards > 0
      ? [`operators have discarded ${plural(unnamedDiscards, 'event')} without naming a key, perhaps of this one`]
      : []),
  ].map((text) => `${placeName(place, index)}: ${text}.`)
}

/** Times on the day of the writing have no date. */
function cellOf({ rows, createdAtMs }: PathEvent, place: PathPlace, index: number): Html {
  const row = rows[index] ?? 'unknown'
  if (typeof row === 'string') return html`<span class="dim">${row === 'absent' ? 'no row' : row}</span>`
  const at = (ms: number | null): string => time(ms).replace(time(createdAtMs).slice(0, 11), '').replace(' UTC', '')
  return html`<a href="${placeFolder(place, index)}${address('event', { id: row.id })}">#${row.id}</a> ${stateBadge(row, vocabularyOf(place))} <time>${at(row.publishedAtMs ?? row.failedAtMs)}</time>
${place.isInbox && html`<br><small>${row.requeues > 0 ? 'requeued' : 'received'} ${at(row.readyAtMs)}</small>`}`
}
