import type { EventFacts, Why } from '@inorder/core'
import type { KeyPath, Vocabulary } from '@inorder/core/watch'
import { isEvent, plural, stateName, stateOfRow } from '@inorder/core/wording'
import type { Command } from 'commander'
import type { Context, Own, Runner } from '../command.ts'
import { commandLine } from '../command-line.ts'
import { consumerOption, type NamedConsumer, namedConsumers, withInboxes } from '../consumers.ts'
import { referenceOf } from '../ids.ts'
import { noteInboxes } from '../inboxes.ts'
import { CliError, exitCodes } from '../io.ts'
import { time } from '../output.ts'
import { showPath } from '../path-lines.ts'
import { createProgress, searched } from '../progress.ts'
import { loadShortError, type ShortError } from '../short-error.ts'

export function addWhyCommand(program: Command, runner: Runner): void {
  runner(
    program
      .command('why')
      .description('explain where an event is, why it waits, and what to do; for a key, follow the events of that key')
      .argument('<event>', 'a row id such as 42, an event id (UUID), or a key such as order-7')
      .option('--topic <topic>', 'search only in this topic')
      .addOption(consumerOption('also look in the inbox of this consumer')),
    why,
  )
}

/** Explains one event, without a search for the other events of a key. */
export async function showEvent(context: Context, [given = '']: readonly string[]): Promise<number> {
  const answer = await lookUp(context, given, undefined)
  if (answer === undefined) return why(context, [given], {})
  await explainEvent(context, answer)
  return end(context, given, undefined, answer)
}

async function why(context: Context, [given = '']: readonly string[], own: Own): Promise<number> {
  const { output } = context
  const { topic, consumer = [] } = own as { topic?: string; consumer?: string[] }
  const consumers = await namedConsumers(context, consumer)
  const search: Search = { context, consumers, topic }
  // The path reports the same failure, next to the answers of the consumers.
  const answer = await lookUp(context, given, topic).catch((error: unknown) => {
    if (consumers.length === 0) throw error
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
    output.note(`#${row.id} has no key. Ask a consumer by its event id: inorder why ${row.eventId} --schema inbox_NAME`)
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

interface Search {
  readonly context: Context
  readonly consumers: readonly NamedConsumer[]
  readonly topic: string | undefined
}

const rowName = ({ id, key }: EventFacts): string => `the row #${id}, of ${key === null ? 'no key' : `the key ${key}`}`
const noSuchKey = (key: string): string => `No event with the key ${key} was found.`
const isFound = ({ events, places }: KeyPath): boolean =>
  events.length > 0 || places.some(({ stop, error }) => stop !== undefined || error !== undefined)

/** Answers for a key. `byId` is the answer for the same text as an id. */
async function aboutKey(search: Search, key: string, byId: Why | undefined): Promise<number> {
  const { context, consumers, topic } = search
  const { output, operator, reading, terms } = context
  const path = await searchKey(search, key)
  const row = byId?.event
  const other = row && `${key} is also ${rowName(row)}: ${(await terms()).command(`inorder why '#${row.id}'`)}`
  if (!isFound(path)) {
    if (other !== undefined && consumers.length > 0) throw new CliError(`${noSuchKey(key)} ${other}`, exitCodes.finding)
    if (byId !== undefined) await explainEvent(context, byId)
    if (row !== undefined) output.line(`That was ${rowName(row)}. ${noSuchKey(key)}`)
    return end(context, key, topic, byId)
  }
  if (other !== undefined) output.line(other)
  const { events, places } = path
  const [first] = (events.find(({ eventId }) => eventId === places[0]?.stop?.eventId) ?? events.at(-1))?.rows ?? []
  const isAsked = output.json && typeof first === 'object'
  return tell(search, path, isAsked ? await operator.why({ id: first.id }, reading) : undefined)
}

/** Shows a path, after the answer about one of its events. */
function tell({ context: { output }, consumers }: Search, path: KeyPath, answer: Why | undefined): number {
  const elsewhere = consumers.filter(({ url }) => url !== undefined).map(({ name }) => name)
  if (output.json) output.object({ ...answer, path })
  else showPath(output, path, { explained: answer?.event?.eventId, elsewhere })
  const failures = path.places.flatMap(({ error }) => error ?? [])
  if (failures.some(({ code }) => code === 'DATABASE_UNREACHABLE')) return exitCodes.unreachable
  return failures.length > 0 ? exitCodes.finding : exitCodes.fine
}

async function searchKey({ context, consumers, topic }: Search, key: string): Promise<KeyPath> {
  const { client, schema, reading, io, output } = context
  const { keyPath } = await import('@inorder/core/watch')
  const progress = createProgress(io, output.json)
  const options = { ...reading, signal: io.signal, onProgress: searched(progress, key) }
  try {
    return await withInboxes(context, consumers, (inboxes) =>
      keyPath([{ client, schema }, ...inboxes], key, topic === undefined ? options : { ...options, topic }),
    )
  } finally {
    progress.end()
  }
}

/** What an index finds: the event with that id, or the first pending or held event of that key. The id goes first, unless a topic is given. */
async function lookUp(context: Context, given: string, topic: string | undefined): Promise<Why | undefined> {
  const { operator, output, reading } = context
  const reference = referenceOf(given)
  const byId = reference === undefined ? undefined : await operator.why(reference, reading)
  const found = topic === undefined ? await operator.find(given, reading) : []
  const ofKey = found.find(({ key }) => key === given)
  if (topic === undefined && byId !== undefined && (byId.state !== 'unknown' || ofKey === undefined)) {
    if (ofKey !== undefined && ofKey.id !== byId.event?.id)
      output.note(
        `${given} is also a key: ${(await context.terms()).command(commandLine(['why', given, '--topic', ofKey.topic]))}`,
      )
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
      `"${given}" is not an event id${topic === undefined ? '' : ` of ${topic}`}, and no event with this key is pending or kept. Check its spelling. It may have been rolled back, discarded by an operator, or purged after its retention.`,
      exitCodes.finding,
    )
  context.output.object(answer)
  if (answer.state === 'unknown' && !context.isSchemaNamed) await noteInboxes(context)
  return answer.state === 'unknown' ? exitCodes.finding : exitCodes.fine
}

/** Of an unreadable message. */
const shownBytes = 1000

async function explainEvent({ output, operator, reading, terms: readTerms }: Context, answer: Why): Promise<void> {
  if (output.json) return
  const terms = await readTerms()
  const { event } = answer
  explain(answer, terms, (text) => output.line(text), await loadShortError())
  if (event === undefined || isEvent(event) || event.bytes === null) return
  const found = await operator.content({ id: event.id }, { ...reading, maxBytes: shownBytes })
  output.line(`content: ${new TextDecoder().decode(found?.payload ?? undefined)}`)
  if (event.bytes > shownBytes) output.line(`all of it: ${terms.command(`inorder event ${event.id} --payload`)}`)
}

function explain(
  { state, sentence, action, event, failures }: Why,
  terms: Vocabulary,
  line: (text: string) => void,
  shortError: ShortError,
): void {
  line(`${stateName(state, terms)}: ${sentence}`)
  line(`next: ${action}`)
  if (event !== undefined) {
    line('')
    const type = event.type === null ? '' : `  ${event.type}`
    line(`#${event.id}  ${event.eventId}  ${event.topic}/${event.key ?? '(no key)'}${type}`)
    line(
      `${stateName(stateOfRow(event), terms)}, ${plural(event.attempts, 'attempt')}, ${plural(event.requeues, 'requeue')}, written ${time(event.createdAtMs)}`,
    )
  }
  for (const { atMs, attempt, outcome, error } of failures.slice(0, 5))
    line(`attempt ${attempt}  ${time(atMs)}  ${outcome}  ${shortError(error, 120)}`)
  const stack = failures[0]?.stack
  if (stack !== undefined) for (const text of ['stack of the last attempt:', ...stack.split('\n')]) line(text)
}
