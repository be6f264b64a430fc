import type { EventFacts, Why } from '@inorder/core'
import type { KeyPath, Vocabulary } from '@inorder/core/watch'
import type { Command } from 'commander'
import type { Context, Own, Runner } from '../command.ts'
import { commandLine } from '../command-line.ts'
import { type NamedConsumer, namedConsumers, withInboxes } from '../consumers.ts'
import { referenceOf } from '../ids.ts'
import { noteInboxes } from '../inboxes.ts'
import { CliError, exitCodes } from '../io.ts'
import { plural, stateName, statusName, time } from '../output.ts'
import { showPath } from '../path-lines.ts'
import { createProgress, searched } from '../progress.ts'
import { loadShortError, type ShortError } from '../short-error.ts'
import { eventArgument } from './events.ts'

export function addWhyCommand(program: Command, runner: Runner): void {
  runner(
    program
      .command('why')
      .description('explain where an event or a key is, from commit to effect, and what to do')
      .argument('<event>', `${eventArgument}, or a key`)
      .option('--topic <topic>', 'topic of the key or event')
      .option(
        '--consumer <name=url>',
        'follow it into this consumer; without =URL in the same database; can be repeated',
        (one: string, earlier: readonly string[] = []) => [...earlier, one],
      ),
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
  const { output, operator, reading } = context
  const { topic, consumer = [] } = own as { topic?: string; consumer?: string[] }
  const consumers = await namedConsumers(context, consumer)
  const isFollowed = consumers.length > 0
  // The path reports the same failure, next to the answers of the consumers.
  const answer = await lookUp(context, given, topic).catch((error: unknown) => {
    if (!isFollowed) throw error
    return undefined
  })
  const row = answer?.event
  const isOnlyId = /^#\d+$/.test(given) || row?.eventId === given.toLowerCase()
  if (row !== undefined && answer !== undefined) await explainEvent(context, answer)
  // A script that asks about an event does not wait for a search of the whole table.
  const isAnswered = isOnlyId || (output.json && row !== undefined && !isFollowed)
  let path = isAnswered ? undefined : await searchKey(context, consumers, given, topic)
  if (row !== undefined && path !== undefined && row.key !== given) sayItWasARow(context, row, path)
  if (isFollowed && (path?.events.length ?? 0) === 0 && row !== undefined) {
    if (row.key === null) output.note(`#${row.id} has no key. Ask a consumer by its event id: ${forInbox(row.eventId)}`)
    else path = await searchKey(context, consumers, row.key, row.topic)
  }
  const failures = path?.places.flatMap(({ error }) => error ?? []) ?? []
  if (path === undefined || path.events.length + failures.length === 0) {
    if (row === undefined && answer !== undefined) await explainEvent(context, answer)
    return end(context, given, topic, answer)
  }
  if (output.json) {
    const rows = path.events.map(({ eventId, rows: [first] }) => ({ eventId, first }))
    const { first } = rows.find(({ eventId }) => eventId === path.places[0]?.stop?.eventId) ?? rows.at(-1) ?? {}
    const ofKey =
      row === undefined && typeof first === 'object' ? await operator.why({ id: first.id }, reading) : answer
    output.object({ ...ofKey, path })
  } else {
    if (row !== undefined) output.line('')
    showPath(output, path, row?.eventId)
  }
  if (failures.some(({ code }) => code === 'DATABASE_UNREACHABLE')) return exitCodes.unreachable
  return failures.length > 0 ? exitCodes.finding : exitCodes.fine
}

/** Someone who asks for order 45 must not take the row #45 for it. */
function sayItWasARow({ output }: Context, row: EventFacts, { key, events }: KeyPath): void {
  if (events.length === 0 && !/\d/.test(row.key ?? '')) return
  const ofKey = events.length > 0 ? `${key} is also a key.` : `No event with the key ${key} was found.`
  output.line(`That was the row #${row.id}, of ${row.key === null ? 'no key' : `the key ${row.key}`}. ${ofKey}`)
}

const forInbox = (eventId: string): string => `inorder why ${eventId} --schema inbox_NAME`

async function searchKey(
  context: Context,
  consumers: readonly NamedConsumer[],
  key: string,
  topic: string | undefined,
): Promise<KeyPath> {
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
      `"${given}" is not an event id${topic === undefined ? '' : ` of ${topic}`}, and no event with this key is pending or kept. Check its spelling. Its transaction may have been rolled back, or its retention may have expired.`,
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
  const { unreadableTopic } = await import('@inorder/core/watch')
  const terms = await readTerms()
  const { event } = answer
  explain(answer, terms, (text) => output.line(text), await loadShortError())
  if (event?.topic !== unreadableTopic || event.bytes === null) return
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
      `${statusName(event, terms)}, ${plural(event.attempts, 'attempt')}, ${plural(event.requeues, 'requeue')}, written ${time(event.createdAtMs)}`,
    )
  }
  for (const { atMs, attempt, outcome, error } of failures.slice(0, 5))
    line(`attempt ${attempt}  ${time(atMs)}  ${outcome}  ${shortError(error, 120)}`)
  const stack = failures[0]?.stack
  if (stack !== undefined) for (const text of ['stack of the last attempt:', ...stack.split('\n')]) line(text)
}
