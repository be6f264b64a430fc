import { available, citusAvailable, lastJson, type ServerName, startProgram } from '@inorder/harness'
import { expect, onTestFinished, test } from 'vitest'

const bench = 'benchmarks/src/bench.ts'
/** A benchmark may first have to build the packages, and to fetch Kafka. */
const timeout = 600_000

interface TinyRun {
  readonly rows: number
  /** Many parts take a fixed time at any size, so the longer benchmarks play only these parts. */
  readonly only?: string
  /** The result must have these figures. */
  readonly reports?: readonly string[]
  readonly needs?: readonly (ServerName | 'citus')[]
}

const tinyRuns: Readonly<Record<string, TinyRun>> = {
  production: { rows: 20, only: 'drizzle burst 200 B,5 KB drizzle,relay,drain 5 KB', needs: ['redis', 'pgbouncer'] },
  pipeline: {
    rows: 100,
    only: 'effect redis 5 KB,relay redis 200 B,20 KB relay,writer,import,far kafka',
    reports: ['import relay, Inorder, passed', 'import consumer, Inorder, passed', 'far kafka, Inorder, ratio'],
    needs: ['redis', 'kafka', 'rabbitmq', 'elasticmq'],
  },
  operate: { rows: 200 },
  verify: { rows: 20_000 },
  // The first repair must still be copying when the benchmark kills it.
  repair: { rows: 10_000 },
  backfill: { rows: 2000 },
  peers: { rows: 200, only: 'drain 100 keys,drain warm' },
  debezium: {
    rows: 200,
    only: 'inorder,debezium tuned',
    reports: [
      ...['inorder kafkajs', 'inorder platformatic', 'debezium tuned'].flatMap((name) => [
        `${name}, 10 a second: median latency in ms`,
        `${name}, Oversize event: later events that arrived, in percent`,
      ]),
      ...['inorder kafkajs', 'debezium tuned'].map(
        (name) => `${name}, No row is kept: WAL bytes for an order and its event`,
      ),
    ],
    needs: ['kafka'],
  },
  everyday: { rows: 1000, only: 'insert,idle,10/s' },
  wal: { rows: 4, reports: ['outbox that keeps no rows, 500 B', 'inbox, 5 KB'] },
  neighbours: { rows: 1000, only: 'slow small,paused' },
  restart: { rows: 2000, only: 'relay,consumer beside an', needs: ['redis'] },
  webhooks: { rows: 30 },
  citus: { rows: 20, needs: ['citus'] },
}

test('every benchmark that the command lists has a tiny run', async () => {
  const { stderr } = await startProgram(bench, []).end
  const listed = [...stderr.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name)
  expect(new Set(listed)).toEqual(new Set(Object.keys(tinyRuns)))
})

test.each([
  ['pipeline', 'writer,relay reddis', 'relay reddis'],
  ['peers', 'drain 7 keys', 'drain 7 keys'],
  ['operate', 'requeue', 'requeue'],
])('the benchmark %s refuses --only "%s" before it measures', async (name, only, unknown) => {
  const program = startProgram(bench, [name, '--only', only])
  onTestFinished(() => void program.process.kill())
  const { how, stdout, stderr } = await program.end
  expect([how, stdout]).toEqual([2, ''])
  expect(stderr).toContain(`--only "${unknown}" names no part`)
})

for (const [name, { rows, only, reports = [], needs = [] }] of Object.entries(tinyRuns)) {
  const hasServers = needs.every((server) => (server === 'citus' ? citusAvailable() : available(server, { own: true })))

  test.skipIf(!hasServers)(`the benchmark ${name} measures, and finds nothing broken`, { timeout }, async () => {
    const size = [`--rows=${rows}`, '--seconds=1', '--repetitions=1', ...(only === undefined ? [] : [`--only=${only}`])]
    const program = startProgram(bench, [name, ...size, '--json'])
    onTestFinished(() => void program.process.kill())
    const end = await program.end

    // The exit code is also 1 for a missed target, which means nothing at this size. A crash shows as a missing result.
    expect(end.stdout, program.printed()).toContain(`{"bench":"${name}"`)
    const { broken, figures } = lastJson(end)
    expect(broken).toEqual([])
    expect(figures).not.toEqual({})
    for (const figure of reports) expect(figures).toHaveProperty([figure], expect.any(Number))
  })
}
