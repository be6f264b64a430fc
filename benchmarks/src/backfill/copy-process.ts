import { fromPg } from '@inorder/core'
import { backfillConsumer } from '@inorder/core/consumer'
import { liveWithParent, tellParent } from '@inorder/harness'
import pg from 'pg'

export interface Copy {
  readonly way: 'plain loop' | 'backfill from a query' | 'backfill from the outbox'
  readonly shopUrl: string
  readonly ledgerUrl: string
}

export interface Copied {
  readonly copied: number
  readonly seconds: number
  /** The largest heap after a garbage collection. */
  readonly heapBytes: number
}

const query = `select id as key, 'opened' as type, json_build_object('id', id, 'owner', owner, 'balance', balance) as payload from accounts`

let [batches, heapBytes] = [0, 0]

function sampleHeap(): void {
  if (++batches % 10 !== 5) return
  globalThis.gc?.()
  heapBytes = Math.max(heapBytes, process.memoryUsage().heapUsed)
}

async function plainLoop(shop: pg.Pool, ledger: pg.Pool): Promise<number> {
  const from = await shop.connect()
  await from.query(
    `begin; declare accounts no scroll cursor for select key::text, type, payload::text from (${query}) rows`,
  )
  for (let copied = 0; ;) {
    const { rows } = await from.query<string[]>({ text: 'fetch 2000 from accounts', rowMode: 'array' })
    if (rows.length === 0) return copied
    const columns = [0, 1, 2].map((column) => rows.map((row) => row[column]))
    await ledger.query('insert into copies select * from unnest($1::text[], $2::text[], $3::json[])', columns)
    copied += rows.length
    sampleHeap()
  }
}

async function copy({ way, shopUrl, ledgerUrl }: Copy): Promise<Copied> {
  const [shop, ledger] = [new pg.Pool({ connectionString: shopUrl }), new pg.Pool({ connectionString: ledgerUrl })]
  for (const pool of [shop, ledger]) pool.on('error', () => undefined)
  const options = { actor: 'benchmark', topic: 'orders', onProgress: sampleHeap }
  const ends = [{ client: fromPg(shop) }, { client: fromPg(ledger), schema: 'inbox_ledger' }] as const
  const began = performance.now()
  const copied =
    way === 'plain loop'
      ? await plainLoop(shop, ledger)
      : (await backfillConsumer(...ends, way === 'backfill from a query' ? { ...options, query } : options)).copied
  return { copied, seconds: (performance.now() - began) / 1000, heapBytes }
}

liveWithParent()
process.on('message', (order: Copy) => void copy(order).then(tellParent))
await tellParent({ kind: 'started' })
