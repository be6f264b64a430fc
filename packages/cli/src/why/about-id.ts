// This file asks several places about one event id or row id.
import type { Why } from '@inorder/core'
import type { PlaceReading } from '@inorder/core/internal/tools'
import type { Context } from '../command.ts'
import { explainEvent, explainSighting } from '../event-lines.ts'
import type { Reference } from '../ids.ts'
import { exitCodes } from '../io.ts'
import { unreadLine } from '../path-lines.ts'
import { rivalsOf } from '../places.ts'
import { entriesOf, readPath } from '../whole-path.ts'
import { aboutKey, exitCodeOf, type Search, searchKey, tell } from './about-key.ts'

type Readings = PlaceReading<{ readonly there: Context; readonly answer: Why }>[]

function askAll(context: Context, reference: Reference): Promise<Readings> {
  return readPath(context, async (there) => ({ there, answer: await there.operator.why(reference, there.reading) }))
}

/** Asks every place, because the event may have no key, or the outbox may be down, have purged it, or never have had it. */
export async function aboutEventId(search: Search, given: string, eventId: string): Promise<number> {
  const { context, topic } = search
  const { output } = context
  const readings = await askAll(context, { eventId })
  for (const each of readings) if (each.error !== undefined) search.failures.set(each.place.source.client, each.cause)
  const answers = readings.slice(0, rivalsOf(context.places).length).map(({ value }) => value?.answer)
  const ofOutbox = answers.find((answer) => answer !== undefined && answer.state !== 'unknown') ?? answers[0]
  const row = readings.map(({ value }) => value?.answer.event).find((event) => event !== undefined)
  if (row === undefined || (topic ?? row.topic) !== row.topic)
    return aboutKey(search, given, row ? undefined : ofOutbox)
  if (row.key !== null) {
    // Only the path gives advice, because one place alone cannot see that an earlier event is missing.
    for (const { place, value } of readings)
      if (value?.answer.event !== undefined) await explainSighting(value.there, place.name, value.answer)
    return tell(search, await searchKey({ ...search, topic: row.topic }, row.key), ofOutbox)
  }
  await showAnswers(context, readings)
  output.object({ ...ofOutbox, ...entriesOf(readings, ({ answer }) => answer) })
  return exitCodeOf(readings)
}

/** Each shard numbers its own rows, so this shows the row of every shard, and follows none of them. */
export async function aboutRowId(context: Context, id: string): Promise<number> {
  const { output, places } = context
  const shards = places.outboxes.length > 0 ? { ...places, inboxes: [] } : places
  const readings = await askAll({ ...context, places: shards }, { id })
  await showAnswers(context, readings)
  output.object(entriesOf(readings, ({ answer }) => answer))
  output.line(`Row ids repeat between shards, so #${id} can be a different event in each.`)
  for (const { place, value } of readings)
    if (value?.answer.event !== undefined)
      output.line(`To follow the event of ${place.name}, run: ${value.there.command('why', { rowId: id })}`)
  const isKnown = readings.some(({ value }) => value !== undefined && value.answer.state !== 'unknown')
  return Math.max(exitCodeOf(readings), isKnown ? exitCodes.fine : exitCodes.finding)
}

async function showAnswers({ output }: Context, readings: Readings): Promise<void> {
  for (const { place, value, error } of readings) {
    const { name, label, consumer, source } = place
    if (error !== undefined) output.line(unreadLine({ ...source, label, isInbox: consumer !== null }, error))
    // An event is expected in only one shard, so the other shards need no advice.
    else if (label !== undefined && value.answer.state === 'unknown') output.line(`${name} does not have it.`)
    else {
      output.line(name)
      await explainEvent(value.there, value.answer)
    }
    output.line('')
  }
}
