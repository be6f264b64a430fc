import { once } from 'node:events'
import { createOutbox, fromPg } from '@inorder/core'
import { available, freshDatabase, startRedis } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { type ProgramEnd, startProgram } from '../scenarios/run-program.ts'

const folder = 'docs/samples/tutorial/'

describe.skipIf(!available('redis', { own: true }))('the tutorial', () => {
  test('leads from an empty database to events in the broker, and one invoice each', {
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

    await run('place-order', 'order-0')
    expect((await run('print')).stdout).toBe('order-0 placed\norder-0 paid\n')
    expect((await run('print')).stdout).toBe('')

    const relay = startProgram(`${folder}relay.ts`, [], env)
    await printedBy(relay.process)(/^The relay runs/m)
    await run('place-order', 'order-1')
    await run('place-order', 'order-2')

    const broken = startProgram(`${folder}billing.ts`, ['order-1'], env)
    const printed = printedBy(broken.process)
    await printed(/^order-1 is held$/m)
    await printed(/^order-2 placed$[^]*^order-2 paid$/m)
    broken.process.kill('SIGTERM')
    expect(await broken.end).toMatchObject({ how: 0 })
    const fixed = startProgram(`${folder}billing.ts`, [], env)
    const pool = new pg.Pool({ connectionString: env.DATABASE_URL })
    onTestFinished(() => pool.end())
    const inbox = createOutbox({ client: fromPg(pool), schema: 'inbox_billing' })
    await inbox.operator({ actor: 'test' }).requeue({ topic: 'orders' })
    await printedBy(fixed.process)(/^order-1 placed$[^]*^order-1 paid$/m)
    fixed.process.kill('SIGTERM')
    expect(await fixed.end).toMatchObject({ how: 0 })
    await inbox.close()
    expect((await pool.query('select from invoices')).rowCount).toBe(4)
    relay.process.kill('SIGTERM')
    expect(await relay.end).toMatchObject({ how: 0 })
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
