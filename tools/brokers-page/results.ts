import { spawn } from 'node:child_process'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type CampaignResult, type ConformanceResult, conformanceResult, type ReportedTest } from './page.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const conformanceFile = join(root, 'packages/conformance/results.json')
const campaignsFolder = join(root, 'test/chaos/results')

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

export async function readCampaigns(): Promise<CampaignResult[]> {
  const names = (await readdir(campaignsFolder)).filter((name) => name.endsWith('.json'))
  return Promise.all(
    names.map(async (name) => JSON.parse(await readFile(join(campaignsFolder, name), 'utf8')) as CampaignResult),
  )
}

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
    const child = spawn('npx', ['vitest', 'run', 'test/conformance', ...reporters], {
      cwd: root,
      stdio: ['ignore', 2, 2],
      env: { ...process.env, INORDER_REQUIRE: 'all' },
    })
    const code = await new Promise((resolve) => child.once('close', resolve))
    if (code !== 0)
      throw new Error(`The conformance tests ended with exit code ${String(code)}. Their results were not saved.`)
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
