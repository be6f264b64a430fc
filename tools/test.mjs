// `npm test` runs the quick tier, which needs only Node.js: the projects `unit` and `quick` of test/tiers/projects.ts.
// `npm test -- proxy` runs the files of every tier whose path contains "proxy", and `npm test -- --project=NAME` runs one project.
// In the folder of a package it runs that package's files, of every tier.
// All other arguments go to vitest. With --json: progress on stderr, and {passed, failed, skipped, seconds, ok} as the last
// line on stdout.
import { spawn } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import { constants } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { closingText, durationText } from './closing-text.mjs'
import { buildPackages } from './pack-packages.mjs'

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const json = process.argv.includes('--json')
const given = process.argv.slice(2).filter((argument) => argument !== '--json')
const choosesItself = given.some((argument) => !argument.startsWith('-') || argument.startsWith('--project'))
const quick = choosesItself ? [] : ['--project=unit', '--project=quick']
const isInPackage = dirname(process.cwd()) === join(root, 'packages')
const args = isInPackage ? ofPackage(given) : [...quick, ...given]
const vitest = join(dirname(createRequire(import.meta.url).resolve('vitest/package.json')), 'vitest.mjs')
const began = performance.now()
// Otherwise one test would build while another one packs.
if (given.some((argument) => argument.startsWith('--project=release'))) await buildPackages()
const run = spawn(process.execPath, [vitest, 'run', ...args], {
  cwd: root,
  // The closing-line reporter writes its counts to the fourth one, a pipe.
  stdio: ['ignore', json ? 2 : 'inherit', 'inherit', 'pipe'],
  env: { ...process.env, INORDER_TALLY_FD: '3' },
})
// An interrupted vitest stops its servers. This process waits for that, then prints the last lines.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => run.kill(signal))

const told = text(run.stdio[3])
run.on('close', async (code, signal) => {
  const status = code ?? 128 + constants.signals[signal]
  // Without counts, vitest was killed or its reporter never ran: the run has failed.
  const tally = JSON.parse((await told) || '{"passed":0,"failed":1,"skipped":0}')
  if (status !== 0 && tally.failed === 0) tally.failed = 1
  const ok = tally.failed === 0
  const seconds = Math.round((performance.now() - began) / 1000)
  console.log(
    json ? JSON.stringify({ ...tally, seconds, ok }) : `${closingText(tally)}\nTime: ${durationText(seconds)}`,
  )
  if (!json && !isInPackage && !choosesItself)
    console.log('These were the quick tests. `npm run test:integration` runs the others, including those with brokers.')
  process.exitCode = ok ? 0 : status || 1
})

/** Replaces the leading words with the matching files, because vitest would also run those of other packages. */
function ofPackage(all) {
  const firstOption = all.findIndex((argument) => argument.startsWith('-'))
  const words = firstOption < 0 ? all : all.slice(0, firstOption)
  const files = readdirSync('test', { recursive: true })
    .map((file) => resolve('test', file))
    .filter((file) => file.endsWith('.test.ts') && (words.length === 0 || words.some((word) => file.includes(word))))
  if (files.length > 0) return [...files, ...all.slice(words.length)]
  console.error(`No test file of this package has ${words.join(' or ')} in its path.`)
  process.exit(1)
}
