import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runCommand } from '@inorder/harness'
import { type ConformanceResult, conformanceResult, type ReportedTest } from './page.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const conformanceFile = join(root, 'packages/conformance/results.json')

/** Path of the page. */
export const pageFile = join(root, 'docs/contributing/brokers.md')

const publishers = [
  ['in-process', 'relay-memory'],
  ['Redis Streams', 'relay-redis-streams'],
  ['Kafka', 'relay-kafka'],
  ['RabbitMQ', 'relay-rabbitmq'],
  ['SQS FIFO', 'relay-sqs-fifo'],
  ['webhooks', 'relay-http'],
] as const

export async function readConformance(): Promise<ConformanceResult> {
  return JSON.parse(await readFile(conformanceFile, 'utf8')) as ConformanceResult
}

interface Report {
  readonly testResults: readonly { readonly name: string; readonly assertionResults: readonly ReportedTest[] }[]
}

/** Runs the conformance tests of all publishers and saves their results. Throws if one fails. */
export async function runConformance(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'inorder-'))
  const file = join(folder, 'report.json')
  try {
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`]
    console.error('Running the conformance tests of all publishers …')
    await runCommand('npx', ['vitest', 'run', 'test/conformance', ...reporters], {
      env: { ...process.env, INORDER_REQUIRE: 'all' },
    })
    const { testResults } = JSON.parse(await readFile(file, 'utf8')) as Report
    const reports = publishers.map(([title, adapter]) => [
      title,
      testResults
        .filter(({ name }) => name.includes(`/packages/${adapter}/`))
        .flatMap(({ assertionResults }) => assertionResults),
    ])
    const results = conformanceResult(Object.fromEntries(reports) as Record<string, ReportedTest[]>)
    await writeFile(conformanceFile, `${JSON.stringify(results, undefined, 2)}\n`)
  } finally {
    await rm(folder, { recursive: true })
  }
}
