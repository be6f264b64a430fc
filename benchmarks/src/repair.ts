import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import type { RepairReport } from '@inorder/core/consumer'
import type pg from 'pg'
import type { Benchmark } from './benchmark.ts'
import { buildPackages } from './build-packages.ts'
import { cli, inorder } from './built-command.ts'
import { rounded } from './figure.ts'
import { openClient, startBenchmarkServer } from './server.ts'

const command = ['repair', '--consumer', 'billing', '--topic', 'orders', '--published-from', '2020-01-01', '--yes']

export const repair: Benchmark = {
  name: 'repair',
  about: 'time and memory of a repair that copies a million events, and of one that continues after a kill',
  async run({ rows = 1_000_000, say }) {
    buildPackages({ say })
    await using server = await startBenchmarkServer()
    const broken: string[] = []
    const runs = []
    for (const { keys, killAt } of [{ keys: rows }, { keys: 1000, killAt: rows / 4 }]) {
      const url = await server.emptyOutbox()
      await using client = await openClient(url)
      await inorder(url, 'migrate', 'up', '--schema', 'inbox_billing', '--yes')
      say(`filling ${rounded(rows)} events of ${rounded(keys)} keys`)
      await client.query(`insert into outbox.events (topic, key, type, payload, status, published_at)
        select 'orders', 'order-' || n % ${keys}, 'order.placed', lpad(n::text, 200)::bytea, 'published', clock_timestamp()
        from generate_series(1, ${rows}) n`)
      await client.query('vacuum (analyze) outbox.events')
      if (killAt !== undefined) await killAfter(url, killAt)
      const { answer, seconds, megabytes } = await inorder(url, ...command)
      const { copied } = answer as RepairReport
      say(`repair: ${rounded(copied)} events, ${rounded(seconds)} s, ${rounded(megabytes)} MB`)
      if (killAt !== undefined && copied === 0) broken.push('the kill came after the first repair had ended')
      const right = await countInPlace(client, keys)
      if (right !== rows) broken.push(`only ${right} of ${rows} events of ${keys} keys are in their places`)
      runs.push({ megabytes, cells: [keys, rows - copied, copied, seconds, megabytes].map(rounded) })
    }
    return {
      tables: [
        {
          title:
            'The whole command with its preview. Outbox and inbox are on one server, the consumer is stopped, and payloads have 200 bytes',
          head: ['keys', 'copied before a kill', 'copied', 'time, s', 'peak memory, MB'],
          rows: runs.map(({ cells }) => cells),
        },
      ],
      figures: [
        {
          name: 'peak memory of repair',
          value: Math.max(...runs.map(({ megabytes }) => megabytes)),
          unit: 'MB',
          target: { atMost: 200, tolerance: 0 },
        },
      ],
      environment: server.environment,
      broken,
    }
  },
}

/** Starts a repair, and ends it with SIGKILL when its progress shows this many copies. */
async function killAfter(url: string, copies: number): Promise<void> {
  const child = spawn(process.execPath, [cli, ...command, '--url', url, '--json'], {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  const closed = once(child, 'close')
  for await (const line of createInterface(child.stderr)) {
    const { dryRun, copied } = JSON.parse(line) as Pick<RepairReport, 'dryRun' | 'copied'>
    if (!dryRun && copied >= copies) child.kill('SIGKILL')
  }
  await closed
}

/** Counts the events whose place in their key is the place that the number in their payload demands. */
async function countInPlace(client: pg.Client, keys: number): Promise<number> {
  const { rows } = await client.query<{ count: string }>(`select count(*) from (
    select convert_from(payload, 'UTF8')::int n, row_number() over (partition by key order by id) place from inbox_billing.events) copies
    where place = (n - 1) / ${keys} + 1`)
  return Number(rows[0]?.count)
}
