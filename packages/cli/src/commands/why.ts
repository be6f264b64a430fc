import type { EventFacts, Why } from '@inorder/core'
import type { Command } from 'commander'
import type { Context, Own, Runner } from '../command.ts'
import { consumerOption } from '../consumers.ts'
import { explainEvent } from '../event-lines.ts'
import { saysSchemaMissing } from '../explain-error.ts'
import { type Reference, referenceOf } from '../ids.ts'
import { CliError, exitCodes } from '../io.ts'
import { isSharded, requireInboxes } from '../places.ts'
import { noteUnread } from '../whole-path.ts'
import { aboutEventId, aboutRowId } from '../why/about-id.ts'
import { aboutKey, end, isFound, noSuchKey, rowName, type Search, searchKey, tell } from '../why/about-key.ts'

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
  if (isSharded(context.places)) return why(context, [given.replace(/^\d+$/, '#$&')], {})
  const answer = await lookUp(context, given, {})
  if (answer === undefined) return why(context, [given], {})
  await explainEvent(context, answer)
  // An inbox has the event under the same event id, but under another row id.
  const eventId = answer.event?.eventId
  noteUnread(context, eventId === undefined ? undefined : (consumer) => context.command('why', { eventId, consumer }))
  return end(context, given, undefined, answer)
}

async function why(context: Context, args: readonly string[], own: Own): Promise<number> {
  const { topic, key } = own as { topic?: string; key?: string }
  const given = key ?? args[0]
  if (given === undefined)
    throw new CliError(
      "error: missing required argument 'event'. Give an event id, a row id such as '#42', or --key order-7.",
      exitCodes.usage,
    )
  if (key !== undefined && args.length > 0) throw new CliError('Give an event or --key, not both.', exitCodes.usage)
  requireInboxes(context.places)
  const reference = key === undefined ? referenceOf(given) : undefined
  const search: Search = { context, topic, failures: new Map(), ...(key !== undefined && { isOnlyKey: true }) }
  if (isSharded(context.places)) return amongShards(search, given, reference)
  const inbox = reference !== undefined && 'id' in reference ? undefined : await inboxWithoutOutbox(context)
  if (inbox !== undefined) return why(inbox, args, own)
  if (own.history !== true && (await explainedWithoutSearch(search, given, reference))) return exitCodes.fine
  return key === undefined ? aboutIdOrKey(search, given, reference) : aboutKey(search, key, undefined)
}

/** Almost every number is a row id in some shard, so a number without `#` is taken for a key. */
function amongShards(search: Search, given: string, reference: Reference | undefined): Promise<number> {
  if (reference === undefined) return aboutKey(search, given, undefined)
  if ('eventId' in reference) return aboutEventId(search, given, reference.eventId)
  if (given.startsWith('#')) return aboutRowId(search.context, reference.id)
  search.context.output.line(`${given} is taken for a key. For a row id, write '#${given}'.`)
  return aboutKey({ ...search, isOnlyKey: true }, given, undefined)
}

/** Decides whether a text means an event or a key, by asking the only outbox. */
async function aboutIdOrKey(search: Search, given: string, reference: Reference | undefined): Promise<number> {
  const { context, topic } = search
  const consumers = context.places.inboxes
  if (consumers.length > 0 && reference !== undefined && 'eventId' in reference)
    return aboutEventId(search, given, reference.eventId)
  const followsKey = consumers.length > 0 && /^\d+$/.test(given)
  // The path reports the same failure, next to the answers of the consumers.
  const answer = await lookUp(context, given, { topic, followsKey }).catch((error: unknown) => {
    if (consumers.length === 0) throw error
    search.failures.set(context.client, error)
    return undefined
  })
  const row = answer?.event
  if (answer === undefined || row === undefined) return aboutKey(search, given, answer)
  return aboutRow(search, given, { ...answer, event: row })
}

/** Explains the row that an index has found, and then the key that the text may also mean. */
async function aboutRow(search: Search, given: string, answer: Why & { readonly event: EventFacts }): Promise<number> {
  const { context, topic } = search
  const { output, places } = context
  const [row, consumers] = [answer.event, places.inboxes]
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
  const { isKeySearchQuick } = await import('@inorder/core/internal/tools')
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
