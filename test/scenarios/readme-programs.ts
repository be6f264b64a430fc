import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freshDatabase, startRedis } from '@inorder/harness'
import pg from 'pg'
import { expect, onTestFinished } from 'vitest'
import type { Program } from './run-program.ts'

export const root = fileURLToPath(new URL('../../', import.meta.url))
const readme = readFileSync(join(root, 'README.md'), 'utf8')
export const examples = [...readme.matchAll(/```ts\n([^]*?)```/g)].map(([, code = '']) => code)

/** Next to the packages that it imports, and outside the files that the repository checks. */
export function writeExamples(extension: string): string[] {
  return examples.map((code, index) => {
    const file = join(root, 'test/.cache', `readme-example-${process.pid}-${index}.${extension}`)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, code)
    onTestFinished(() => {
      rmSync(file)
    })
    return file
  })
}

/** They bill an order once with two replicas, hold one above the limit, and end on SIGTERM. */
export async function expectProgramsToWork(
  start: (file: string, args: readonly string[], env: NodeJS.ProcessEnv) => Program,
): Promise<void> {
  await using redis = await startRedis()
  const [write = '', relay = '', consume = ''] = writeExamples('mjs')
  const env = { ...process.env, ORDERS_URL: await freshDatabase(), REDIS_URL: redis.url }
  const BILLING_URL = await freshDatabase()
  const running = [relay, consume, consume].map((file) => start(file, [], { ...env, BILLING_URL }))
  const billing = new pg.Pool({ connectionString: BILLING_URL })
  onTestFinished(() => billing.end())
  const rows = async (sql: string): Promise<object[]> => (await billing.query<object>(sql)).rows
  const patience = { timeout: 120_000 }

  for (const order of [
    ['order-2', '5000'],
    ['order-2', '20'],
    ['order-1', '10'],
  ])
    expect(await start(write, order, env).end).toMatchObject({ how: 0 })
  await expect.poll(() => rows('select from inbox_billing.relays'), patience).toHaveLength(2)
  await expect
    .poll(() => rows('select key, status from inbox_billing.events order by key, id'), patience)
    .toEqual([
      { key: 'order-1', status: 'published' },
      { key: 'order-2', status: 'held' },
      { key: 'order-2', status: 'pending' },
    ])
  expect(await rows('select * from invoices')).toEqual([{ order_id: 'order-1', total: 10 }])
  // A replica gets slots after its start has resolved, so it listens for the signal by then.
  await expect
    .poll(() => rows('select distinct owner from inbox_billing.slots where owner is not null'), patience)
    .toHaveLength(2)
  for (const program of running) program.process.kill('SIGTERM')
  for (const { end } of running) expect(await end).toMatchObject({ how: 0 })
}
