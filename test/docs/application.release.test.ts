import { readFileSync } from 'node:fs'
import { available, freePort, freshDatabase, startProgram, startRabbitMq } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'

const read = (path: string): string => readFileSync(new URL(`../../docs/${path}`, import.meta.url), 'utf8')
const page = read('manual/3-a-real-application.md')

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

type Service = Awaited<ReturnType<typeof start>>

/** Sends the requests of the page, and returns both services when billing has the paid invoice. */
async function placeAndPay(suffix: string, brokerUrl: string): Promise<[orders: Service, billing: Service]> {
  const orders = await start(`orders${suffix}.ts`, brokerUrl)
  await expect.poll(orders.liveness, { timeout: 90_000 }).toBe(200)
  const requests = [...page.matchAll(/^\$ curl localhost:3000(\S+) --json '(.+)'\n(.+)$/gm)]
  expect(requests).toHaveLength(2)
  for (const [, path = '', body = '', answer] of requests)
    expect(await (await orders.post(path, body)).text()).toBe(answer)
  expect((await orders.post('/payments', '{"orderId":1}')).status).toBe(404)
  expect((await orders.post('/orders', '{}')).status).toBe(400)

  // Billing starts last, because the page says that events wait in the outbox until its queue exists.
  const billing = await start(`billing${suffix}.ts`, brokerUrl)
  const pool = new pg.Pool({ connectionString: billing.DATABASE_URL })
  onTestFinished(() => pool.end())
  await expect
    .poll(async () => (await pool.query<object>('table invoices')).rows, { timeout: 90_000 })
    .toEqual([{ order_id: 1, total: 10, paid: true }])
  return [orders, billing]
}

async function stopCleanly(service: Service, signal: NodeJS.Signals): Promise<string> {
  service.process.kill(signal)
  const ended = await service.end
  expect(ended).toMatchObject({ how: 0, stderr: '' })
  return ended.stdout
}

describe.skipIf(!available('rabbitmq'))('the requests on the page lead to a paid invoice', { timeout: 240_000 }, () => {
  test('and both services answer their probes, and stop cleanly', async () => {
    await using broker = await startRabbitMq()
    const [orders, billing] = await placeAndPay('', broker.url)
    await expect.poll(billing.liveness).toBe(200)
    await Promise.all([stopCleanly(orders, 'SIGINT'), stopCleanly(billing, 'SIGTERM')])
  })

  test('with metrics and one trace for each request, if the services have telemetry', async () => {
    await using broker = await startRabbitMq()
    const [orders, billing] = await placeAndPay('-with-telemetry', broker.url)
    for (const { metrics } of [orders, billing])
      await expect.poll(metrics, { timeout: 90_000 }).toContain('outcome="acknowledged"} 2\n')

    const requested = spansOf(await stopCleanly(orders, 'SIGINT')).slice(0, 2)
    const handled = spansOf(await stopCleanly(billing, 'SIGTERM'))
    expect(requested.map(({ name }) => name)).toEqual(['POST /orders', 'POST /payments'])
    expect(handled).toEqual(requested.map(({ traceId }) => ({ traceId, name: 'process orders' })))
  })
})

test.each([
  ['handlers.test.ts', 'pass 2'],
  ['routes.test.ts', 'pass 1'],
])('the tests of %s pass', async (file, passed) => {
  const { how, stdout } = await (await start(file)).end
  expect([how, stdout]).toEqual([0, expect.stringContaining(passed)])
})
