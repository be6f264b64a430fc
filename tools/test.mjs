// Runs `vitest run` with the given arguments, and chooses the projects of test/tiers/projects.ts unless --project names them.
// Plain `npm test` runs the quick tier, which needs only Node.js. With a name, with -t, or in the folder of a package, it also runs
// the project `integration`.
import { join } from 'node:path'
import { parseCLI } from 'vitest/node'
import { buildPackages } from './pack-packages.mjs'
import { root } from './run-tool.mjs'

const given = process.argv.slice(2)
const { filter, options } = parseCLI(['vitest', 'run', ...given])
// The parser has already printed the help.
if (options.help) process.exit(0)

// Vitest looks for its configuration only in the current folder, which may be the folder of a package.
const added = options.config === undefined ? [`--config=${join(root, 'vitest.config.ts')}`] : []
if (options.project === undefined) {
  const isQuick = filter.length === 0 && options.testNamePattern === undefined && process.cwd() === root
  added.push('--project=unit', '--project=quick', ...(isQuick ? [] : ['--project=integration']))
  const leftOut = isQuick
    ? 'These were the quick tests. `npm run test:integration` runs the others, including those with brokers.'
    : "Release tests were left out. In the repository's root, `npm run test:release -- NAME` runs them."
  process.once('exit', () => console.log(leftOut))
}
// A reporter on the command line replaces the configured reporters, but the closing line also decides the exit code.
if (options.reporter !== undefined) added.push(`--reporter=${join(root, 'test/harness/src/closing-line.ts')}`)
// Otherwise one test would build while another one packs.
if (options.project?.some((name) => name.startsWith('release'))) await buildPackages()

// Unlike `startVitest`, the command line of vitest refuses a mistyped option, and understands FILE:LINE.
process.argv.splice(2, 0, 'run', ...added)
await import(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')).href)
