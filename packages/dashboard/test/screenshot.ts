import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { createDashboard } from '../src/index.ts'
import { forgetShellServers, programOnPath, startPostgres, startRedis } from '@inorder/harness'
import { publisherFor, receiverFor } from '../../../test/harness/brokers/src/index.ts'
import pg from 'pg'
import { chromium } from 'playwright-core'

// `npm run generate:screenshot`: takes the pictures of the README and the dashboard's guide from the real pages.

const pathOf = (name: string): string => fileURLToPath(new URL(`../../../docs/topics/${name}.png`, import.meta.url))
const executablePath = programOnPath('chromium')
if (executablePath === undefined) throw new Error('The picture needs a browser: apt-get install chromium')

forgetShellServers()
await using server = await startPostgres()
const pool = new pg.Pool({ connectionString: await server.createDatabase('shop'), max: 40 })
const client = fromPg(pool)
const outbox = createOutbox({ client })
await using redis = await startRedis()
const broker = { kind: 'redis', url: redis.url } as const
const billing = createConsumer({
  name: 'billing',
  client,
  receiver: await receiverFor(broker, ['orders']),
  maxAttempts: 3,
  handlers: {
    orders({ key, type }) {
      if (key === 'order-7' && type === 'order.paid')
        throw new TypeError("Cannot read properties of undefined (reading 'currency')")
    },
  },
})
const shipping = createConsumer({
  name: 'shipping',
  client,
  receiver: await receiverFor(broker, ['orders']),
  handlers: { orders() {} },
})
for (const each of [outbox, billing, shipping]) await each.migrate()

// The charts show an invented hour of a shop. The events after it really pass the relay, the broker and the consumers.
for (const schema of ['outbox', billing.schema, shipping.schema])
  await pool.query(`insert into ${schema}.events (topic, key, status, ready_at, published_at)
    select 'orders', n, 'published', at, at + interval '40 ms' * (2 + sin(n / 300.0) * sin(n / 70.0))
    from generate_series(1, 9000) n, lateral (select now() - interval '1 s' * (n / 2.5 + 90 * sin(n / 700.0)) as at) written`)
const running = [outbox.relay({ publisher: await publisherFor(broker) }), billing, shipping]
await Promise.all(running.map((each) => each.start()))
for (const type of ['order.placed', 'order.paid', 'order.shipped']) {
  const events = Array.from({ length: 10 }, (_, number) => ({
    topic: 'orders',
    type,
    key: `order-${number}`,
    payload: {},
  }))
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))
}

const consumers = [{ name: 'billing' }, { name: 'shipping' }]
const dashboard = createDashboard({ client, consumers, authorize: () => 'dashboard' })
const pages = createServer((request, response) => void dashboard.node(request, response))
pages.listen(0, '127.0.0.1')
await once(pages, 'listening')
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] })
const page = await browser.newPage({ viewport: { width: 1200, height: 945 } })
await page.goto(`http://localhost:${(pages.address() as AddressInfo).port}/`)
await page.getByRole('link', { name: /^Held 1/ }).waitFor()
await page.getByText('Waiting for billing: 0').waitFor()
await page.screenshot({ path: pathOf('dashboard') })
await page.getByRole('link', { name: 'order-7' }).click()
await page.getByRole('region', { name: 'Events of this key' }).waitFor()
await page.locator('body').screenshot({ path: pathOf('dashboard-key') })
console.log(`Written: ${pathOf('dashboard')} and ${pathOf('dashboard-key')}`)

await browser.close()
pages.close()
await dashboard.close()
await Promise.all(running.map((each) => each.stop()))
await outbox.close()
await pool.end()
