import { createOutbox, fromPg } from '@inorder/core'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import pg from 'pg'
import { processCpuSeconds } from '../peers/server-cost.ts'
import { workOf } from '../peers/work.ts'
import { openClient } from '../server.ts'
import { insertOrder, ordersSql } from './orders.ts'

// The writer of one version of `@inorder/core`. The parent chooses the version with an option of node.

export interface InsertOrder {
  readonly transactions: number
  /** Events in each transaction, next to its business row. */
  readonly events: 0 | 1
}

export interface InsertAnswer {
  /** CPU time of the writer's server process for one transaction. */
  readonly micros: number
}

const { url } = readOrders() as { url: string }
const outbox = createOutbox({ client: fromPg(new pg.Pool({ connectionString: url })) })
await outbox.migrate()
// Wake-ups use the pool, so this connection runs only the transactions.
const client = await openClient(url)
await client.query(ordersSql)
const { rows } = await client.query<{ pid: number }>('select pg_backend_pid() pid')
const cpuSeconds = (): Promise<number> => processCpuSeconds(Number(rows[0]?.pid)).catch(() => Number.NaN)

async function answer({ transactions, events }: InsertOrder): Promise<InsertAnswer> {
  const before = await cpuSeconds()
  for (let number = 0; number < transactions; number++) {
    const work = workOf(`key-${number}`, number)
    await outbox.transaction(client, async (tx) => {
      await insertOrder(tx, work)
      if (events === 1) await outbox.enqueue(tx, { topic: 'orders', key: work.key, type: 'placed', payload: work })
    })
  }
  return { micros: (((await cpuSeconds()) - before) * 1e6) / transactions }
}

liveWithParent()
process.on('message', (order: InsertOrder) => void answer(order).then(tellParent))
await tellParent({ kind: 'started' })
