import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freshDatabase, type Program, startRedis } from '@inorder/harness'
import pg from 'pg'
import { expect, onTestFinished } from 'vitest'
import { printedPage } from '../docs/printed-page.ts'

export const root = fileURLToPath(new URL('../../', import.meta.url))
const readme = printedPage('README.md')
export const tutorial = printedPage('docs/manual/1-tutorial.md')

/** A temporary folder from which programs can import the packages of this checkout. */
export function folderInCheckout(): string {
  mkdirSync(join(root, 'docs/.cache'), { recursive: true })
  const folder = mkdtempSync(join(root, 'docs/.cache/readme-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

/** An empty database and a Redis, set up as the pages ask. */
export async function emptyServers() {
  const redis = await startRedis({ config: { appendonly: 'yes' } })
  onTestFinished(() => redis.stop())
  const env = { DATABASE_URL: await freshDatabase(), REDIS_URL: redis.url }
  const pool = new pg.Pool({ connectionString: env.DATABASE_URL })
  onTestFinished(() => pool.end())
  return { redis, env, rows: async (sql: string) => (await pool.query<object>(sql)).rows }
}

/** Writes the program of the README and the programs of the tutorial into the folder, and returns their paths. */
export const savePrograms = (folder: string): string[] => [readme, tutorial].flatMap((page) => page.saveFiles(folder))

/** Runs the program of the README, and expects exactly the output that the page shows, without any warning. */
export async function expectReadmeOutput(start: (file: string) => Program): Promise<void> {
  const stdout = readme.blocks('text')[0]?.replace(/^\$ .* node first\.mjs\n/, '')
  expect(await start('first.mjs').end).toMatchObject({ how: 0, stdout, stderr: '' })
}

/** Runs the program of the README and then the programs of the tutorial, and expects exactly the output that the pages show, without any warning. */
export async function expectShownOutput(start: (file: string) => Program): Promise<void> {
  await expectReadmeOutput(start)
  const writer = start('write.mjs')
  expect(await writer.end).toMatchObject({ how: 0, stderr: '' })
  const consumer = start('consume.mjs')
  onTestFinished(() => void consumer.process.kill('SIGKILL'))
  const terminal = (): string => `$ node write.mjs\n${writer.printed()}$ node consume.mjs\n${consumer.printed()}`
  await expect.poll(terminal, { timeout: 90_000 }).toBe(tutorial.blocks('text')[0])
  consumer.process.kill('SIGINT')
  expect(await consumer.end).toMatchObject({ how: 0, stderr: '' })
}

/** Runs the programs with this checkout's packages. A second run shows that an invalid event blocks only its own key. */
export async function expectProgramsToWork(
  start: (file: string, args: readonly string[], env: NodeJS.ProcessEnv) => Program,
): Promise<void> {
  const folder = folderInCheckout()
  savePrograms(folder)
  const { env, rows } = await emptyServers()
  const run = (file: string): Program => start(join(folder, file), [], { ...process.env, ...env })
  await expectShownOutput(run)

  await rows(`select outbox.enqueue('orders', '7', '{}', 'order.placed')`)
  await rows(`select outbox.enqueue('orders', '7', '{"id":7}', 'order.paid')`)
  expect(await run('write.mjs').end).toMatchObject({ how: 0 })
  const consumer = run('consume.mjs')
  onTestFinished(() => void consumer.process.kill('SIGKILL'))
  await expect
    .poll(() => rows('table invoices order by 1'), { timeout: 90_000 })
    .toEqual([1, 2].map((id) => ({ order_id: id, total: 25, paid: true })))
  await expect
    .poll(() => rows(`select status, attempts > 0 as failing from inbox_billing.events where key = '7' order by id`))
    .toEqual([true, false].map((failing) => ({ status: 'pending', failing })))
  consumer.process.kill('SIGTERM')
  expect(await consumer.end).toMatchObject({ how: 0 })
}
