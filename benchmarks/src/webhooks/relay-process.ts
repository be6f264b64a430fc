import type { OutboxEvent, RelaySignal } from '@inorder/core'
import { liveWithParent, tellParent } from '@inorder/harness'
import { type HttpEndpoint, httpPublisher } from '@inorder/relay-http'
import pg from 'pg'
import { openOutbox } from '../server.ts'

// One relay with default options, which finds its endpoints in the table `customers`.

export type RelayOrder = { readonly kind: 'start'; readonly url: string } | { readonly kind: 'report' }

export interface RelayReport {
  readonly lookups: number
  readonly heap: number
  readonly faults: readonly string[]
}

const faults = new Set<string>()
let lookups = 0

function onSignal(signal: RelaySignal): void {
  if (signal.kind === 'lease-lost') faults.add('the relay lost its lease')
  else if (signal.kind === 'failed') faults.add('an event failed')
  else if (signal.kind === 'fault' || (signal.kind === 'database' && !signal.ok))
    faults.add(`${signal.kind}: ${String(signal.cause)}`)
}

async function start(url: string): Promise<void> {
  const { outbox } = await openOutbox(url)
  const pool = new pg.Pool({ connectionString: url, max: 4 })
  async function endpoint({ headers }: OutboxEvent): Promise<HttpEndpoint | undefined> {
    lookups++
    const text = 'select url, secret secrets from customers where id = $1'
    return (await pool.query<HttpEndpoint>(text, [headers['customer']])).rows[0]
  }
  const publisher = httpPublisher({
    destination: ({ headers }) => headers['customer'],
    endpoint,
    allowAddresses: ['127.0.0.1'],
  })
  await outbox.relay({ publisher, onSignal }).start()
}

async function answer(order: RelayOrder): Promise<RelayReport> {
  if (order.kind === 'start') await start(order.url)
  return { lookups, heap: process.memoryUsage().heapUsed, faults: [...faults] }
}

liveWithParent()
process.on('message', (order: RelayOrder) => void answer(order).then(tellParent))
await tellParent({ kind: 'started' })
