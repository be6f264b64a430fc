import type { EventFacts, OutboxError, Why } from '@inorder/core'
import type { KeyPath, PlaceError } from '@inorder/core/watch'
import type { Command } from 'commander'
import type { Context, Own, Runner } from '../command.ts'
import { consumerOption } from '../consumers.ts'
import { explainEvent, explainSighting } from '../event-lines.ts'
import { saysSchemaMissing } from '../explain-error.ts'
import { type Reference, referenceOf } from '../ids.ts'
import { CliError, exitCodes } from '../io.ts'
import { noteInboxes } from '../missing-schema.ts'
import { showPath, unreadLine } from '../path-lines.ts'
import { requireInboxes } from '../places.ts'
import { createProgress, searched } from '../progress.ts'
import { noteUnread, readPath } from '../whole-path.ts'

export function addWhyCommand(program: Command, runner: Runner): void {
  runner(
    program
      .command('why')
      .description('explain where an event is, why it waits, and what to do; for a key, follow the events of that key')
      .argument('[event]', "an event id (UUID), a row id such as '#42', or a key such as order-7")
      .option('--key <key>', 'follow this key, even if it looks like a row id or an event id')
      .option('--history', 'list all events of a waiting key, even if that means reading the whole of a large table')
      .option('--topic <topic>', 'search only in this topic')
      .addOption(consumerOption('also look in the inbox of this consumer')),
    why,
  )
}

/** Explains one event, without a search for the other events of a key. */
export async function showEvent(context: Context, [given = '']: readonly string[]): Promise<number> {
  const answer = await lookUp(context, given, {})
  if (answer === undefined) return why(context, [given], {})
  await explainEvent(context, answer)
  // An inbox has the event under the same event id, but under another row id.
  const eventId = answer.event?.eventId
  noteUnread(context, eventId === undefined ? undefined : (consumer) => context.command('why', { eventId, consumer }))
  return end(context, given, undefined, answer)
}

async function why(context: Context, args: readonly string[], own: Own): Promise<number> {
  const { output, places } = context
  const { topic, key } = own as { topic?: string; key?: string }
  const given = key ?? args[0]
  if (given === undefined)
    throw new CliError(
      "error: missing required argument 'event'. Give an event id, a row id such as '#42', or --key order-7.",
      exitCodes.usage,
    )
  if (key !== undefined && args.length > 0) throw new CliError('Give an event or --key, not both.', exitCodes.usage)
  const consumers = requireInboxes(places)
  const reference = key === undefined ? referenceOf(given) : undefined
  const inbox = reference !== undefined && 'id' in reference ? undefined : await inboxWithoutOutbox(context)
  if (inbox !== undefined) return why(inbox, args, own)
  const search: Search = { context, topic, failures: new Map() }
  if (own.history !== true && (await explainedWithoutSearch(search, given, reference))) return exitCodes.fine
  if (key !== undefined) return aboutKey({ ...search, isOnlyKey: true }, key, undefined)
  if (consumers.length > 0 && reference !== undefined && 'eventId' in reference)
    return aboutEventId(search, given, reference.eventId)
  const followsKey = consumers.length > 0 && /^\d+$/.test(given)
  // The path reports the same failure, next to the answers of the consumers.
  const answer = await lookUp(context, given, { topic, followsKey }).catch((error: unknown) => {
    if (consumers.length === 0) throw error
    search.failures.set(context.schema, error)
    return undefined
  })
  const row = answer?.event
  if (answer === undefined || row === undefined) return aboutKey(search, given, answer)
  const isKey = row.key === given
  const isOnlyId = /^#\d+$/.test(given) || row.eventId === given.toLowerCase()
  // With a topic or a consumer, a number is a key first.
  if (!isKey && !isOnlyId && (topic !== undefined || consumers.length > 0)) return aboutKey(search, given, answer)
  await explainEvent(context, answer)
  if (consumers.length > 0 && row.key === null)
    noteUnread(context, (consumer) => context.command('why', { eventId: row.eventId, consumer }))
  // A script that asks about an event does not wait for a search of the whole table.
  if (consumers.length > 0 ? row.key === null : isOnlyId || output.json) return end(context, given, topic, answer)
  const path = await (isOnlyId ? searchKey({ ...search, topic: row.topic }, row.key ?? '') : searchKey(search, given))
  // Where keys have numbers, someone who asks for order 45 must not take the row #45 for it.
  if (!isKey && !isOnlyId && (isFound(path) || /\d/.test(row.key ?? '')))
    output.line(`That was ${rowName(row)}. ${isFound(path) ? `${given} is also a key.` : noSuchKey(given)}`)
  if (!isFound(path)) return end(context, given, topic, answer)
  output.line('')
  return tell(search, path, answer)
}

/**
 * An index finds the event that a key waits for, but the key's history may need the whole table. Advice for a consumer depends on
 * that history, because an earlier event may be missing. So only an answer for one place can leave it out.
 */
async function explainedWithoutSearch(
  { context, topic }: Search,
  key: string,
  reference: Reference | undefined,
): Promise<boolean> {
  const { client, schema, operator, reading, output, places, command } = context
  const isNumber = /^\d+$/.test(key)
  if (output.json || places.inboxes.length > 0 || (reference !== undefined && !isNumber)) return false
  const { isKeySearchQuick } = await import('@inorder/core/watch')
  if (await isKeySearchQuick({ client, schema }, reading)) return false
  const found = topic === undefined ? await operator.find(key, reading) : [{ key, topic }]
  const topics = new Set(found.filter((event) => event.key === key).map((event) => event.topic))
  const answers = await Promise.all([...topics].map((each) => operator.why({ topic: each, key }, reading)))
  const waiting = answers.filter(({ event }) => event?.key === key)
  // Without --topic, a number is a row id first.
  const byId = reference === undefined || topic !== undefined ? undefined : await operator.why(reference, reading)
  if (byId?.event !== undefined && byId.event.key !== key) {
    await explainEvent(context, byId)
    output.line(`That was ${rowName(byId.event)}. For the key ${key}, run: ${command('why', { key })}`)
    return true
  }
  if (waiting.length === 0) return false
  for (const answer of waiting) {
    await explainEvent(context, answer)
    output.line('')
  }
  output.line('The other events of this key were not searched, because that reads the whole table.')
  output.line(`To search them, run: ${command('why', { key, topic, history: true })}`)
  output.line(`For an index that makes the search quick, run: ${command('doctor')}`)
  return true
}

/** A consumer's log prints `why … --consumer NAME`, which must also work where the database has only that inbox. */
async function inboxWithoutOutbox(context: Context): Promise<Context | undefined> {
  const { places, address, isSchemaNamed, operator, reading, output } = context
  const [inbox, ...others] = places.inboxes
  if (inbox?.address !== address || others.length > 0 || isSchemaNamed) return undefined
  if (!(await operator.relays(reading).then(() => false, saysSchemaMissing))) return undefined
  output.line(`This database has no outbox, so only the inbox of ${inbox.consumer.name} was read.`)
  return { ...context.at(inbox), places: { ...places, outboxes: [], inboxes: [] } }
}

/** Asks every place, because the event may have no key, or the outbox may be down, have purged it, or never have had it. */
async function aboutEventId(search: Search, given: string, eventId: string): Promise<number> {
  const { context, topic } = search
  const { output } = context
  const readings = await readPath(context, async (there) => {
    const answer = await there.operator.why({ eventId }, there.reading)
    return { there, answer }
  })
  for (const each of readings) if (each.error !== undefined) search.failures.set(each.place.source.schema, each.cause)
  const ofOutbox = readings[0]?.value?.answer
  const row = readings.map(({ value }) => value?.answer.event).find((event) => event !== undefined)
  if (row === undefined || (topic ?? row.topic) !== row.topic)
    return aboutKey(search, given, row ? undefined : ofOutbox)
  if (row.key !== null) {
    // Only the path gives advice, because one place alone cannot see that an earlier event is missing.
    for (const { place, value } of readings)
      if (value?.answer.event !== undefined) await explainSighting(value.there, place.name, value.answer)
    return tell(search, await searchKey({ ...search, topic: row.topic }, row.key), ofOutbox)
  }
  for (const { place, value, error } of readings) {
    output.line(
      error === undefined ? place.name : unreadLine({ ...place.source, isInbox: place.consumer !== null }, error),
    )
    if (value !== undefined) await explainEvent(value.there, value.answer)
    output.line('')
  }
  const consumers = readings
    .slice(1)
    .map(({ place, value, error }) => ({ consumer: place.name, ...value?.answer, error }))
  output.object({ ...ofOutbox, consumers })
  return exitCodeOf(readings)
}

interface Search {
  readonly context: Context
  readonly topic: string | undefined
  /** The errors of the places that have failed so far, by schema. The search does not wait for those places again. */
  readonly failures: Map<string, unknown>
  /** Whether `--key` has ruled out that the text is an id. */
  readonly isOnlyKey?: true
}

const rowName = ({ id, key }: EventFacts): string => `the row #${id}, of ${key === null ? 'no key' : `the key ${key}`}`
const noSuchKey = (key: string): string => `No event with the key ${key} was found.`
const whyAbsent =
  'Check its spelling. It may have been rolled back, discarded by an operator, or purged after its retention.'
const isFound = ({ events, places }: KeyPath): boolean =>
  events.length > 0 || places.some(({ stop, error }) => stop !== undefined || error !== undefined)

/** Answers for a key. `byId` is the answer for the same text as an id. */
async function aboutKey(search: Search, key: string, byId: Why | undefined): Promise<number> {
  const { context, topic } = search
  const {
    output,
    operator,
    reading,
    places: { inboxes },
    command,
  } = context
  const path = await searchKey(search, key)
  const row = byId?.event
  const other = row && `${key} is also ${rowName(row)}: ${command('why', { rowId: row.id })}`
  if (!isFound(path)) {
    if (other !== undefined && inboxes.length > 0) {
      output.hint(`${noSuchKey(key)} ${other}`)
      return exitCodes.finding
    }
    if (byId !== undefined) await explainEvent(context, byId)
    if (row !== undefined) output.line(`That was ${rowName(row)}. ${noSuchKey(key)}`)
    if (byId === undefined && search.isOnlyKey === true)
      throw new CliError(`${noSuchKey(key)} ${whyAbsent}`, exitCodes.finding)
    return end(context, key, topic, byId)
  }
  if (other !== undefined) output.line(other)
  const { events, places } = path
  const [first] = (events.find(({ eventId }) => eventId === places[0]?.stop?.eventId) ?? events.at(-1))?.rows ?? []
  const isAsked = output.json && typeof first === 'object'
  return tell(search, path, isAsked ? await operator.why({ id: first.id }, reading) : undefined)
}

/** Shows a path, after the answer about one of its events. */
function tell({ context }: Search, path: KeyPath, answer: Why | undefined): number {
  if (context.output.json) context.output.object({ ...answer, path })
  else showPath(context, path, answer?.event?.eventId)
  return exitCodeOf(path.places)
}

function exitCodeOf(places: readonly { readonly error?: PlaceError | undefined }[]): number {
  const failures = places.flatMap(({ error }) => error ?? [])
  if (failures.some(({ code }) => code === 'DATABASE_UNREACHABLE')) return exitCodes.unreachable
  return failures.length > 0 ? exitCodes.finding : exitCodes.fine
}

async function searchKey({ context, topic, failures }: Search, key: string): Promise<KeyPath> {
  const { places, reading, io, output } = context
  const { keyPath } = await import('@inorder/core/watch')
  const progress = createProgress(io, output.json)
  const options = { ...reading, signal: io.signal, onProgress: searched(progress, key) }
  try {
    const sources = [context, ...places.inboxes].map(({ client, schema }) => {
      const failure = failures.get(schema) as OutboxError | undefined
      const isDown = failure?.code === 'DATABASE_UNREACHABLE'
      return { client: isDown ? { ...client, connect: () => Promise.reject(failure) } : client, schema }
    })
    return await keyPath(sources, key, topic === undefined ? options : { ...options, topic })
  } finally {
    progress.end()
  }
}

/** What an index finds: the event with that id, or the first pending or held event of that key. The id goes first, unless a topic is given. */
async function lookUp(
  context: Context,
  given: string,
  { topic, followsKey = false }: { readonly topic?: string | undefined; readonly followsKey?: boolean },
): Promise<Why | undefined> {
  const { operator, output, reading } = context
  const reference = referenceOf(given)
  const byId = reference === undefined ? undefined : await operator.why(reference, reading)
  const found = topic === undefined ? await operator.find(given, reading) : []
  const ofKey = found.find(({ key }) => key === given)
  if (topic === undefined && byId !== undefined && (byId.state !== 'unknown' || ofKey === undefined)) {
    if (!followsKey && ofKey !== undefined && ofKey.id !== byId.event?.id)
      output.hint(`${given} is also a key: ${context.command('why', { key: given, topic: ofKey.topic })}`)
    return byId
  }
  for (const each of new Set(topic === undefined ? found.map((event) => event.topic) : [topic])) {
    const byKey = await operator.why({ topic: each, key: given }, reading)
    if (byKey.event !== undefined) return byKey
  }
  return byId?.event !== undefined && byId.event.topic === topic ? byId : undefined
}

/** Ends an answer that has no path. */
async function end(
  context: Context,
  given: string,
  topic: string | undefined,
  answer: Why | undefined,
): Promise<number> {
  if (answer === undefined)
    throw new CliError(
      `"${given}" is not an event id${topic === undefined ? '' : ` of ${topic}`}, and no event with this key is pending or kept. ${whyAbsent}`,
      exitCodes.finding,
    )
  context.output.object(answer)
  if (answer.state === 'unknown' && !context.isSchemaNamed) await noteInboxes(context)
  return answer.state === 'unknown' ? exitCodes.finding : exitCodes.fine
}
