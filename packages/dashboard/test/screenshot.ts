import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { createOutbox, fromPg } from '@inorder/core'
import { handlerPublisher, permanent } from '@inorder/core/handlers'
import { createDashboard } from '../src/index.ts'
import { programOnPath, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { chromium } from 'playwright-core'

// `npm run generate -- screenshot`: the picture of a blocked key in the README, from the real page.

const image = fileURLToPath(new URL('../../../docs/how-to/dashboard.png', import.meta.url))
const executablePath = programOnPath('chromium')
if (executablePath === undefined) throw new Error('The picture needs a browser: apt-get install chromium')

await using server = await startPostgres()
const pool = new pg.Pool({ connectionString: await server.createDatabase('shop'), max: 10 })
const client = fromPg(pool)
const outbox = createOutbox({ client })
await outbox.migrate()

// An invented hour of a shop, for the charts. The blocked key is real.
await pool.query(`insert into outbox.events (topic, key, status, ready_at, published_at)
  select (array['orders', 'orders', 'payments', 'emails'])[1 + n % 4], n, 'published', at, at + interval '40 ms' * (2 + sin(n / 300.0) * sin(n / 70.0))
  from generate_series(1, 9000) n, lateral (select now() - interval '1 s' * (n / 2.5 + 90 * sin(n / 700.0)) as at) written`)
function handle({ key }: { readonly key: string | null }): void {
  if (key === 'order-7') throw permanent(new Error('null value in column "address" violates not-null constraint'))
}
const relay = outbox.relay({ publisher: handlerPublisher({ orders: handle }), onExhausted: 'block', onFailed() {} })
for (let number = 0; number < 40; number++) {
  const event = { topic: 'orders', key: `order-${number % 10}`, payload: { number } }
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, event))
}
await relay.start()

const dashboard = createDashboard({ client, authorize: () => 'dashboard' })
const pages = createServer((request, response) => void dashboard.node(request, response))
pages.listen(0, '127.0.0.1')
await once(pages, 'listening')
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] })
const page = await browser.newPage({ viewport: { width: 1200, height: 945 } })
await page.goto(`http://localhost:${(pages.address() as AddressInfo).port}/`)
await page.getByRole('link', { name: 'order-7' }).waitFor()
await page.getByRole('link', { name: /^Ready 0/ }).waitFor()
await page.screenshot({ path: image })
console.log(`Written: ${image}`)

await browser.close()
pages.close()
await dashboard.close()
await relay.stop()
await outbox.close()
await pool.end()
