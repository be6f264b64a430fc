import type { Why } from '@inorder/core'
import type { Vocabulary } from '@inorder/core/watch'
import { type Command, Option } from 'commander'
import type { Context, Own, Runner } from '../command.ts'
import { commandLine } from '../command-line.ts'
import { addFilterOptions, filterOf } from '../filter-options.ts'
import { parseRowId, referenceOf } from '../ids.ts'
import { noteInboxes } from '../inboxes.ts'
import { CliError, exitCodes } from '../io.ts'
import { age, plural, short, stateName, statusName, time } from '../output.ts'
import { loadShortError, type ShortError } from '../short-error.ts'
import { parseCount } from '../times.ts'

export const eventArgument = 'its id, or its event id'

export function addEventCommands(program: Command, runner: Runner): void {
  runner(
    program
      .command('why')
      .description('explain why an event is not published, or when it was, and what to do')
      .argument('<event>', `${eventArgument}, or a key`)
      .option('--topic <topic>', 'topic of the key or event'),
    why,
  )
  runner(
    addFilterOptions(
      program
        .command('events')
        .description('list events, the newest first')
        .addOption(new Option('--status <status...>').choices(['scheduled', 'pending', 'held', 'published', 'failed']))
        .option('--limit <rows>', 'rows', parseCount, 50)
        .option('--before <id>', 'rows older than this one', parseRowId),
      [
        'topic',
        'key',
        'lane',
        'type',
        'skipped',
        'error',
        'outcome',
        'createdAfter',
        'createdBefore',
        'failedAfter',
        'failedBefore',
        'publishedFrom',
        'publishedTo',
      ],
    ),
    events,
  )
  runner(
    program
      .command('event')
      .description('show the headers of an event')
      .argument('<event>', eventArgument)
      .option('--payload', 'show its payload instead, byte for byte, also with --json'),
    content,
  )
  runner(
    program
      .command('audit')
      .description('list operator actions, the latest first')
      .option('--limit <rows>', 'rows', parseCount, 50)
      .option('--before <id>', 'rows older than this one', parseRowId),
    audit,
  )
}

/** Of an unreadable message. */
const shownBytes = 1000

export async function why(context: Context, [given = '']: readonly string[], own: Own): Promise<number> {
  const { output, operator, reading } = context
  const answer = await answerFor(context, given, (own as { topic?: string }).topic)
  output.object(answer)
  if (!output.json) {
    const { unreadableTopic } = await import('@inorder/core/watch')
    const terms = await context.terms()
    const { event } = answer
    explain(answer, terms, (text) => output.line(text), await loadShortError())
    if (event?.topic === unreadableTopic && event.bytes !== null) {
      const found = await operator.content({ id: event.id }, { ...reading, maxBytes: shownBytes })
      output.line(`content: ${new TextDecoder().decode(found?.payload ?? undefined)}`)
      if (event.bytes > shownBytes) output.line(`all of it: ${terms.command(`inorder event ${event.id} --payload`)}`)
    }
  }
  if (answer.state === 'unknown' && !context.isSchemaNamed) await noteInboxes(context)
  return answer.state === 'unknown' ? exitCodes.finding : exitCodes.fine
}

/** Keys are often numbers or UUIDs, so an argument may be both. The id goes first, unless a topic is given. */
async function answerFor(context: Context, given: string, topic: string | undefined): Promise<Why> {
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
  const byKey = await whyKey(context, given, topic === undefined ? found.map((event) => event.topic) : [topic])
  if (byKey !== undefined) return byKey
  if (byId?.event !== undefined && byId.event.topic === topic) return byId
  throw new CliError(
    `"${given}" is not an event id${topic === undefined ? '' : ` of ${topic}`}, and no event with this key is pending or held. List the others: ${(await context.terms()).command(commandLine(['events', '--key', given]))}`,
    exitCodes.finding,
  )
}

/** Explains the first pending or held event of a key, in the first topic that has one. */
async function whyKey(
  { operator, reading }: Context,
  key: string,
  topics: readonly string[],
): Promise<Why | undefined> {
  for (const topic of new Set(topics)) {
    const answer = await operator.why({ topic, key }, reading)
    if (answer.event !== undefined) return answer
  }
  return undefined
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

async function events(context: Context, _: readonly string[], own: Record<string, unknown>): Promise<number> {
  await listEvents(context, own, 'No events match.')
  return exitCodes.fine
}

/** Shows a page of events. Resolves with their number. */
export async function listEvents(
  { operator, output, reading, terms }: Context,
  own: Readonly<Record<string, unknown>>,
  empty: string,
): Promise<number> {
  const { status, limit, before } = own as { status?: ['pending']; limit: number; before?: string }
  const filter = { ...filterOf(own), ...(status === undefined ? {} : { status }) }
  const page = await operator.events(filter, { ...reading, limit, ...(before === undefined ? {} : { before }) })
  const named = await terms()
  const now = Date.now()
  const shortError = await loadShortError()
  output.rows(
    page.rows,
    [
      { title: 'id', of: ({ id }) => id, right: true },
      { title: 'topic', of: ({ topic }) => topic },
      { title: 'key', of: ({ key }) => short(key, 40) },
      { title: 'type', of: ({ type }) => type },
      { title: 'status', of: (row) => statusName(row, named) },
      { title: 'attempts', of: ({ attempts }) => attempts, right: true },
      { title: 'age', of: ({ createdAtMs }) => age(now - createdAtMs), right: true },
      { title: 'last error', of: ({ lastError }) => shortError(lastError) },
    ],
    page.nextBefore === null ? empty : 'None on this page.',
  )
  if (page.nextBefore !== null) output.note(`There are more: --before ${page.nextBefore}`)
  return page.rows.length
}

/** Most of a payload that is read: what any broker takes. */
const maxBytes = 64 * 1024 * 1024

async function content(
  { operator, output, io, reading, schema }: Context,
  [given = '']: readonly string[],
  own: Own,
): Promise<number> {
  const reference = referenceOf(given)
  if (reference === undefined) {
    const { vocabularyOf } = await import('@inorder/core/watch')
    const list = vocabularyOf({ schema }).command(commandLine(['events', '--key', given]))
    throw new CliError(`${given} is not an event id. To list a key: ${list}`, exitCodes.usage)
  }
  const found = await operator.content(reference, { ...reading, maxBytes: own.payload === true ? maxBytes : 0 })
  if (found === undefined) throw new CliError(`The event ${given} does not exist.`, exitCodes.finding)
  if (own.payload === true) io.stdout.write(found.payload ?? '')
  else {
    const { contentType, headers, bytes } = found
    output.object({ contentType, bytes, headers })
    output.line(`${contentType}, ${bytes === null ? 'no payload (a tombstone)' : `${bytes} bytes`}`)
    for (const [name, value] of Object.entries(headers)) output.line(`${name}: ${String(value)}`)
  }
  return exitCodes.fine
}

async function audit(
  { operator, output, reading }: Context,
  _: readonly string[],
  own: Record<string, unknown>,
): Promise<number> {
  const { limit, before } = own as { limit: number; before?: string }
  const page = await operator.audit({ ...reading, limit, ...(before === undefined ? {} : { before }) })
  output.rows(
    page.rows,
    [
      { title: 'at', of: ({ atMs }) => time(atMs) },
      { title: 'actor', of: ({ actor }) => actor },
      { title: 'verb', of: ({ verb }) => verb },
      { title: 'events', of: ({ affected }) => affected, right: true },
      { title: 'reason', of: ({ reason }) => short(reason, 40) },
      { title: 'filter', of: ({ filter }) => short(JSON.stringify(filter), 80) },
    ],
    'No operator actions.',
  )
  if (page.nextBefore !== null) output.note(`There are more: --before ${page.nextBefore}`)
  return exitCodes.fine
}
