// Runs the checks of every change, two at a time and even after a failure, and exits with 1 if one failed.
// `npm run check -- lint types` runs only these two. With --json: progress on stderr, one JSON object as the last stdout line.
import { checkLockFile, checkMachinePaths, checkPhrases } from './text-checks.mjs'
import { checkApi } from './api-report.mjs'
import { checkLinks } from './link-checks.mjs'
import { root, runTool } from './run-tool.mjs'
import { checkPackages } from './package-checks.mjs'

// Lint comes first, because it takes as long as all others together. A step resolves with its faults as text, or an empty text.
// Types and lint load the repository as one program. Without turbo's cache that is cheaper than one for each package.
const steps = {
  // The phrases first: that takes a third of a second.
  lint: async () => (await checkPhrases(root)) || runTool('eslint', ['.', '--max-warnings=0']),
  types: () => runTool('tsc', ['--noEmit']),
  format: () => runTool('biome', ['ci', '--colors=off', '.']),
  imports: () =>
    runTool('depcruise', [
      '--config',
      '.dependency-cruiser.cjs',
      'packages',
      'test',
      'tools',
      'monitoring',
      'benchmarks',
      'examples',
      'docs',
    ]),
  unused: () => runTool('knip', ['--no-progress', '--no-config-hints']),
  packages: () => checkPackages(report),
  api: () => checkApi(),
  docs: () => runTool('tsx', ['docs/build.mjs']),
  links: () => checkLinks(root),
  lockfile: () => checkLockFile(root),
  paths: () => checkMachinePaths(root),
}

/** They take minutes, so they run when they are named, as in the release run. */
const onRequest = ['packages', 'docs']

const json = process.argv.includes('--json')
const asked = process.argv.slice(2).filter((argument) => argument !== '--json')
const unknown = asked.filter((name) => !Object.hasOwn(steps, name))
if (unknown.length > 0) {
  console.error(`No check is named ${unknown.join(' or ')}. Use ${Object.keys(steps).join(', ')}.`)
  process.exit(2)
}
const report = json ? console.error : console.log

const results = {}
const left = (asked.length > 0 ? asked : Object.keys(steps).filter((name) => !onRequest.includes(name))).values()

async function takeSteps() {
  for (const name of left) {
    report(`check ${name} ...`)
    const begin = performance.now()
    const wrong = await steps[name]().catch((error) => `The check could not run: ${error.stack}`)
    results[name] = { ok: wrong === '', ms: Math.round(performance.now() - begin) }
    if (wrong !== '') report(`${wrong.trimEnd()}\ncheck ${name} FAILED`)
  }
}

await Promise.all([takeSteps(), takeSteps()])

report('')
for (const [name, { ok, ms }] of Object.entries(results)) {
  report(`${name.padEnd(10)} ${ok ? 'ok    ' : 'FAILED'} ${(ms / 1000).toFixed(1).padStart(6)} s`)
}
const ok = Object.values(results).every((result) => result.ok)
if (json) console.log(JSON.stringify({ ok, steps: results }))
process.exitCode = ok ? 0 : 1
