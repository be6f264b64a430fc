import { canStartBroker } from '@inorder/harness-brokers'
import { available } from '@inorder/harness'
import { Argument, Command } from 'commander'
import { randomSeed, whole } from '../chaos-options.ts'
import { runProgram } from '../program.ts'
import { listed, printRows, zero } from '../report.ts'
import { runBackfills } from './campaign.ts'

export const backfillBrokers = ['redis', 'rabbitmq-quorum', 'kafka', 'sqs'] as const

/** `npm run campaign -- backfill`. Ends the process. */
export function runBackfillCommand(args: readonly string[]): Promise<never> {
  const command = new Command('npm run campaign -- backfill')
    .description("Backfills a consumer under load and kills, and compares its table with the producer's.")
    .addArgument(new Argument('<broker>', 'the broker').choices(backfillBrokers))
    .option('--timeout <s>', 'seconds without any progress until a row that differs counts as wrong', whole(1), 120)
    .option('--seed <n>', 'repeat the events and kills of another run, as far as possible', whole(0), randomSeed())
    .option('--json', 'print one JSON object as the last line', false)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
  const { timeout, seed, json } = command.opts<{ timeout: number; seed: number; json: boolean }>()
  const broker = command.args[0] as (typeof backfillBrokers)[number]
  if (!canStartBroker(broker) || !available('pgbouncer')) process.exit(2)
  return runProgram(async (program) => {
    program.say(`backfill: a consumer gets its past three times on ${broker}. Seed ${seed}`)
    const plan = { broker, seed, standstillMs: timeout * 1000 }
    const { events, faults, wrong, surprises, unexpected } = await runBackfills(plan, program)
    const broken = [...unexpected, ...wrong.slice(0, 10), ...surprises.slice(0, 10)]
    printRows(
      [
        ['campaign', `backfill on ${broker}, seed ${seed}`],
        ['committed', `${events} events`],
        ['faults', listed(faults)],
        ['rows that differ', zero(wrong.length)],
        ['repeated or too early', zero(surprises.length)],
      ],
      broken,
    )
    const ok = broken.length === 0
    if (json)
      console.log(JSON.stringify({ ok, events, lost: wrong.length, outOfOrder: surprises.length, faults, broken }))
    return ok
  })
}
