import { available } from '@inorder/harness'
import { Command } from 'commander'
import { randomSeed, whole } from '../chaos-options.ts'
import { keepEvidence } from '../keep-evidence.ts'
import { runProgram } from '../program.ts'
import { listed, printRows, zero } from '../report.ts'
import { runDeployments, timing } from './campaign.ts'
import { judgeDeployments } from './judge.ts'

const sizes = {
  full: { replicas: 3, deployments: ['v2', 'v1', 'v2', 'v3', 'v2', 'v3', 'v1'], overlapEvents: 100 },
  short: { replicas: 2, deployments: ['v2', 'v3', 'v1'], overlapEvents: 50 },
} as const

/** `npm run campaign -- deployments`. Ends the process. */
export function runDeploymentsCommand(args: readonly string[]): Promise<never> {
  const { short, timeout, seed, json } = new Command('npm run campaign -- deployments')
    .description('Deploys and rolls back versions of a consumer under load, and judges every effect and every skip.')
    .option('--short', 'deploy each version once and roll back once, with two replicas', false)
    .option('--timeout <s>', 'seconds without any progress until missing effects count as lost', whole(1), 120)
    .option('--seed <n>', 'repeat the events and kills of another run, as far as possible', whole(0), randomSeed())
    .option('--json', 'print one JSON object as the last line', false)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
    .opts<{ short: boolean; timeout: number; seed: number; json: boolean }>()
  if (!available('redis', { own: true })) process.exit(2)
  const size = short ? sizes.short : sizes.full
  return runProgram(async (program) => {
    program.say(`deployments: versions of a consumer replace each other on Redis. Seed ${seed}`)
    const began = performance.now()
    const plan = { ...size, seed, standstillMs: timeout * 1000 }
    const { evidence, faults, unexpected } = await runDeployments(plan, program)
    const judged = judgeDeployments(evidence)
    const broken = [...judged.broken, ...unexpected]
    const seconds = Math.round((performance.now() - began) / 1000)
    const [ok, settings] = [broken.length === 0, { ...size, ...timing }]
    const verdict = { campaign: 'deployments', seed, seconds, ok, settings, faults, ...judged, broken }
    printRows(
      [
        ['campaign', `deployments, seed ${seed}, ${seconds} s`],
        ['committed', `${judged.events} events`],
        ['faults', listed(faults)],
        ['applied', `${judged.applied}, ${judged.waited} of them after a wait for a handler`],
        ['rightly skipped', String(judged.rightlySkipped)],
        ...Object.entries(judged.findings).map(([what, count]) => [what, zero(count)] as const),
      ],
      broken,
    )
    if (!ok) program.say(`all evidence is in ${await keepEvidence(evidence, verdict)}`)
    if (json) console.log(JSON.stringify(verdict))
    return ok
  })
}
