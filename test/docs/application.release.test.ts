import { readFileSync } from 'node:fs'
import { available, freePort, freshDatabase, startProgram, startRabbitMq } from '@inorder/harness'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'

const read = (path: string): string => readFileSync(new URL(`../../docs/${path}`, import.meta.url), 'utf8')
const page = read('how-to/a-real-application.md')

async function start(file: string, RABBITMQ_URL = '') {
  const DATABASE_URL = await freshDatabase(read('samples/application/tables.sql'))
  const PORT = String(await freePort())
  const env = { DATABASE_URL, RABBITMQ_URL, PORT, HOST: '127.0.0.1', FORCE_COLOR: undefined }
  const program = startProgram(`docs/samples/application/${file}`, [], env)
  onTestFinished(() => void program.process.kill('SIGKILL'))
  const base = `http://127.0.0.1:${PORT}`
  return {
    ...program,
    DATABASE_URL,
    metrics: async () => (await fetch(`${base}/metrics`)).text(),
    liveness: async () => (await fetch(`${base}/livez`)).status,
    post: (path: string, body: string) =>
      fetch(`${base}${path}`, { method: 'POST', headers: { 'content-type': 'application/json' }, body }),
  }
}

/** Reads the spans that the console exporter has printed. */
function spansOf(stdout: string) {
  return [...stdout.matchAll(/^ {2}traceId: '(\w+)',[^]*?^ {2}name: '(.+)',/gm)].map(([, traceId, name]) => ({
    traceId,
    name,
  }))
}

test.skipIf(!available('rabbitmq'))(
  'the requests on the page lead to a paid invoice, with metrics and one trace for each request',
  { timeout: 240_000 },
  async () => {
    await using broker = await startRabbitMq()
    const orders = await start('orders.ts', broker.url)
    await expect.poll(orders.liveness, { timeout: 90_000 }).toBe(200)
    const requests = [...page.matchAll(/^\$ curl localhost:3000(\S+) --json '(.+)'\n(.+)$/gm)]
    expect(requests).toHaveLength(2)
    for (const [, path = '', body = '', answer] of requests)
      expect(await (await orders.post(path, body)).text()).toBe(answer)
    expect((await orders.post('/payments', '{"orderId":1}')).status).toBe(404)
    expect((await orders.post('/orders', '{}')).status).toBe(400)

    // Billing starts last, because the page says that events wait in the outbox until its queue exists.
    const billing = await start('billing.ts', broker.url)
    for (const service of [orders, billing]) {
      await expect.poll(service.metrics, { timeout: 90_000 }).toContain('outcome="acknowledged"} 2\n')
      service.process.kill(service === orders ? 'SIGINT' : 'SIGTERM')
      expect(await service.end).toMatchObject({ how: 0, stderr: '' })
    }
    const pool = new pg.Pool({ connectionString: billing.DATABASE_URL })
    onTestFinished(() => pool.end())
    expect((await pool.query('table invoices')).rows).toEqual([{ order_id: 1, total: 10, paid: true }])

    const requested = spansOf((await orders.end).stdout).slice(0, 2)
    const handled = spansOf((await billing.end).stdout)
    expect(requested.map(({ name }) => name)).toEqual(['POST /orders', 'POST /payments'])
    expect(handled).toEqual(requested.map(({ traceId }) => ({ traceId, name: 'process orders' })))
  },
)

test('the test of the handlers passes', async () => {
  const { how, stdout } = await (await start('handlers.test.ts')).end
  expect([how, stdout]).toEqual([0, expect.stringContaining('pass 1')])
})
