import { caseMeanings } from './case-meanings.ts'
import { testedFaults } from './tested-faults.ts'
import { testedVersions } from './tested-versions.ts'

/** The conformance run of all publishers. */
export interface ConformanceResult {
  readonly publishers: readonly string[]
  /** For each case, one mark per publisher in their order: ✓ passed, ✗ failed, – not required. */
  readonly cases: Readonly<Record<string, string>>
}

/** The adapters, in the order of their columns. */
export const adapters = ['Redis Streams', 'Kafka', 'RabbitMQ', 'SQS FIFO'] as const

/** The whole page. Pure: the same results give the same text. */
export function brokersPage(conformance: ConformanceResult): string {
  return `# What has been tested on each broker?

This page lists the versions that Inorder is tested with, and the results of each adapter under faults. To compare the brokers, read
[The brokers compared](../reference/choose-a-broker.md). \`npm run generate -- brokers\` writes this page from saved test results and from
the lists in \`tools/brokers-page/\`.

## Versions and services

"Tried once" means a single run on an earlier commit, which may not hold for the current code.

${table(
  ['System', 'Covered by the test suite', 'Tried once', 'Not tested'],
  testedVersions.map(({ system, suite = '–', once = '–', untested = '–' }) => [system, suite, once, untested]),
)}

## The publish contract, case by case

Every publisher passes the suite of \`@inorder/conformance\` on its real broker: Redis, Kafka, RabbitMQ, for SQS the
emulators ElasticMQ and fauxqs, and for webhooks an HTTP server. ✓ passed, ✗ failed, – not required, because the publisher's
\`capabilities\` do not claim it, because it has no \`many\`, or because webhooks have no broker to connect to.

${conformanceTable(conformance)}

## Broken on purpose

In a campaign, writers, relays and consumers run as processes while they, their databases and a real broker fail. The release run
plays short campaigns on each broker, and writes [their results](../../test/chaos/campaigns.md). You can run a longer campaign that
also breaks the network to the broker: \`npm run campaign -- kafka --minutes 5\`.

Campaigns cannot inject faults that remove acknowledged events or affect single events. Each of these has a test on the same
servers:

${testedFaultsTable()}
`
}

function conformanceTable({ publishers, cases }: ConformanceResult): string {
  return table(
    ['case', ...publishers, 'a publisher that fails it'],
    Object.entries(cases).map(([name, marks]) => [name, ...Array.from(marks), caseMeanings[name] ?? '']),
  )
}

function testedFaultsTable(): string {
  return table(
    ['', ...adapters],
    testedFaults.map(({ fault, tests }) => [
      fault,
      ...adapters.map((adapter) => {
        const path = tests[adapter]?.path
        return path === undefined ? '' : `[${path.replace(/^.*\//, '')}](../../${path})`
      }),
    ]),
  )
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')
}

/** One test in the report of vitest's JSON reporter. */
export interface ReportedTest {
  readonly ancestorTitles: readonly string[]
  readonly title: string
  readonly status: string
}

const notAsked = /^every case runs/

/**
 * Groups the results of the conformance tests by case and publisher. An adapter has one publisher for each `describe` that
 * says more than that the contract is kept.
 */
export function conformanceResult(reports: Readonly<Record<string, readonly ReportedTest[]>>): ConformanceResult {
  const marksOf = new Map<string, Map<string, string>>()
  for (const [adapter, tests] of Object.entries(reports))
    for (const { ancestorTitles, title, status } of tests) {
      if (notAsked.test(title) || ancestorTitles.some((each) => each.includes('receive contract'))) continue
      const kept = ancestorTitles.map((each) => each.replace(/^.*keeps the publish contract ?/, ''))
      const publisher = [adapter, ...kept.filter((each) => each !== '')].join(', ')
      const marks = marksOf.get(publisher) ?? new Map<string, string>()
      marksOf.set(publisher, marks.set(title, status === 'passed' ? '✓' : '✗'))
    }
  const columns = [...marksOf.values()]
  const names = new Set(columns.flatMap((marks) => [...marks.keys()]))
  return {
    publishers: [...marksOf.keys()],
    cases: Object.fromEntries(
      [...names].map((name) => [name, columns.map((marks) => marks.get(name) ?? '–').join('')]),
    ),
  }
}
