import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { latestRelease, releases } from '../chaos/released-core.ts'
import { exceptions } from './exceptions.ts'
import { type Exception, excuse, showsOnlyTexts } from './excuse.ts'
import { goldenDifferences } from './golden-differences.ts'
import { root } from './release-copy.ts'

test('every exception belongs to a release that its guard reads', () => {
  const unread = exceptions.filter(({ guard, release }) =>
    guard === 'grants' ? !releases.includes(release) : release !== latestRelease,
  )
  expect(unread, 'Delete these exceptions. Move what users still need to know to the pages about upgrades.').toEqual([])
})

test('every exception for a wording names a test of today that exists', () => {
  const named = exceptions.flatMap((each) => (each.kind === 'wording' ? [each.checkedBy] : []))
  expect(named.filter(({ file, title }) => !readFileSync(join(root, file), 'utf8').includes(title))).toEqual([])
})

const golden = `# on a terminal, exit code 0
One key is blocked.

# JSON, exit code 0
{"what":"enqueued","atMs":<ms>,"keys":["a b"],"verdict":{"level":"critical","sentence":"One key is blocked."}}
`

test.each<[string, string, string, string[]]>([
  ['nothing', '', '', []],
  ['a new field', '"level"', '"more":1,"level"', []],
  ['a reworded line', 'One key is blocked.\n', 'A key waits.\n', ['wording']],
  ['an added line', 'blocked.\n', 'blocked.\nRequeue it.\n', ['wording']],
  ['a reworded sentence in the JSON', '"One key is blocked."', '"A key waits."', ['wording']],
  ['another exit code on a terminal', 'terminal, exit code 0', 'terminal, exit code 1', ['exit codes']],
  ['another exit code with --json', 'JSON, exit code 0', 'JSON, exit code 1', ['exit codes']],
  ['another value', 'critical', 'warning', ['JSON [0].verdict.level']],
  ['another word for scripts', 'enqueued', 'written', ['JSON [0].what']],
  ["another text of the user's", 'a b', 'a c', ['JSON [0].keys[0]']],
  ['another item in a list', '"a b"', '"a b","c"', ['JSON [0].keys']],
  ['another line of JSON', '}}\n', '}}\n{}\n', ['JSON']],
  ['a renamed field', 'atMs', 'timeMs', ['JSON [0].atMs']],
  ['a removed sentence', ',"sentence":"One key is blocked."', '', ['JSON [0].verdict.sentence', 'wording']],
])('the comparison of golden files names exactly what differs after %s', (_, before, after, names) => {
  const found = goldenDifferences('status', golden, golden.replace(before, after))
  expect(found.map(({ name }) => name)).toEqual(names.map((name) => `status: ${name}`))
})

const [common, checkedBy] = [{ release: latestRelease, guard: 'tests', reason: '' } as const, { file: '', title: '' }]
const wording = (name: string): Exception => ({ ...common, kind: 'wording', names: [name], checkedBy })
const correction = (name: string): Exception => ({ ...common, kind: 'corrected wrong result', names: [name] })
const [text, level] = ['status: wording', 'status: JSON [0].verdict.level']

test.each<[string, Exception[], string[], string[]]>([
  ['an exception for the wording does not excuse the JSON', [wording(text)], [level], []],
  ['a value in the JSON cannot be declared a wording', [wording(text), wording(level)], [level], []],
  ['a corrected result excuses the value that it names', [wording(text), correction(level)], [], []],
  ['an exception that excuses no failure is reported', [wording(text), correction('other')], [level], ['other']],
  ['a part of a name excuses nothing', [wording('wording')], [level, text], ['wording']],
])('%s', (_, given, breaks, unused) => {
  const today = golden.replace('critical', 'warning').replaceAll('is blocked', 'waits')
  const verdict = excuse(goldenDifferences('status', golden, today), given)
  expect({ breaks: verdict.breaks.map(({ name }) => name), unused: verdict.unused }).toEqual({ breaks, unused })
})

test.each([
  ['a text', '- "stdout": StringContaining "not healthy",\n+ "stdout": "unhealthy",\n  "code": 1,', true],
  ['a text and an exit code', '- "stdout": "a",\n+ "stdout": "b",\n-   "code": 1,\n+   "code": 0,', false],
  ['a single number', '- Expected\n+ Received\n\n- 1\n+ 0', false],
  ['a flag', '-   "healthy": false,\n+   "healthy": true,', false],
])('a failed test whose report shows %s is judged accordingly', (_, report, mayBeWording) => {
  expect(showsOnlyTexts(report)).toBe(mayBeWording)
})
