import { fromPg } from '@inorder/core'
import { backfillConsumer, type BackfillProgress } from '@inorder/core/consumer'
import { liveWithParent, tellParent } from '@inorder/harness'
import pg from 'pg'

export interface Copy {
  readonly way: 'plain loop' | 'backfill from a query' | 'backfill from the outbox'
  readonly shopUrl: string
  readonly ledgerUrl: string
}

export interface Step {
  seconds: number
  /** The largest heap after a garbage collection. */
  heapBytes: number
}

export interface Copied {
  readonly copied: number
  readonly check: Step
  readonly copy: Step
}

const query = `select id as key, 'opened' as type, json_build_object('id', id, 'owner', owner, 'balance', balance) as payload from accounts`

const steps = { check: { seconds: 0, heapBytes: 0 }, copy: { seconds: 0, heapBytes: 0 } }
let [step, began, batches] = [steps.check, 0, 0]

/** Ends the present step, and begins the copy. */
function endStep(): void {
  step.seconds = (performance.now() - began) / 1000
  ;[step, began, batches] = [steps.copy, performance.now(), 0]
}

/** The check ends when the backfill has counted its events. The wait for writers, the locks and the commit belong to the copy. */
function onProgress({ total }: BackfillProgress): void {
  if (step === steps.check && total > 0) endStep()
  sampleHeap()
}

function sampleHeap(): void {
  if (++batches % 10 !== 5) return
  globalThis.gc?.()
  step.heapBytes = Math.max(step.heapBytes, process.memoryUsage().heapUsed)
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
  const options = { actor: 'benchmark', topic: 'orders', onProgress }
  const ends = [{ client: fromPg(shop) }, { client: fromPg(ledger), schema: 'inbox_ledger' }] as const
  began = performance.now()
  if (way === 'plain loop') step = steps.copy
  const copied =
    way === 'plain loop'
      ? await plainLoop(shop, ledger)
      : (await backfillConsumer(...ends, way === 'backfill from a query' ? { ...options, query } : options)).copied
  endStep()
  return { copied, ...steps }
}

liveWithParent()
process.on('message', (order: Copy) => void copy(order).then(tellParent))
await tellParent({ kind: 'started' })
