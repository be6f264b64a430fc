import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { available, freshDatabase, startRedis } from '@inorder/harness'
import pg from 'pg'
import ts from 'typescript'
import { expect, onTestFinished, test } from 'vitest'
import { startProgram } from './run-program.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const readme = readFileSync(join(root, 'README.md'), 'utf8')
const examples = [...readme.matchAll(/```ts\n([^]*?)```/g)].map(([, code = '']) => code)

/** Next to the packages that it imports, and outside the files that the repository checks. */
function writeExamples(extension: string): string[] {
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

function compilerProblems(files: string[]): string[] {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), (path) => ts.sys.readFile(path)) as {
    config: object
  }
  const { options } = ts.parseJsonConfigFileContent({ ...config, include: [], files }, ts.sys, root)
  return (
    ts
      // The libraries' own declarations are checked with the rest of the repository.
      .getPreEmitDiagnostics(ts.createProgram(files, { ...options, skipLibCheck: true }))
      .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))
  )
}

test('the three programs of the README fit on a page', () => {
  expect(examples).toHaveLength(3)
  expect(examples.flatMap((code) => code.split('\n')).filter((line) => line !== '').length).toBeLessThanOrEqual(45)
})

test('they compile with the strict settings of the repository', { timeout: 300_000 }, () => {
  expect(compilerProblems(writeExamples('ts'))).toEqual([])
})

test.skipIf(!available('redis', { own: true }))(
  'they bill an order once with two replicas, hold one above the limit, and end on SIGTERM',
  { timeout: 300_000 },
  async () => {
    await using redis = await startRedis()
    const [write = '', relay = '', consume = ''] = writeExamples('mjs')
    const env = { ...process.env, ORDERS_URL: await freshDatabase(), REDIS_URL: redis.url }
    const BILLING_URL = await freshDatabase()
    const running = [relay, consume, consume].map((file) => startProgram(file, [], { ...env, BILLING_URL }))
    const billing = new pg.Pool({ connectionString: BILLING_URL })
    onTestFinished(() => billing.end())
    const rows = async (sql: string): Promise<object[]> => (await billing.query<object>(sql)).rows
    const patience = { timeout: 120_000 }

    for (const order of [
      ['order-2', '5000'],
      ['order-2', '20'],
      ['order-1', '10'],
    ])
      expect(await startProgram(write, order, env).end).toMatchObject({ how: 0 })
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
  },
)
