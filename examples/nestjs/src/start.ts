// For a first look: starts the service, orders over HTTP, and stops the service when Billing has both events.
import { randomUUID } from 'node:crypto'
import { setInterval } from 'node:timers/promises'
import type pg from 'pg'
import { POOL } from './database.module.ts'

process.env.PORT ??= '0'
const { app } = await import('./serve.ts')

async function post(path: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' }
  const answer = await fetch(`${await app.getUrl()}${path}`, { method: 'POST', headers, body: JSON.stringify(body) })
  if (!answer.ok) throw new Error(`POST ${path} was answered with ${answer.status}: ${await answer.text()}`)
}

const id = randomUUID()
await post('/orders', { id })
await post(`/orders/${id}/ship`, {})

const notices = 'select about from notices where order_id = $1 order by n'
for await (const _ of setInterval(100, undefined, { signal: AbortSignal.timeout(60_000) })) {
  const { rows } = await app.get<pg.Pool>(POOL).query<{ about: string }>(notices, [id])
  if (rows.length < 2) continue
  console.log(`Billing wrote notices of ${rows.map(({ about }) => about).join(' and ')}.`)
  break
}
await app.close()
