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
    const file = join(root, 'docs/.cache', `readme-example-${process.pid}-${index}.${extension}`)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, code)
    onTestFinished(() => {
      rmSync(file)
    })
    return file
  })
}

/** Two copies bill each order once, hold an invalid one, and end on SIGTERM. */
export async function expectProgramsToWork(
  start: (file: string, args: readonly string[], env: NodeJS.ProcessEnv) => Program,
): Promise<void> {
  await using redis = await startRedis()
  const [file = ''] = writeExamples('mjs')
  const DATABASE_URL = await freshDatabase(
    'create table orders (id int, total int); create table invoices (like orders)',
  )
  const running = [file, file].map((each) => start(each, [], { ...process.env, DATABASE_URL, REDIS_URL: redis.url }))
  const billing = new pg.Pool({ connectionString: DATABASE_URL })
  onTestFinished(() => billing.end())
  const rows = async (sql: string): Promise<object[]> => (await billing.query<object>(sql)).rows
  const patience = { timeout: 120_000 }

  await expect.poll(() => rows('table invoices'), patience).toHaveLength(2)
  await rows(
    `insert into outbox.events (topic, key, payload) values ('orders', '7', '{}'), ('orders', '7', '{"id":7,"total":1}')`,
  )
  await expect
    .poll(() => rows(`select status from inbox_billing.events where key = '7' order by id`), patience)
    .toEqual([{ status: 'held' }, { status: 'pending' }])
  expect(await rows('table invoices')).toEqual(await rows('table orders'))
  for (const program of running) program.process.kill('SIGTERM')
  for (const { end } of running) expect(await end).toMatchObject({ how: 0 })
}
