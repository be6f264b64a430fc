import { available } from '@inorder/harness'
import { Argument, Command } from 'commander'
import { randomSeed, whole } from '../chaos-options.ts'
import { neededServers } from '../fixture-options.ts'
import { judge, type Verdict } from '../judge.ts'
import type { Program } from '../program.ts'
import { keepIfBroken, playCases, printTable } from '../slow/comparison.ts'
import { type FlappingCase, runFlappingCase } from './campaign.ts'
import { judgeRecovery, type Recovery } from './judge.ts'
import { errors, type Outage, resets } from './outages.ts'

const caseOf = (side: FlappingCase['side'], broker: FlappingCase['broker'], outage: Outage) => ({
  name: `${side}-${broker}-${outage.name}`,
  side,
  broker,
  outage,
})
const brokers = ['redis', 'kafka', 'rabbitmq', 'sqs'] as const
const allCases = [
  ...brokers.map((broker) => caseOf('relay', broker, resets)),
  caseOf('relay', 'webhook', resets),
  caseOf('relay', 'sqs', errors),
  caseOf('relay', 'webhook', errors),
  ...brokers.map((broker) => caseOf('consumer', broker, resets)),
  caseOf('consumer', 'sqs', errors),
]

interface CaseVerdict extends Verdict {
  readonly name: string
  readonly progress: Omit<Recovery, 'broken'>
}

/** `npm run campaign -- flapping`. Ends the process. */
export function runFlappingCommand(args: readonly string[]): Promise<never> {
  const command = new Command('npm run campaign -- flapping')
    .description('Lets the outage of a broker come and go, and compares a relay or a consumer with plain code.')
    .addArgument(
      new Argument('[case...]', 'the cases to play (default: each)').choices(allCases.map(({ name }) => name)),
    )
    .option('--seconds <n>', 'how long the outage comes and goes', whole(1), 60)
    .option('--seed <n>', 'repeat the events of another run, as far as processes allow', whole(0), randomSeed())
    .option('--json', 'print one JSON object as the last line', false)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
  const { seconds, seed, json } = command.opts<{ seconds: number; seed: number; json: boolean }>()
  const plans = allCases
    .filter(({ name }) => command.args.length === 0 || command.args.includes(name))
    .map((each) => ({ ...each, ms: seconds * 1000, seed }))
  if (!plans.flatMap(neededServers).every((server) => available(server, { own: true }))) process.exit(2)
  // A case with a consumer needs a whole core. Side by side they would compare CPU time, and not the recovery from an outage.
  return playCases(
    { campaign: 'flapping', seed, json },
    plans,
    play,
    printRecoveries,
    ({ side }) => side === 'consumer',
  )
}

async function play(plan: FlappingCase, program: Program): Promise<CaseVerdict> {
  const say = (line: string): void => program.say(`${plan.name}  ${line}`)
  const run = await runFlappingCase(plan, { ...program, say })
  const { broken, ...progress } = judgeRecovery(run.progress)
  const verdict = { ...judge(run.evidence, broken), name: plan.name, progress }
  await keepIfBroken(run, verdict, say)
  return verdict
}

function printRecoveries(cases: readonly CaseVerdict[]): void {
  const head = ['case', 'written', 'plain code', 'Inorder', 'ratio', 'plain backlog', 'our backlog', 'attempts']
  const rows = cases.map(({ name, attempts, progress: { written, byPlainLoop, byRelays, backlogMs } }) => [
    name,
    written,
    ...[byPlainLoop, byRelays].map((count) => `${Math.round((100 * count) / written)} %`),
    (byRelays / byPlainLoop).toFixed(2),
    ...[backlogMs.plain, backlogMs.inorder].map((ms) => (ms === null ? 'never gone' : `${(ms / 1000).toFixed(1)} s`)),
    attempts,
  ])
  printTable(head, rows)
}
