import { canStartBroker } from '@inorder/harness-brokers'
import { available } from '@inorder/harness'
import { readBrokerOptions } from '../broker-options.ts'
import { serverOf } from '../joins/command.ts'
import { runProgram } from '../program.ts'
import { listed, printRows, zero } from '../report.ts'
import { runBackfills } from './campaign.ts'

/** `npm run campaign -- backfill`. Ends the process. */
export function runBackfillCommand(args: readonly string[]): Promise<never> {
  const about = 'Backfills a consumer under load and kills, and checks its tables and its follow-up events.'
  const { broker, timeout, seed, json } = readBrokerOptions('backfill', about, args)
  if (!canStartBroker(serverOf(broker)) || !available('pgbouncer')) process.exit(2)
  return runProgram(async (program) => {
    program.say(`backfill: a consumer gets its past four times on ${broker}. Seed ${seed}`)
    const plan = { broker: serverOf(broker), seed, standstillMs: timeout * 1000 }
    const { events, faults, later, findings, unexpected } = await runBackfills(plan, program)
    const kinds = Object.entries(findings)
    const broken = [
      ...unexpected,
      ...kinds.flatMap(([kind, found]) => found.slice(0, 10).map((each) => `${kind}: ${each}`)),
    ]
    printRows(
      [
        ['campaign', `backfill on ${broker}, seed ${seed}`],
        ['committed', `${events} events`],
        ['faults', listed(faults)],
        ['stored behind the rows', `${later} handled events`],
        ...kinds.map(([kind, found]) => [kind, zero(found.length)] as const),
      ],
      broken,
    )
    const ok = broken.length === 0
    const lost = findings['rows that differ'].length + findings['follow-ups lost'].length
    const outOfOrder = findings['repeated or too early'].length + findings['follow-ups doubled'].length
    if (json) console.log(JSON.stringify({ ok, events, lost, outOfOrder, faults, broken }))
    return ok
  })
}
