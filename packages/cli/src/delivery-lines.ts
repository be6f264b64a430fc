import type { DeliveryFinding, DeliveryReport } from '@inorder/core/watch'
import { named, plural } from '@inorder/core/wording'
import { commandLine } from './command-line.ts'
import type { Context } from './command.ts'
import { type Column, short, time } from './output.ts'

type Kind = DeliveryFinding['kind']

const askWhy = '`inorder why KEY` with the same --consumer says what to do.'

/** The name of each kind, and what a person must know about it. */
const kinds: Readonly<Record<Kind, readonly [name: string, about?: string]>> = {
  handled: ['handled'],
  missing: ['missing'],
  outOfOrder: [
    'out of order',
    'each took effect after a later event of its key. Check those keys in the tables of the consumer. Then leave the events out with --published-from.',
  ],
  waiting: [
    'waiting',
    'they may still arrive: they were just replayed, or the consumer is behind or does not receive. Verify again later.',
  ],
  unpublished: ['unpublished', `stuck in the outbox. ${askWhy}`],
  unhandled: ['unhandled', `stuck in the inbox. ${askWhy}`],
  inFlight: ['in flight', 'younger than --grace, so not judged yet.'],
  skipped: ['skipped', 'they had no handler, or were erased first, and had no effect.'],
  discarded: ['discarded', 'an operator deleted them from the inbox.'],
  erased: ['erased', 'they never arrived, and their content is erased. A replay would send them empty.'],
  unwanted: ['unwanted', 'they never arrived, and no replica has a handler for them.'],
  purged: ['purged', 'the inbox has purged events of that age, so they cannot be checked.'],
  beforeStart: ['from before its start'],
  unknown: ['unknown'],
  requeued: [
    'requeued late',
    'each took effect after a later event of its key, and an operator had requeued or replayed one of the two.',
  ],
  undecided: [
    'undecided',
    'each took effect after a later event of its key, which is right only if their transactions overlapped. With track_commit_timestamp the server would know.',
  ],
}

const columns: readonly Column<DeliveryFinding>[] = [
  { title: 'finding', of: ({ kind }) => kinds[kind][0] },
  { title: 'row', of: ({ id }) => `#${id}` },
  { title: 'topic', of: ({ topic }) => topic },
  { title: 'key', of: ({ key }) => short(key, 40) },
  { title: 'type', of: ({ type }) => short(type, 40) },
  { title: 'event id', of: ({ eventId }) => eventId },
]

/** More ids would not fit into a line that people copy. */
const mostIds = 200

/** Shows a report for people: the events, what each kind means, how to replay, and the result as the last line. */
export function showDeliveries(context: Context, consumer: string, report: DeliveryReport): void {
  const { output } = context
  const { ok, events, counts, findings, topics, otherTopics, emptyTopics, silentTopics, fromMs, problems } = report
  if (findings.length > 0) {
    output.rows(findings, columns, '')
    output.line('')
  }
  const present = (Object.keys(kinds) as Kind[]).filter((kind) => (counts[kind] ?? 0) > 0)
  for (const kind of present) {
    const [name, about] = kinds[kind]
    if (about !== undefined) output.line(`${counts[kind]} ${name}: ${about}`)
  }
  for (const { sentence, error, action } of problems)
    output.line(
      `In the inbox: ${sentence}${error === null ? '' : ` (${short(error, 500)})`} ${action}${action.includes('--schema') ? ` That needs the database of ${consumer} as --url.` : ''}`,
    )
  if (silentTopics.length > 0)
    output.line(
      `${consumer} has handled none of these events of ${named('topic', silentTopics)}. Check that its receiver reads them, or a replay will not arrive either.`,
    )
  if (otherTopics.length > 0)
    output.line(`Not compared: ${named('topic', otherTopics)}. --topic names all that ${consumer} should read.`)
  if (emptyTopics.length > 0)
    output.line(`The outbox has no event of ${named('topic', emptyTopics)} to compare. Check the spelling.`)
  if (counts.missing > 0) for (const line of replayLines(context, consumer, report)) output.line(line)
  const result =
    events === 0
      ? 'the outbox keeps no event for it, so nothing was compared'
      : `${plural(events, 'event')} of ${named('topic', topics)} since ${time(fromMs)}: ${present.map((kind) => `${counts[kind]} ${kinds[kind][0]}`).join(', ')}`
  const passed = counts.inFlight > 0 ? 'nothing wrong so far: ' : 'verified: '
  output.line(`${consumer}: ${ok ? (events === 0 ? '' : passed) : 'NOT verified: '}${result}`)
}

function replayLines(
  { schema, options }: Context,
  consumer: string,
  { counts: { missing }, replayIds, overtaken, atBroker }: DeliveryReport,
): string[] {
  const flags = schema === 'outbox' ? [] : ['--schema', schema]
  const which = replayIds.length < missing ? `the oldest ${replayIds.length}` : 'exactly these'
  // Row ids would name other events in another database.
  const given = (['url', 'dotenv'] as const).filter((flag) => options[flag] !== undefined)
  const where = given.length === 0 ? '' : `, and give replay the same --${given.join(' and --')}`
  return [
    `${missing} missing: published, but not in the inbox.${atBroker === 0 ? '' : ' A replay does no harm to those that may still wait at the broker.'}`,
    ...(replayIds.length > mostIds
      ? [
          `To publish ${which} again, add this to the same command${where}:`,
          `  --missing-ids | xargs -r -n 5000 npx @inorder/cli ${commandLine(['replay', ...flags, '--yes']).replace('inorder ', '')}`,
        ]
      : [`To publish ${which} again, run this${where}:`, `  ${commandLine(['replay', ...replayIds, ...flags])}`]),
    overtaken === 0
      ? `That keeps the order: ${consumer} has handled no later event of their keys so far.`
      : `Order: ${overtaken} of them will take effect after later events of their keys, which ${consumer} has handled already.`,
    'Other consumers get them too, and drop those that they remember.',
  ]
}
