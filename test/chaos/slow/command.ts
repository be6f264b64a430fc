import { Argument, Command } from 'commander'
import { randomSeed, whole } from '../chaos-options.ts'
import { judge, type Verdict } from '../judge.ts'
import type { Program } from '../program.ts'
import { runSlowCase, type SlowCase } from './campaign.ts'
import { keepIfBroken, playCases, printTable } from './comparison.ts'
import { judgeProgress, type Progress } from './judge.ts'
import { slownesses } from './slownesses.ts'

const sizes = {
  full: { names: slownesses.map(({ name }) => name), relays: [1, 3], ms: 60_000 },
  short: { names: ['answers', 'commits'], relays: [3], ms: 30_000 },
}

interface Options {
  readonly short: boolean
  readonly relays?: number
  readonly seed: number
  readonly json: boolean
}

interface CaseVerdict extends Verdict {
  readonly slowness: string
  readonly relays: number
  readonly progress: Omit<Progress, 'broken'>
}

/** `npm run campaign -- slow`. Ends the process. */
export function runSlowCommand(args: readonly string[]): Promise<never> {
  const command = new Command('npm run campaign -- slow')
    .description('Slows the database or the relays down, and compares the progress of the relays with a plain loop.')
    .addArgument(new Argument('[slowness...]', 'what is slow (default: each)').choices(sizes.full.names))
    .option('--relays <n>', 'relay processes (default: 1, and then 3)', whole(1))
    .option(
      '--short',
      'be slow for 30 s instead of 60 s, and by default play only answers and commits with 3 relays',
      false,
    )
    .option(
      '--seed <n>',
      'repeat the events and delays of another run, as far as processes allow',
      whole(0),
      randomSeed(),
    )
    .option('--json', 'print one JSON object as the last line', false)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
  const { short, relays, seed, json } = command.opts<Options>()
  const size = short ? sizes.short : sizes.full
  const names = command.args.length > 0 ? command.args : size.names
  const plans = slownesses
    .filter(({ name }) => names.includes(name))
    .flatMap((slowness) =>
      (relays === undefined ? size.relays : [relays]).map((count) => ({ slowness, relays: count, ms: size.ms, seed })),
    )

  return playCases({ campaign: 'slow', seed, json }, plans, play, printShares)
}

async function play(plan: SlowCase, program: Program): Promise<CaseVerdict> {
  const { slowness, relays } = plan
  const say = (line: string): void => program.say(`${slowness.name} ${relays}  ${line}`)
  const run = await runSlowCase(plan, { ...program, say })
  const { broken, ...progress } = judgeProgress(run.progress)
  const verdict = { ...judge(run.evidence, broken), slowness: slowness.name, relays, progress }
  await keepIfBroken(run, verdict, say)
  return verdict
}

function printShares(cases: readonly CaseVerdict[]): void {
  const head = [
    'slowness',
    'relays',
    'written',
    'plain loop',
    'by relays',
    'ratio',
    'crashes',
    'duplicates',
    'update in ms',
  ]
  const rows = cases.map(({ slowness, relays, duplicates, progress }) => {
    const { written, byPlainLoop, byRelays, crashes, updateMs } = progress
    const shares = [byPlainLoop, byRelays].map((count) => `${Math.round((100 * count) / written)} %`)
    const ratio = (byRelays / byPlainLoop).toFixed(2)
    return [
      slowness,
      relays,
      written,
      ...shares,
      ratio,
      crashes,
      duplicates,
      `${updateMs.shortest}-${updateMs.longest}`,
    ]
  })
  printTable(head, rows)
}
