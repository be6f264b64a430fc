import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import type { JsonTestResults } from 'vitest/reporters'
import { ownFiles } from '../../tools/text-checks.mjs'
import { latestRelease } from '../chaos/released-core.ts'
import { exceptedIn } from './exceptions.ts'
import { redirectImports, removedPartIn, type Sources } from './redirect-imports.ts'
import { copyRelease, root } from './release-copy.ts'
import { readReports } from './released-types.ts'

// Runs the tests of the latest release against today's sources: those of its `npm test` that use a server. Its unit tests
// call inner functions, which may change. Arguments go to vitest.

/** These tests of the release cannot say whether a user's program still works. */
const leftOut = [
  // Their subject is the release's own repository, harness or tools.
  /^test\/(architecture|harness|releases?|install|compatibility)\//,
  /\/(example-command|newcomer)\.test\.ts$/,
  // Their subject is an inner statement or the inner state of a relay.
  /^packages\/core\/.*\/(plans|statements|random-scripts)\//,
]

const isSource = (path: string): boolean => /^packages\/[^/]+\/src\//.test(path)

function sourcesSince(releaseFolder: string): Sources {
  const diff = ['diff', '--find-renames=30%', '-l0', '--name-status', latestRelease, '--', 'packages/*/src/*']
  const renames = execFileSync('git', diff, { cwd: root, encoding: 'utf8' }).matchAll(/^R\d+\t(.+)\t(.+)$/gm)
  const reports = [...readReports(releaseFolder).values()].join('\n')
  return {
    today: new Map(
      ownFiles(root)
        .filter(isSource)
        .map((path) => [path, readFileSync(join(root, path), 'utf8')]),
    ),
    renamed: new Map([...renames].map(([, from = '', to = '']) => [from, to])),
    publicNames: new Set(reports.match(/(?<=^export (function|const|class) )\w+/gm)),
  }
}

await using release = await copyRelease(latestRelease)
const { folder } = release
const sources = sourcesSince(folder)
for (const path of ownFiles(folder).filter((each) => each.endsWith('.ts') && !isSource(each))) {
  const file = join(folder, path)
  if (path.endsWith('.test.ts') && leftOut.some((pattern) => pattern.test(path))) await rm(file)
  else await writeFile(file, redirectImports(path, await readFile(file, 'utf8'), sources))
}
for (const name of await readdir(join(folder, 'packages'))) {
  await rm(join(folder, 'packages', name, 'src'), { recursive: true })
  for (const part of ['src', 'package.json'])
    await cp(join(root, 'packages', name, part), join(folder, 'packages', name, part), { recursive: true })
}

console.log(`Running the tests of ${latestRelease} against today's sources …`)
const report = join(folder, 'report.json')
const vitest = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--project=integration', '--silent']
spawnSync(process.execPath, [...vitest, '--reporter=json', `--outputFile=${report}`, ...process.argv.slice(2)], {
  cwd: folder,
  stdio: 'inherit',
  // Old tests do not expect today's log. Some read still older releases from git, and the copy has no history of its own.
  env: { ...process.env, NODE_NO_WARNINGS: '1', GIT_DIR: join(root, '.git') },
})

const { testResults, numPassedTests } = JSON.parse(await readFile(report, 'utf8')) as JsonTestResults
const failures = testResults.flatMap(({ name, status, message, assertionResults }) => {
  const file = relative(folder, name)
  const failed = assertionResults.filter((each) => each.status === 'failed')
  if (status === 'failed' && failed.length === 0) return [{ file, title: file, message }]
  return failed.map(({ fullName, failureMessages }) => ({
    file,
    title: `${file}: ${fullName}`,
    message: failureMessages?.[0] ?? '',
  }))
})
const excepted = exceptedIn(latestRelease)
const unexpected = failures.filter(({ title }) => !excepted.some((name) => title.endsWith(name)))
const obsolete = unexpected.filter(({ message }) => removedPartIn(message) !== undefined)
const breaks = unexpected.filter((failure) => !obsolete.includes(failure))
for (const { title, message } of obsolete)
  console.log(`${title}\n  It uses the removed inner part ${removedPartIn(message) ?? ''}.`)
for (const { title, message } of breaks) console.error(`${title}\n  ${message.split('\n    at ')[0] ?? ''}\n`)
// If a shared fixture used a removed part, the run would otherwise pass although it had checked almost nothing.
const isBlind = new Set(obsolete.map(({ file }) => file)).size > 10
if (isBlind) console.error('More than 10 files use a removed inner part. Keep that part until the next release.')
console.log(`${obsolete.length} tests cannot run, because they use an inner part that no longer exists.`)
console.log(`${failures.length - unexpected.length} tests fail as test/compatibility/exceptions.ts allows.`)
console.log(`Tests: ${numPassedTests} passed, ${breaks.length} failed`)
process.exitCode = breaks.length === 0 && numPassedTests > 0 && !isBlind ? 0 : 1
