import { available, freePort, freshDatabase, startRabbitMq } from '@inorder/harness'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { startProgram } from '../scenarios/run-program.ts'

const tables = 'create table orders (id serial, total int); create table invoices ("order" int, total int)'

async function start(file: string, RABBITMQ_URL = '') {
  const [DATABASE_URL, PORT] = [await freshDatabase(tables), String(await freePort())]
  const program = startProgram(`docs/samples/application/${file}`, [], {
    ...process.env,
    DATABASE_URL,
    RABBITMQ_URL,
    PORT,
  })
  onTestFinished(() => void program.process.kill('SIGKILL'))
  return { ...program, DATABASE_URL, metrics: async () => (await fetch(`http://127.0.0.1:${PORT}/metrics`)).text() }
}

test.skipIf(!available('rabbitmq'))(
  'the two services bill an order, count it, and end at a signal',
  { timeout: 240_000 },
  async () => {
    await using broker = await startRabbitMq()
    const [orders, billing] = [await start('orders.ts', broker.url), await start('billing.ts', broker.url)]
    for (const service of [orders, billing]) {
      await expect.poll(service.metrics, { timeout: 90_000 }).toContain('outcome="acknowledged"} 1\n')
      service.process.kill(service === orders ? 'SIGINT' : 'SIGTERM')
      expect(await service.end).toMatchObject({ how: 0, stderr: '' })
    }
    const pool = new pg.Pool({ connectionString: billing.DATABASE_URL })
    onTestFinished(() => pool.end())
    expect((await pool.query('table invoices')).rows).toEqual([{ order: 1, total: 10 }])
  },
)

test('the test of their handler passes', async () => {
  const { how, stdout } = await (await start('handlers.test.ts')).end
  expect([how, stdout]).toEqual([0, expect.stringContaining('pass 1')])
})
