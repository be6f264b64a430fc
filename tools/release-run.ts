import { spawnSync } from 'node:child_process'
import { constants } from 'node:os'
import { forgetShellServers } from '@inorder/harness'
import { durationText } from './closing-text.mjs'
import { type Command, onRequest, type Part, parts } from './release-run/parts.ts'
import { forgetPass, hashInputs, readPass, savePass } from './release-run/passes.ts'
import { toolOptions } from './run-tool.mjs'

// `npm run nightly` runs each part of the release run that has not yet passed with its present inputs, and prints the time of every
// part. `npm run nightly -- NAME` always runs that part or command. Further arguments go to it, and such a run is not recorded.

function run({ run: program, env }: Command, args: readonly string[] = []): number {
  const options = toolOptions()
  const node = ['--conditions=@inorder/source', '--import', 'tsx']
  const { status, signal } = spawnSync(process.execPath, [...node, ...program, ...args], {
    ...options,
    env: { ...env, ...options.env },
    stdio: 'inherit',
  })
  return status ?? 128 + constants.signals[signal ?? 'SIGKILL']
}

interface Outcome {
  readonly status: number
  readonly seconds: number
  readonly word: string
}

function runPart(name: string, part: Part): Outcome {
  console.error(`\nPart ${name}: ${part.about}`)
  // A later failure outweighs an earlier pass on the same inputs.
  forgetPass(name)
  const [inputs, began] = [hashInputs(part), performance.now()]
  const status = run(part)
  const seconds = Math.round((performance.now() - began) / 1000)
  if (status !== 0) return { status, seconds, word: 'FAILED' }
  if (hashInputs(part) !== inputs)
    return { status: 1, seconds, word: 'must run again, because its inputs changed while it ran' }
  savePass(name, { inputs, seconds })
  return { status, seconds, word: 'passed' }
}

function earlierPass(name: string, part: Part): Outcome | undefined {
  const pass = readPass(name)
  if (pass?.inputs !== hashInputs(part)) return undefined
  return { status: 0, seconds: pass.seconds, word: 'passed earlier, with the same inputs' }
}

const lineOf = (name: string, { seconds, word }: Outcome): string =>
  `${name.padEnd(14)} ${durationText(seconds).padStart(11)}  ${word}`

function runAll(): number {
  const outcomes = new Map<string, Outcome>()
  const before = new Map(Object.entries(parts).map(([name, part]) => [name, hashInputs(part)]))
  for (const [name, part] of Object.entries(parts)) outcomes.set(name, earlierPass(name, part) ?? runPart(name, part))
  console.log(`\n${[...outcomes].map(([name, outcome]) => lineOf(name, outcome)).join('\n')}`)
  const isChanged = Object.entries(parts).some(([name, part]) => before.get(name) !== hashInputs(part))
  if (isChanged) console.log('Files changed during the run, so not all parts saw the same sources.')
  const hasPassed = !isChanged && [...outcomes.values()].every(({ status }) => status === 0)
  console.log(
    hasPassed
      ? 'Every part has passed on these sources.'
      : 'The next `npm run nightly` repeats only the parts that failed or whose inputs have changed.',
  )
  return hasPassed ? 0 : 1
}

function runNamed(name: string, args: readonly string[]): number {
  const commands = new Map([...Object.entries(parts), ...Object.entries(onRequest)])
  const command = commands.get(name)
  if (command === undefined) {
    const asksForHelp = ['--help', '-h'].includes(name)
    if (!asksForHelp) console.error(`npm run nightly has no part named ${name}.\n`)
    console.error(
      'npm run nightly [-- NAME]. A command with * is not a part of the run, and runs only when you name it.\n',
    )
    for (const [each, { about }] of commands) console.error(`${each in parts ? ' ' : '*'} ${each.padEnd(14)} ${about}`)
    return asksForHelp ? 0 : 2
  }
  if (args.length > 0 || !(name in parts)) return run(command, args)
  const outcome = runPart(name, command)
  console.error(lineOf(name, outcome))
  return outcome.status
}

forgetShellServers()
const [name, ...args] = process.argv.slice(2)
process.exitCode = name === undefined ? runAll() : runNamed(name, args)
