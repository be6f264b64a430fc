import { once } from 'node:events'
import { createOutbox, fromPg } from '@inorder/core'
import { available, freshDatabase, startRedis } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { type ProgramEnd, startProgram } from '../scenarios/run-program.ts'

const folder = 'docs/samples/tutorial/'

describe.skipIf(!available('redis', { own: true }))('the tutorial', () => {
  test('leads from an empty database to events in the broker, one invoice each, and a check', {
    timeout: 300_000,
  }, async () => {
    const redis = await startRedis()
    onTestFinished(() => redis.stop())
    const env = { ...process.env, DATABASE_URL: await freshDatabase(), REDIS_URL: redis.url }
    const run = async (name: string, ...args: string[]): Promise<ProgramEnd> => {
      const end = await startProgram(`${folder}${name}.ts`, args, env).end
      expect(end, `${name}: ${end.stderr}`).toMatchObject({ how: 0 })
      return end
    }

    expect((await run('setup')).stdout).toBe('The outbox is there.\n')
    expect((await run('setup')).stdout).toBe('The outbox was there already.\n')
    await run('place-order', 'order-1')

    const relay = startProgram(`${folder}relay.ts`, [], env)
    const published = printedBy(relay.process)
    await published(/^order-1: 2 of 2 published$/m)
    await run('place-order', 'order-2')
    await published(/^order-2: 2 of 2 published$/m)
    relay.process.kill('SIGTERM')
    expect(await relay.end).toMatchObject({ how: 0 })

    const broken = startProgram(`${folder}billing.ts`, ['order-1'], env)
    const printed = printedBy(broken.process)
    await printed(/^order-1 is held: Error: order-1 has no address$/m)
    await printed(/^order-2 order.placed$[^]*^order-2 order.paid$/m)
    broken.process.kill('SIGTERM')
    expect(await broken.end).toMatchObject({ how: 0 })
    const fixed = startProgram(`${folder}billing.ts`, [], env)
    const pool = new pg.Pool({ connectionString: env.DATABASE_URL })
    onTestFinished(() => pool.end())
    const inbox = createOutbox({ client: fromPg(pool), schema: 'inbox_billing' })
    await inbox.operator({ actor: 'test' }).requeue({ topic: 'orders' })
    await printedBy(fixed.process)(/^order-1 order.placed$[^]*^order-1 order.paid$/m)
    fixed.process.kill('SIGTERM')
    expect(await fixed.end).toMatchObject({ how: 0 })
    await inbox.close()
    expect((await pool.query('select from invoices')).rowCount).toBe(4)
    expect((await run('prove')).stdout).toBe('in order: true. 4 events of 2 keys, 0 missing, 0 out of order.\n')
  })
})

/** Resolves when the program's output matches. */
function printedBy(child: ReturnType<typeof startProgram>['process']): (expected: RegExp) => Promise<void> {
  const { stdout } = child
  if (stdout === null) throw new Error('The program has no output')
  let text = ''
  stdout.on('data', (chunk: Buffer) => {
    text += chunk.toString()
  })
  return async (expected) => {
    while (!expected.test(text)) await once(stdout, 'data', { signal: AbortSignal.timeout(60_000) })
  }
}
