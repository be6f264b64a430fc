import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { fromPg, type Operator, type SqlConnector } from '@inorder/core'
import { keyPath } from '@inorder/core/watch'
import type pg from 'pg'
import { type Benchmark, type BenchmarkContext, wanted } from './benchmark.ts'
import { type Figure, rounded } from './figure.ts'
import { blockedKeysOf, fillLargeOutbox, largeOutboxRows } from './large-outbox.ts'
import { keyIndexCost } from './operate/key-index.ts'
import { openClient, openOutbox, startBenchmarkServer } from './server.ts'
import { median } from './statistics.ts'

/** Target for one answer. An operator waits for it. */
const answerMs = 300
/** Target for a search that reads every row. */
const searchMs = 20_000

const cli = fileURLToPath(new URL('../../packages/cli/src/main.ts', import.meta.url))

interface Question {
  readonly name: string
  /** Arguments of the command line after `--url`. */
  readonly args: readonly string[]
  ask(operator: Operator, client: SqlConnector): Promise<unknown>
  readonly target?: number
}

export const operate: Benchmark = {
  name: 'operate',
  about:
    'commands of an operator on call: status, lanes, why, failures and lists, on ten million rows with 100,000 blocked keys',
  async run(context) {
    await using server = await startBenchmarkServer()
    const ofIndex = wanted(context.only, 'key-index')
      ? await keyIndexCost(server, context)
      : { tables: [], figures: [] }
    if (!wanted(context.only, 'questions')) return { ...ofIndex, environment: server.environment, broken: [] }
    const url = await server.emptyOutbox()
    const rows = context.rows ?? largeOutboxRows
    const questions = await load(url, rows, context)
    const figures: Figure[] = [...ofIndex.figures]
    const cells: string[][] = []
    await using under = await openOutbox(url)
    const operator = under.outbox.operator({ actor: 'benchmark' })
    for (const question of questions) {
      const { first, again, command } = await measure(question, [operator, fromPg(under.pool)], url, context)
      cells.push([question.name, ...[first, again, command].map(rounded)])
      figures.push(
        { name: `${question.name}, first`, value: first, unit: 'ms' },
        {
          name: question.name,
          value: again,
          unit: 'ms',
          ...(question.target === undefined ? {} : { target: { atMost: question.target, tolerance: 0.5 } }),
        },
        { name: `inorder ${question.args[0] ?? ''} (${question.name}), the whole process`, value: command, unit: 'ms' },
      )
    }
    const table = {
      title: `Milliseconds per answer, with ${rounded(rows)} rows and ${rounded(blockedKeysOf(rows))} blocked keys`,
      head: ['question', 'asked first', 'median again', 'whole process'],
      rows: cells,
    }
    return { tables: [table, ...ofIndex.tables], figures, environment: server.environment, broken: [] }
  },
}

async function load(url: string, rows: number, { say }: BenchmarkContext): Promise<Question[]> {
  await using client = await openClient(url)
  await fillLargeOutbox(client, rows, say)
  say('vacuum')
  await client.query('vacuum (analyze) outbox.events')
  return await questionsAbout(client)
}

async function questionsAbout(client: pg.Client): Promise<Question[]> {
  const idOf = async (where: string): Promise<string> => {
    const { rows } = await client.query<{ id: string }>(`select id::text from outbox.events where ${where} limit 1`)
    if (rows[0] === undefined) throw new Error(`The benchmark's data has no event with ${where}.`)
    return rows[0].id
  }
  const why = async (name: string, id: Promise<string>): Promise<Question> => {
    const reference = await id
    return {
      name: `why, ${name}`,
      args: ['why', reference],
      ask: (operator) => operator.why({ id: reference }),
      target: answerMs,
    }
  }
  return [
    { name: 'status', args: ['status'], ask: (operator) => operator.counts(), target: answerMs },
    { name: 'blocked keys', args: ['lanes'], ask: (operator) => operator.blockedKeys(), target: answerMs },
    await why('the head of a blocked key', idOf("key = 'blocked-17' and attempts = 1")),
    await why('the last of a blocked key', idOf("key = 'blocked-17' and attempts = 0 order by id desc")),
    await why('a ready event', idOf("key = 'ready-17' order by id desc")),
    await why('a failed event', idOf("status = 'failed'")),
    await why('a published event', idOf("status = 'published'")),
    await why('an unknown event', Promise.resolve('9000000000000000')),
    {
      name: 'a key in the whole table',
      args: ['why', 'no-such-key'],
      ask: (_, client) => keyPath([{ client }], 'no-such-key'),
      target: searchMs,
    },
    { name: 'failures by cause', args: ['failed', 'groups'], ask: (operator) => operator.failures() },
    { name: 'the newest events', args: ['events'], ask: (operator) => operator.events() },
  ]
}

async function measure(
  question: Question,
  through: Parameters<Question['ask']>,
  url: string,
  { say, repetitions }: BenchmarkContext,
): Promise<{ first: number; again: number; command: number }> {
  const [first = Number.NaN, ...again] = await times(2 * repetitions + 1, () => question.ask(...through))
  const command = await times(repetitions, () => askProcess(question, url))
  const measured = { first, again: median(again), command: median(command) }
  say(`${question.name}: ${rounded(measured.again)} ms, with its process ${rounded(measured.command)} ms`)
  return measured
}

async function times(count: number, work: () => Promise<unknown>): Promise<number[]> {
  const taken: number[] = []
  for (let n = 0; n < count; n++) {
    const began = performance.now()
    await work()
    taken.push(performance.now() - began)
  }
  return taken
}

/** Runs the command line from its sources in a separate process. Most of the measured time is compilation. */
async function askProcess({ args, name }: Question, url: string): Promise<void> {
  const child = spawn(
    process.execPath,
    ['--conditions=@inorder/source', '--import', 'tsx', cli, '--url', url, '--json', ...args],
    { stdio: ['ignore', 'ignore', 'pipe'] },
  )
  const [[code], said] = await Promise.all([once(child, 'close') as Promise<[number | null]>, text(child.stderr)])
  // Exit code 1 reports a finding, such as a waiting event.
  if (code !== 0 && code !== 1) throw new Error(`${name}: the command line ended with ${code}: ${said}`)
}
