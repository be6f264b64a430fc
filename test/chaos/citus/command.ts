import { available, citusAvailable } from '@inorder/harness'
import { Command, Option } from 'commander'
import { randomSeed, whole } from '../chaos-options.ts'
import { keepEvidence } from '../keep-evidence.ts'
import { type Program, runProgram } from '../program.ts'
import { listed, printRows, zero } from '../report.ts'
import { type CitusPlan, runCitus } from './campaign.ts'
import type { FaultName } from './faults.ts'
import { judgeCitus } from './judge.ts'

const times = (count: number, name: FaultName): FaultName[] => Array<FaultName>(count).fill(name)
const allFaults: readonly FaultName[] = [
  ...times(2, 'coordinator crashed'),
  ...times(2, 'worker crashed'),
  ...times(2, 'coordinator crashed while workers commit'),
  'coordinator crashed in its commit',
  'worker crashed in its commit',
  ...times(2, 'worker crashed while the coordinator commits'),
  'long outage of a worker',
  'shard moved',
]
/** A control run repeats the one fault that the missing part protects against. */
const controlFaults = {
  step: times(3, 'coordinator crashed while workers commit'),
  check: times(4, 'worker crashed while the coordinator commits'),
}

/** `npm run campaign -- citus`. Ends the process. */
export function runCitusCommand(args: readonly string[]): Promise<never> {
  const { without, timeout, seed, runs, json } = new Command('npm run campaign -- citus')
    .description(
      'Crashes the nodes of a Citus cluster and moves its shards, and judges every change, event and effect.',
    )
    .addOption(
      new Option(
        '--without <part>',
        'a control run, which must fail: leave out the migration step for Citus, or its check',
      ).choices(Object.keys(controlFaults)),
    )
    .option('--timeout <s>', 'seconds without any progress until missing effects count as lost', whole(1), 60)
    .option('--seed <n>', 'repeat the changes and faults of another run, as far as possible', whole(0), randomSeed())
    .option('--runs <n>', 'play this many campaigns, with consecutive seeds', whole(1), 1)
    .option('--json', 'print one JSON object after each campaign', false)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
    .opts<{
      without: CitusPlan['without']
      timeout: number
      seed: number
      runs: number
      json: boolean
    }>()
  if (!citusAvailable() || !available('redis', { own: true })) process.exit(2)
  const faults = without === undefined ? allFaults : controlFaults[without]
  return runProgram(async (program) => {
    const verdicts: CitusVerdict[] = []
    for (let run = 0; run < runs; run++) {
      const verdict = await playOnce({ without, faults, seed: seed + run, standstillMs: timeout * 1000 }, program)
      if (json) console.log(JSON.stringify(verdict))
      verdicts.push(verdict)
    }
    return verdicts.every(({ ok }) => ok)
  })
}

type CitusVerdict = Awaited<ReturnType<typeof playOnce>>

async function playOnce(plan: CitusPlan, program: Program) {
  const { seed } = plan
  program.say(`citus: nodes crash under an outbox and a consumer on the coordinator. Seed ${seed}`)
  const began = performance.now()
  const { evidence, unexpected, ...run } = await runCitus(plan, program)
  const judged = judgeCitus(evidence)
  const broken = [...judged.broken, ...unexpected]
  const seconds = Math.round((performance.now() - began) / 1000)
  const verdict = { campaign: 'citus', seed, seconds, ok: broken.length === 0, ...run, ...judged, broken }
  printRows(
    [
      ['campaign', `citus, seed ${seed}, ${seconds} s`],
      ['options of the consumer', JSON.stringify(run.mode)],
      ['committed', `${judged.events} changes`],
      ['ways of writing', listed(run.writes)],
      ['errors of writers', listed(run.writerErrors)],
      ['faults', listed(run.faults)],
      ['crashes', `${run.crashes}, during ${run.interruptedCommits} stalled commits`],
      ['left prepared', `${run.leftPrepared} transactions`],
      ...Object.entries(judged.findings).map(([what, count]) => [what, zero(count)] as const),
    ],
    broken,
  )
  if (!verdict.ok) program.say(`all evidence is in ${await keepEvidence(evidence, verdict)}`)
  return verdict
}
