import { rm } from 'node:fs/promises'
import { constants } from 'node:os'
import { fileURLToPath } from 'node:url'
import { available, extractCommit } from '@inorder/harness'
import { hasReleasedCores, latestRelease } from '../chaos/released-core.ts'
import { catalogue } from './catalogue.ts'
import { faultsOf, judge } from './judge.ts'
import { changedSince, locate, readFiles, searchedFolders } from './locate.ts'
import { type LocatedMutant, promises } from './mutant.ts'
import { readMutantOptions } from './mutant-options.ts'
import { printResults, type Result } from './report.ts'
import { openRunner, type Runner } from './run-tests.ts'
import { copyWorkingTree, type WorkingCopy } from './working-copy.ts'

// `npm run nightly -- mutants`: makes one line of the engine wrong at a time and shows which test fails. Progress goes to stderr, a
// table to stdout. Exit codes: 0 every mutant was killed, 1 one was not, 2 wrong options, 130 interrupted.

const root = fileURLToPath(new URL('../../', import.meta.url))
const names = catalogue.map(({ name }) => name)
const options = readMutantOptions(process.argv.slice(2), names)
const began = performance.now()

const interrupted = new AbortController()
for (const name of ['SIGINT', 'SIGTERM'] as const) {
  process.once(name, () => {
    process.exitCode = 128 + constants.signals[name]
    interrupted.abort(new Error(`ended by ${name}`))
  })
}

const isInterrupted = (): boolean => interrupted.signal.aborted

function say(line: string): void {
  console.error(`${((performance.now() - began) / 1000).toFixed(1).padStart(6)} s  ${line}`)
}

function refuse(faults: readonly string[]): void {
  for (const fault of faults) console.error(fault)
  if (faults.length > 0) process.exitCode ??= 1
}

interface Bench {
  readonly copy: WorkingCopy
  readonly runner: Runner
  /** The file of its last mutant, which the runner has compiled. */
  changed?: string
}

/** The unchanged engine must pass, or a failure proves nothing about a mutant. */
async function passesUnchanged({ runner }: Bench): Promise<boolean> {
  const tests = mutants.flatMap((mutant) => [mutant.test, mutant.control ?? mutant.test])
  say(`the tests of ${mutants.length} mutants without any`)
  const faults = faultsOf(tests, await runner.run(tests))
  if (isInterrupted()) return false
  refuse(faults)
  return faults.length === 0
}

async function play(mutant: LocatedMutant, bench: Bench): Promise<Result> {
  const start = performance.now()
  const takeOut = await bench.copy.put(mutant)
  const { control } = mutant
  const tests = control === undefined ? [mutant.test] : [mutant.test, control]
  const verdict = judge(mutant, await bench.runner.run(tests, [mutant.file, bench.changed ?? mutant.file]))
  await takeOut()
  bench.changed = mutant.file
  return { mutant: mutant.name, ...verdict, seconds: Math.round((performance.now() - start) / 100) / 10 }
}

/** Runs one mutant at a time in each copy, and returns the results in the order of the catalogue. */
async function playAll(benches: readonly Bench[]): Promise<Result[]> {
  const results: Result[] = []
  const left = [...mutants.entries()]
  const worker = async (bench: Bench): Promise<void> => {
    for (let next = left.shift(); next !== undefined && !isInterrupted(); next = left.shift()) {
      const [index, mutant] = next
      const result = await play(mutant, bench)
      if (isInterrupted()) return
      results[index] = result
      say(`${result.fate.padEnd(8)} ${mutant.name}: ${result.by}`)
    }
  }
  await Promise.all(benches.map(worker))
  return results
}

/** Returns the mutants to run. If the catalogue has a fault, it reports the fault and returns none. */
async function choose(): Promise<LocatedMutant[]> {
  const files = readFiles(root)
  const faults = [
    ...names.filter((name, index) => names.indexOf(name) !== index).map((name) => `Two mutants are named ${name}.`),
    ...Object.keys(promises)
      .filter((name) => !catalogue.some(({ promise }) => promise === name))
      .map((name) => `No mutant breaks the promise ${name}.`),
  ]
  const located: LocatedMutant[] = []
  for (const mutant of catalogue.filter(({ name }) => options.only.length === 0 || options.only.includes(name))) {
    try {
      located.push(locate(mutant, files))
    } catch (error) {
      faults.push((error as Error).message)
    }
  }
  refuse(faults)
  if (faults.length > 0) return []
  if (options.all || options.only.length > 0 || !hasReleasedCores()) return located
  const release = await extractCommit(latestRelease, ...searchedFolders)
  const changed = changedSince(readFiles(release), files, located)
  await rm(release, { recursive: true })
  say(`All ${located.length} mutants apply, and ${changed.length} have changed since ${latestRelease}.`)
  return changed
}

async function run(disposal: AsyncDisposableStack): Promise<void> {
  const made: Bench[] = []
  for (let number = 0; number < Math.min(options.workers, mutants.length); number++) {
    const copy = disposal.use(await copyWorkingTree(root))
    made.push({ copy, runner: disposal.use(await openRunner(copy.folder, interrupted.signal)) })
  }
  const [first] = made
  if (first !== undefined && !(await passesUnchanged(first))) return
  const results = await playAll(made)
  if (isInterrupted()) return
  printResults(mutants, results)
  const ok = results.every(({ fate }) => fate === 'killed')
  if (options.json) console.log(JSON.stringify({ ok, results }))
  process.exitCode = ok ? 0 : 1
}

const mutants = await choose()
const disposal = new AsyncDisposableStack()
try {
  if (options.dryRun) for (const { name, file } of mutants) console.log(`${name}: ${file}`)
  else if (process.exitCode === undefined && available('postgres', { own: true })) await run(disposal)
} finally {
  await disposal.disposeAsync()
}
if (isInterrupted()) say('interrupted; the copies were removed')
