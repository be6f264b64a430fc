import { readFileSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { createOutbox, fromPg, type SqlConnector } from '@inorder/core'
import { createDashboard } from '@inorder/dashboard'
import pg from 'pg'
import type { Benchmark } from './benchmark.ts'
import { type Figure, rounded } from './figure.ts'
import { blockedKeysOf, fillLargeOutbox, largeOutboxRows } from './large-outbox.ts'
import { openClient, startBenchmarkServer } from './server.ts'
import { median } from './statistics.ts'

/** What a person should wait for a page at most, where the processors are free. */
const pageMs = 100
/** Longer than a dashboard keeps its connection. */
const closedMs = 150

interface Cost {
  readonly waitedMs: number
  /** Of the server's process and of this one. On an idle machine a page takes this long. */
  readonly processorMs: number
}

export const dashboard: Benchmark = {
  name: 'dashboard',
  about: 'each page of the dashboard, at ten million rows with 100,000 blocked keys, before and after ANALYZE',
  async run({ rows = largeOutboxRows, repetitions, say }) {
    // Without autovacuum the planner knows an empty table, until ANALYZE is run.
    await using server = await startBenchmarkServer({ autovacuum: 'off' })
    const url = await server.emptyOutbox()
    await using client = await openClient(url)
    await fillLargeOutbox(client, rows, say)
    const pages = await pagesOf(url)
    const before = await measure(url, pages, repetitions)
    say('vacuum')
    await client.query('vacuum (analyze) outbox.events')
    const after = await measure(url, pages, repetitions)
    const figures = pages.flatMap(({ name }, index): Figure[] =>
      [
        { name: `${name}, without statistics`, cost: before[index] },
        { name: `${name}, with statistics`, cost: after[index] },
      ].map(({ name: figure, cost }) => ({
        name: figure,
        value: cost?.processorMs ?? Number.NaN,
        unit: 'ms of processor time',
        target: { atMost: pageMs, tolerance: 0.5 },
      })),
    )
    const table = {
      title: `A page at ${rounded(rows)} rows, ${rounded(blockedKeysOf(rows))} keys blocked: processor time, and what a request waited on this machine, ms`,
      head: ['page', 'without statistics', 'waited', 'with statistics', 'waited'],
      rows: pages.map(({ name }, index) => [
        name,
        ...[before[index], after[index]].flatMap((cost) =>
          [cost?.processorMs, cost?.waitedMs].map((value) => rounded(value ?? Number.NaN)),
        ),
      ]),
    }
    return { tables: [table], figures, environment: server.environment, broken: [] }
  },
}

interface Page {
  readonly name: string
  readonly path: string
}

async function pagesOf(url: string): Promise<Page[]> {
  const pool = new pg.Pool({ connectionString: url })
  await using outbox = createOutbox({ client: fromPg(pool) })
  const operator = outbox.operator({ actor: 'benchmark' })
  const [ofKey, failed] = [await operator.find('blocked-17'), await operator.find('reason 3')]
  await pool.end()
  const [last, first] = [ofKey[0], ofKey.at(-1)]
  if (last === undefined || first === undefined || failed[0] === undefined)
    throw new Error('The dashboard does not find a blocked key and a failed event.')
  return Object.entries({
    now: 'now',
    'all events': 'events',
    'ready events': 'events?state=ready',
    'blocked events of a topic': 'events?state=blocked&topic=orders',
    'retrying events': 'events?state=retrying',
    'failed events with an error': 'events?state=failed&cause=reason+3',
    'published events of a key': 'events?state=published&key=done-7',
    'blocked keys': 'blocked',
    failures: 'failures',
    activity: 'activity',
    'event that blocks its key': `event?id=${first.id}`,
    'blocked event': `event?id=${last.id}`,
    'failed event': `event?id=${failed[0].id}`,
    key: 'key?topic=orders&key=blocked-17',
    'search for an id': `search?q=${first.id}`,
    'search for an event id': `search?q=${first.eventId}`,
    'search for a key': 'search?q=blocked-17',
    'search for a topic': 'search?q=orders',
    'search for words of an error': 'search?q=reason+3',
    'search for nothing': 'search?q=there+is+no+such+thing',
  }).map(([name, path]) => ({ name, path }))
}

async function measure(url: string, pages: readonly Page[], repetitions: number): Promise<Cost[]> {
  const pool = new pg.Pool({ connectionString: url, max: 2 })
  const costs: Cost[] = []
  // The first visits compile this process's code.
  for (const { path } of pages) await visit(pool, path)
  for (const { path } of pages) {
    const taken: Cost[] = []
    for (let n = 0; n < 3 * repetitions; n++) taken.push(await visit(pool, path))
    costs.push({
      waitedMs: median(taken.map(({ waitedMs }) => waitedMs)),
      // The kernel counts in steps of 10 ms, so the mean says more than the median.
      processorMs: taken.reduce((total, { processorMs }) => total + processorMs, 0) / taken.length,
    })
  }
  await pool.end()
  return costs
}

/** Every visit has a new dashboard, because visitors share the figures of the first page. */
async function visit(pool: pg.Pool, path: string): Promise<Cost> {
  let serverMs = 0
  const client = fromPg(pool)
  const metered: SqlConnector = {
    ...client,
    async connect() {
      const connection = await client.connect()
      const close = (): Promise<void> => {
        serverMs += processorMsOf(connection.processId)
        return connection.close()
      }
      return { ...connection, close }
    },
  }
  const own = process.cpuUsage()
  const began = performance.now()
  await using pages = createDashboard({ client: metered, authorize: () => 'benchmark' })
  const response = await pages.fetch(new Request(`http://localhost/${path}`))
  const text = await response.text()
  const waitedMs = performance.now() - began
  const { user, system } = process.cpuUsage(own)
  if (response.status >= 400) throw new Error(`The page ${path} answered ${response.status}: ${text}`)
  await delay(closedMs)
  return { waitedMs, processorMs: serverMs + (user + system) / 1000 }
}

/** What Linux counted for a process, in its ticks of 10 ms. */
function processorMsOf(pid = 0): number {
  const [, counted = ''] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')
  const [user, system] = counted.split(' ').slice(11, 13)
  return 10 * (Number(user) + Number(system))
}
