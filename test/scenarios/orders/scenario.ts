import { parseArgs } from 'node:util'
import { available } from '@inorder/harness'
import { canStartBroker } from '@inorder/harness-brokers'
import { type OrdersBroker, ordersBrokers } from './orders-fixture.ts'
import { catalogue } from './catalogue.ts'
import { type PlayedScenario, playScenario } from './play-scenario.ts'
import type { ScenarioPlan } from './scenario-plan.ts'

// `npm run nightly -- orders broker-down`: injects a fault into the orders example, with private processes and servers,
// and checks the result. Exit codes: 0 everything held, 1 something did not, 2 wrong options or a server is missing.

const brokerNames = Object.keys(ordersBrokers) as OrdersBroker[]
const usage = `npm run nightly -- orders NAME [--broker redis] [--json]

${['all', ...catalogue.map(({ name }) => name)]
  .map((name) => `  ${name.padEnd(22)} ${catalogue.find((each) => each.name === name)?.fault ?? 'one at a time'}`)
  .join('\n')}

  --broker  one of ${brokerNames.join(', ')}; default redis
  --json    the account goes to stderr, and the last line of stdout is one JSON object`

interface Order {
  readonly plans: readonly ScenarioPlan[]
  readonly broker: OrdersBroker
  readonly json: boolean
}

function readOrder(): Order {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { broker: { type: 'string', default: 'redis' }, json: { type: 'boolean', default: false } },
  })
  const plans = catalogue.filter(({ name }) => positionals[0] === 'all' || positionals[0] === name)
  if (plans.length === 0 || positionals.length !== 1)
    throw new Error(`No scenario is named '${positionals.join(' ')}'.`)
  const broker = brokerNames.find((name) => name === values.broker)
  if (broker === undefined) throw new Error(`No broker is named '${values.broker}'.`)
  return { plans, broker, json: values.json }
}

function printTable(played: readonly PlayedScenario[], print: (line: string) => void): void {
  const rows = played.flatMap(({ fault, findings }) =>
    findings.map(({ expected, seen, held }, index) => [
      index === 0 ? fault : '',
      expected,
      `${held ? 'yes' : 'NO '}  ${seen.length > 70 ? `${seen.slice(0, 70)}…` : seen}`,
    ]),
  )
  const head = ['fault', 'expected', 'seen']
  const width = (column: number): number => Math.max(...[head, ...rows].map((row) => row[column]?.length ?? 0))
  const widths = [width(0), width(1)]
  for (const row of [head, ...rows]) print(row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  '))
}

async function main(): Promise<number> {
  let order: Order
  try {
    order = readOrder()
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`)
    return 2
  }
  const { plans, broker, json } = order
  if (!canStartBroker(ordersBrokers[broker]) || !available('postgres', { own: true })) return 2
  const print = (line: string): void => (json ? console.error(line) : console.log(line))
  const played: PlayedScenario[] = []
  for (const plan of plans) played.push(await playScenario(plan, broker, print))
  print('')
  printTable(played, print)
  const ok = played.every((each) => each.ok)
  if (json) console.log(JSON.stringify({ ok, scenarios: played }))
  return ok ? 0 : 1
}

process.exitCode = await main()
