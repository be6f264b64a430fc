import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { createOutbox, fromPg } from '@inorder/core'
import { createDashboard } from '../src/index.ts'
import { programOnPath, startPostgres } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { chromium } from 'playwright-core'

// `npm run generate -- screenshot`: the picture of a blocked key in the README, from the real page.

const image = fileURLToPath(new URL('../../../docs/how-to/dashboard.png', import.meta.url))
const executablePath = programOnPath('chromium')
if (executablePath === undefined) throw new Error('The picture needs a browser: apt-get install chromium')

await using server = await startPostgres()
const pool = new pg.Pool({ connectionString: await server.createDatabase(), max: 10 })
const client = fromPg(pool)
const outbox = createOutbox({ client })
await outbox.migrate()

const broker = memoryBroker()
broker.reject({ key: 'order-7' }, { retryAfterMs: 600_000 })
const relay = outbox.relay({ publisher: memoryPublisher(broker) })
await relay.start()
for (let number = 0; number < 40; number++) {
  const type = number < 10 ? 'order.placed' : 'order.paid'
  const event = { topic: 'orders', key: `order-${number % 10}`, type, payload: { number } }
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, event))
}
await broker.until(({ count }) => count === 36, { signal: AbortSignal.timeout(30_000) })

const dashboard = createDashboard({ client, authorize: () => 'dashboard' })
const pages = createServer((request, response) => void dashboard.node(request, response))
pages.listen(0, '127.0.0.1')
await once(pages, 'listening')
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] })
const page = await browser.newPage({ viewport: { width: 960, height: 500 } })
await page.goto(`http://localhost:${(pages.address() as AddressInfo).port}/`)
await page.getByRole('link', { name: 'order-7' }).waitFor()
await page.screenshot({ path: image })
console.log(`Written: ${image}`)

await browser.close()
pages.close()
await dashboard.close()
await relay.stop()
await outbox.close()
await pool.end()
