import type { Exception } from './excuse.ts'

const cli = 'packages/cli/test/'

/** Tests of the release that match a sentence for people. Each row has their file, their titles, and the title of today's test. */
const reworded: readonly (readonly [file: string, titles: readonly string[], today: string, fileOfToday?: string])[] = [
  [
    `${cli}cli.test.ts`,
    ['the output > of why shows how a requeue or a discard would affect the order'],
    'of why shows how a requeue',
  ],
  [
    `${cli}cli.test.ts`,
    ['a failing command > ["hold","--key","k","--reason","r","--yes"] exits with 2'],
    '%j exits with %d',
  ],
  [`${cli}local.test.ts`, ['completion > covers every command in every shell'], 'covers every command in every shell'],
  [
    `${cli}repair.test.ts`,
    ['a doubtful outbox is named by repair, gets a warning from verify, and is refused by the library'],
    'a doubtful outbox is named by repair',
  ],
  [
    `${cli}repair.test.ts`,
    ['repair refuses before it writes, and the grant that it prints is enough'],
    'repair refuses before it writes',
  ],
  [
    `${cli}verify-advice.test.ts`,
    ['is lost', 'waits behind it'].map(
      (is) => `the advice of verify > repairs a held event whose predecessor ${is}, and why agrees`,
    ),
    'repairs a held event whose predecessor',
  ],
  [
    `${cli}verify-advice.test.ts`,
    ['the advice of verify > advises no discard of a held event if it has left out a configured outbox'],
    'advises no discard of a held event',
  ],
  [
    `${cli}verify-advice.test.ts`,
    ['the advice of verify > brings back in order what was skipped after a canary stopped'],
    'brings back in order what was skipped',
  ],
  [
    `${cli}verify-consumers.test.ts`,
    [
      'damage is reported, and nothing is missing',
      'a held event follows an erased event, and perhaps an event of another outbox',
    ].map((when) => `verify with a consumer > when ${when}`),
    'when %s',
  ],
  [
    `${cli}verify-consumers.test.ts`,
    ['verify with a consumer > prints a repair of exactly the missing events, and its effect on the order'],
    'prints a repair that keeps the order',
  ],
  [
    `${cli}verify-consumers.test.ts`,
    ['verify with a consumer > reads past pages and gaps in the ids, and gives many ids to a pipe'],
    'reads past pages and gaps',
  ],
  [
    `${cli}verify-shards.test.ts`,
    ['advises nothing that would double the events of a key that has moved between inboxes'],
    'advises nothing that would double',
    `${cli}verify-shards.release.test.ts`,
  ],
  [
    `${cli}why-consumers.test.ts`,
    ['p', 'lost', 'old'].map((key) => `why with a consumer > ends with the place where ${key} is`),
    'ends with the place where',
  ],
  [
    'packages/dashboard/test/path.test.ts',
    ['a dashboard with consumers > answers key?topic=orders&key=p'],
    'answers %s',
  ],
  [
    'packages/dashboard/test/shards.test.ts',
    [
      'leads from search?q=a to the right database',
      'answers search?q=a for the outboxes ["us","asia"] and the inboxes ["east","west"]',
    ].map((title) => `a dashboard of three outboxes and a consumer with two inboxes > ${title}`),
    'leads from %s to the right database',
  ],
  [
    'test/scenarios/whole-path/runbook.test.ts',
    ['the incident of the runbook goes as the page shows'],
    'goes as the manual shows',
  ],
  [
    'packages/core/test/operate/why/why.test.ts',
    [
      'why > names the event that blocks a key, its error, its next attempt and the number of events in front',
      'why > warns that a requeue is out of order when the key continued, and that a discard leaves a gap when it is blocked',
    ],
    'names the event that blocks a key',
  ],
]

const advice = {
  release: 'bea39935',
  guard: 'tests',
  kind: 'wording',
  reason: 'Advice gives one next step, and the warning about a command stands in the preview of that command.',
} as const

/** The exceptions for the advice of the tools, and for what `verify` calls missing. */
export const exceptionsOfTheTools: readonly Exception[] = [
  ...reworded.map(([file, titles, title, fileOfToday = file]) => ({
    ...advice,
    names: titles.map((each) => `${file}: ${each}`),
    checkedBy: { file: fileOfToday, title },
  })),
  {
    ...advice,
    names: ['blocked', 'failed-groups', 'health', 'status', 'top', 'why-3'].map(
      (name) => `${cli}golden/${name}.txt: wording`,
    ),
    checkedBy: { file: `${cli}golden.test.ts`, title: 'keeps its wording' },
  },
  {
    release: 'bea39935',
    guard: 'tests',
    names: [
      ...[
        'when every event is lost',
        'when the handler of a lost event is mistyped',
        'when an event failed in the outbox',
        'when its receiver names a topic of which nothing has arrived',
        'prints the oldest 100,000 ids of a larger loss, and says so',
      ].map((title) => `${cli}verify-consumers.test.ts: verify with a consumer > ${title}`),
      ...[
        'keeps the filters, hides the password, and comes before the start of a stopped consumer',
        'replays in the database that it has verified',
        'names a later consumer that a replay would harm, and prints no command for its history',
      ].map((title) => `${cli}verify-advice.test.ts: the advice of verify > ${title}`),
    ],
    kind: 'corrected wrong result',
    reason:
      'In these cases nothing proves that the consumer read the topic or wanted the type. To call such events missing made `repair` copy events that were never meant for the consumer. The operator now names them with --topic or --published-from.',
  },
]
