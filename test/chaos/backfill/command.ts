import { canStartBroker } from '@inorder/harness-brokers'
import { available } from '@inorder/harness'
import { readBrokerOptions } from '../broker-options.ts'
import { runProgram } from '../program.ts'
import { listed, printRows, zero } from '../report.ts'
import { runBackfills } from './campaign.ts'

/** `npm run campaign -- backfill`. Ends the process. */
export function runBackfillCommand(args: readonly string[]): Promise<never> {
  const about = "Backfills a consumer under load and kills, and compares its table with the producer's."
  const { broker, timeout, seed, json } = readBrokerOptions('backfill', about, args)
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
