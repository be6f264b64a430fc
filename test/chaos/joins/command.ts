import { type BrokerName, canStartBroker } from '@inorder/harness-brokers'
import { type BrokerOptions, readBrokerOptions } from '../broker-options.ts'
import { keepEvidence } from '../keep-evidence.ts'
import { runProgram } from '../program.ts'
import { listed, printRows, zero } from '../report.ts'
import { runJoins } from './campaign.ts'
import { judgeJoins } from './judge.ts'

/** Each consumer needs its own queue with all events, so SQS runs behind SNS. */
export const serverOf = (broker: BrokerOptions['broker']): BrokerName => (broker === 'sqs' ? 'sns' : broker)

/** `npm run campaign -- joins`. Ends the process. */
export function runJoinsCommand(args: readonly string[]): Promise<never> {
  const about =
    'Adds consumers, topics and producers under load and kills, follows the printed advice, and compares all tables.'
  const { broker, timeout, seed, json } = readBrokerOptions('joins', about, args)
  if (!canStartBroker(serverOf(broker))) process.exit(2)
  return runProgram(async (program) => {
    program.say(`joins: consumers, topics and producers join on ${broker}. Seed ${seed}`)
    const plan = { broker: serverOf(broker), seed, standstillMs: timeout * 1000 }
    const { evidence, events, counts, unexpected } = await runJoins(plan, program)
    const { faults, waits, wrongRows, surprises } = evidence
    const findings = Object.entries(judgeJoins(evidence))
    const broken = [
      ...unexpected,
      ...findings.flatMap(([kind, found]) => found.slice(0, 10).map((each) => `${kind}: ${each}`)),
    ]
    const ends = Map.groupBy(waits, ({ endedBy }) => endedBy ?? 'nothing')
    const endedBy = Object.fromEntries(ends.entries().map(([reason, { length }]) => [reason, length]))
    const { backfills, withQuery, withReset, withReplaces } = counts
    printRows(
      [
        ['campaign', `joins on ${broker}, seed ${seed}`],
        ['committed', `${events} events`],
        ['faults', listed(faults)],
        ['waits ended by', listed(endedBy)],
        [
          'backfills',
          `${backfills}, with ${listed({ '--query': withQuery, '--reset': withReset, '--replaces': withReplaces })}`,
        ],
        ...findings.map(([kind, found]) => [kind, zero(found.length)] as const),
      ],
      broken,
    )
    const [ok, lost, outOfOrder] = [broken.length === 0, wrongRows.length, surprises.length]
    const verdict = { campaign: 'joins', seed, ok, events, lost, outOfOrder, faults, endedBy, broken }
    if (!ok) program.say(`all evidence is in ${await keepEvidence(evidence, verdict)}`)
    if (json) console.log(JSON.stringify(verdict))
    return ok
  })
}
