import { brokerPlans, canStartBroker } from '@inorder/harness-brokers'
import { Argument, Command } from 'commander'
import { randomSeed, whole } from '../chaos-options.ts'
import { keepEvidence } from '../keep-evidence.ts'
import { type Program, runProgram } from '../program.ts'
import { listed, printRows, zero } from '../report.ts'
import { playSickness } from '../sickness/command.ts'
import { type EffectsPlan, replicas, runEffects, timing } from './campaign.ts'
import { judgeEffects } from './judge.ts'

const brokers = ['redis', 'rabbitmq-quorum', 'rabbitmq-classic', 'kafka', 'sqs'] as const

const sizes = {
  // The freeze is also longer than each broker waits for a silent receiver.
  full: { events: 20_000, freezeMs: 10_000, outageMs: 30_000, slowMs: 30_000, bulkPauseMs: 200_000 },
  short: { events: 1, freezeMs: 3500, outageMs: 2500, slowMs: 4000, bulkPauseMs: 0 },
} as const

interface Options {
  readonly short: boolean
  readonly pooled: boolean
  readonly sick?: true | string
  readonly released: boolean
  readonly events?: number
  readonly timeout: number
  readonly seed: number
  readonly json: boolean
}

/** `npm run campaign -- effects`. Ends the process. */
export function runEffectsCommand(args: readonly string[]): Promise<never> {
  const command = new Command('npm run campaign -- effects')
    .description('Runs writers, relays and consumers as processes, injects faults, and compares commits with effects.')
    .addArgument(new Argument('[broker]', 'the broker (default: each in turn)').choices(brokers))
    .option('--short', 'inject each fault once, with outages of seconds', false)
    .option('--pooled', 'let the consumers use Drizzle behind PgBouncer', false)
    .option(
      '--sick [word]',
      'instead, make one of three processes sick; with a word, only in the ways that have it in their name',
    )
    .option('--released', 'with --sick: let the two healthy processes run the latest release', false)
    .option('--events <n>', 'continue until this number of events is committed (default: 20000)', whole(1))
    .option('--timeout <s>', 'seconds without any progress until missing effects count as lost', whole(1), 120)
    .option(
      '--seed <n>',
      'repeat the events and faults of another run, as far as processes allow',
      whole(0),
      randomSeed(),
    )
    .option('--json', 'print one JSON object as the last line of each broker', false)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
  const chosen = brokers.filter((broker) => broker === (command.args[0] ?? broker))
  if (!chosen.every(canStartBroker)) process.exit(2)
  return runProgram(async (program) => {
    const kept: boolean[] = []
    const options = command.opts<Options>()
    for (const broker of chosen)
      kept.push(await (options.sick === undefined ? play : playSickness)(broker, options, program))
    return kept.every(Boolean)
  })
}

async function play(broker: EffectsPlan['broker'], options: Options, program: Program): Promise<boolean> {
  const { seed, pooled } = options
  const size = options.short ? sizes.short : sizes.full
  const plan = {
    ...size,
    events: options.events ?? size.events,
    broker,
    seed,
    pooled,
    standstillMs: options.timeout * 1000,
  }
  program.say(`effects: from commit to effect on ${brokerPlans[broker].title}. Seed ${seed}`)
  const began = performance.now()
  const { evidence, faults, consumers, unexpected } = await runEffects(plan, program)
  const judged = judgeEffects(evidence)
  const broken = [...judged.broken, ...unexpected]
  const verdict = {
    campaign: `effects-${broker}${pooled ? '-pooled' : ''}`,
    seed,
    seconds: Math.round((performance.now() - began) / 1000),
    ok: broken.length === 0,
    settings: { replicas, ...timing, freezeMs: size.freezeMs, outageMs: size.outageMs },
    faults,
    consumers,
    slowCommits: evidence.slowCommits,
    ...judged,
    broken,
  }
  printRows(
    [
      ['campaign', `${verdict.campaign}, seed ${seed}, ${verdict.seconds} s`],
      ['committed', `${judged.events} events`],
      ['faults', listed(faults)],
      ['received', `${consumers.received} messages, ${consumers.duplicates} of them duplicates`],
      ['behind the poison event', `${judged.poison.waited}, of other keys ${zero(judged.poison.otherKeysWaited)}`],
      ['applied', String(judged.applied)],
      ['lost', zero(judged.lost)],
      ['doubled', zero(judged.doubled)],
      ['out of order', zero(judged.outOfOrder)],
    ],
    broken,
  )
  if (!verdict.ok) program.say(`all evidence is in ${await keepEvidence(evidence, verdict)}`)
  if (options.json) console.log(JSON.stringify(verdict))
  return verdict.ok
}
