import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import type { JsonTestResults } from 'vitest/reporters'
import { latestRelease } from '../chaos/released-core.ts'
import { exceptedIn } from './exceptions.ts'
import { copyRelease, root } from './release-copy.ts'

// Runs the tests of the latest release against today's sources: those of its `npm test` that use a server. Its unit tests
// call inner functions, which may change. Arguments go to vitest.

/**
 * Inner files that those tests import, and that are in another folder today, as seen from core. Empty this list after a release. A file of
 * `storage` that was merged with others of its folder needs no entry.
 */
const moved = {
  '../../cli/src/prometheus-text.ts': "export * from '../../telemetry/src/prometheus-text.ts'",
  'relay/slot-groups.ts': "export * from './read/slot-groups.ts'",
  'relay/slots/relay-state.ts': "export * from '../relay-state.ts'",
  'relay/sessions/session.ts': `import { Session } from '../../connection/session.ts'
export const createSession = (client, options) => new Session({ client, ...options })`,
}

await using release = await copyRelease(latestRelease)
const { folder } = release
const storage = join(folder, 'packages/core/src/storage')
const releasedFiles = await readdir(storage, { recursive: true })
for (const name of await readdir(join(folder, 'packages'))) {
  await rm(join(folder, 'packages', name, 'src'), { recursive: true })
  for (const part of ['src', 'package.json'])
    await cp(join(root, 'packages', name, part), join(folder, 'packages', name, part), { recursive: true })
}
for (const file of releasedFiles.filter((name) => !existsSync(join(storage, name)))) {
  const siblings = await readdir(join(root, 'packages/core/src/storage', dirname(file)))
  const exports = siblings.filter((name) => name.endsWith('.ts')).map((name) => `export * from './${name}'`)
  await writeFile(join(storage, file), exports.join('\n'))
}
for (const [file, text] of Object.entries(moved)) {
  const path = join(folder, 'packages/core/src', file)
  await mkdir(dirname(path), { recursive: true })
  await writeFile(path, text)
}

console.log(`Running the tests of ${latestRelease} against today's sources …`)
const report = join(folder, 'report.json')
const vitest = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--project=integration', '--silent']
spawnSync(process.execPath, [...vitest, '--reporter=json', `--outputFile=${report}`, ...process.argv.slice(2)], {
  cwd: folder,
  stdio: 'inherit',
  // Old tests do not expect today's log.
  env: { ...process.env, NODE_NO_WARNINGS: '1' },
})

const { testResults, numPassedTests } = JSON.parse(await readFile(report, 'utf8')) as JsonTestResults
const failures = testResults.flatMap(({ name, status, message, assertionResults }) => {
  const file = relative(folder, name)
  const failed = assertionResults.filter((each) => each.status === 'failed')
  if (status === 'failed' && failed.length === 0) return [{ title: file, message }]
  return failed.map(({ fullName, failureMessages }) => ({
    title: `${file}: ${fullName}`,
    message: failureMessages?.[0],
  }))
})
const excepted = exceptedIn(latestRelease)
const breaks = failures.filter(({ title }) => !excepted.some((name) => title.endsWith(name)))
for (const { title, message = '' } of breaks) console.error(`${title}\n  ${message.split('\n    at ')[0] ?? ''}\n`)
console.log(`${failures.length - breaks.length} tests fail as test/compatibility/exceptions.ts allows.`)
console.log(`Tests: ${numPassedTests} passed, ${breaks.length} failed`)
process.exitCode = breaks.length === 0 && numPassedTests > 0 ? 0 : 1
