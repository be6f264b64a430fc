import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { closingText } from '../../tools/closing-text.mjs'
import { latestRelease } from '../chaos/released-core.ts'
import { exceptionsOf } from './exceptions.ts'
import { excuse } from './excuse.ts'
import type { FailedTest, RunReport } from './failure-reporter.ts'
import { goldenDifferences } from './golden-differences.ts'
import { prepareReleasedTests } from './prepare-released-tests.ts'
import { removedPartIn } from './redirect-imports.ts'
import { copyRelease, root } from './release-copy.ts'

// Runs the tests of the latest release against today's sources: those of its CI that use a server. Its unit tests call inner
// functions, which may change. Arguments go to vitest, so `npm run nightly -- released golden` compares only the golden files.

const given = process.argv.slice(2)
const [goldenTest, goldenFolder] = ['packages/cli/test/golden.test.ts', 'packages/cli/test/golden']

await using release = await copyRelease(latestRelease)
const { folder } = release
await prepareReleasedTests(folder)

function runTests(...args: string[]): RunReport {
  const report = join(folder, 'report.json')
  const vitest = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--project=quick', '--project=integration']
  const reporter = `--reporter=${join(import.meta.dirname, 'failure-reporter.ts')}`
  rmSync(report, { force: true })
  spawnSync(process.execPath, [...vitest, '--silent', reporter, ...args], {
    cwd: folder,
    stdio: 'inherit',
    // Old tests do not expect today's log. Some read still older releases from git, and the copy has no history of its own.
    env: { ...process.env, NODE_NO_WARNINGS: '1', GIT_DIR: join(root, '.git') },
  })
  if (!existsSync(report)) throw new Error('Vitest ended without a report. Its output above gives the cause.')
  return JSON.parse(readFileSync(report, 'utf8')) as RunReport
}

const readGolden = (file: string): string => readFileSync(join(folder, file), 'utf8')
const goldenFiles = readdirSync(join(folder, goldenFolder)).map((name) => `${goldenFolder}/${name}`)
const releasedGolden = new Map(goldenFiles.map((file) => [file, readGolden(file)]))

console.log(`Comparing the output of the command line with the golden files of ${latestRelease} …`)
const goldenRun = runTests(goldenTest, '--update')
if (goldenRun.files.length === 0) throw new Error(`${latestRelease} has no tests in ${goldenTest}.`)
console.log(`Running the other tests of ${latestRelease} against today's sources …`)
rmSync(join(folder, goldenTest))
const otherRun = runTests('--passWithNoTests', ...given)

const failures: FailedTest[] = [
  ...[...releasedGolden].flatMap(([file, released]) =>
    goldenDifferences(file, released, readGolden(file)).map((difference) => ({ ...difference, file })),
  ),
  // The golden tests write their files here instead of comparing them, so no text can make one of them fail.
  ...goldenRun.failures.map((failure) => ({ ...failure, mayBeWording: false })),
  ...otherRun.failures,
]
const verdict = excuse(failures, exceptionsOf(latestRelease, 'tests'))
const obsolete = verdict.breaks.filter(({ message }) => removedPartIn(message) !== undefined)
const breaks = verdict.breaks.filter((failure) => !obsolete.includes(failure))
// A run of some files cannot tell whether the exception for another file is still needed.
const ranFiles = [...goldenFiles, ...otherRun.files]
const unused = verdict.unused.filter((name) => given.length === 0 || ranFiles.some((file) => name.startsWith(file)))

for (const { name, message } of obsolete)
  console.log(`${name}\n  It uses the removed inner part ${removedPartIn(message) ?? ''}.`)
for (const { name, message, mayBeWording } of breaks) {
  const kind = mayBeWording === true ? '' : '\n  An exception of the kind `wording` cannot excuse this.'
  console.error(`${name}\n  ${message.replaceAll('\n', '\n  ')}${kind}\n`)
}
if (breaks.length > 0)
  console.error('Keep what was released. For a change that is allowed, see docs/contributing/releases.md.')
for (const name of unused)
  console.error(`${name}\n  This exception excuses no failure. Remove it from test/compatibility/exceptions.ts.\n`)
// If a shared fixture used a removed part, the run would otherwise pass although it had checked almost nothing.
const isBlind = new Set(obsolete.map(({ file }) => file)).size > 10
if (isBlind) console.error('More than 10 files use a removed inner part. Keep that part until the next release.')
const isEmpty = otherRun.passed === 0 && !given.some((word) => goldenTest.includes(word))
if (isEmpty) console.error('Apart from the golden tests, no test has passed.')
console.log(`${obsolete.length} tests cannot run, because they use an inner part that no longer exists.`)
console.log(`${failures.length - verdict.breaks.length} failures are excused by test/compatibility/exceptions.ts.`)
const passed = goldenRun.passed + otherRun.passed
const failed = breaks.length + unused.length + Number(isBlind || isEmpty)
console.log(closingText({ passed, failed, skipped: 0 }))
process.exitCode = failed === 0 ? 0 : 1
