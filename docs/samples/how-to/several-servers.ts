import { setTimeout as sleep } from 'node:timers/promises'
import { fromPg, type Outbox, type PgClient, type PgPool, type Publisher } from '@inorder/core'
import { type ManyRelays, relayMany } from '@inorder/core/many'
import type pg from 'pg'

export interface Shard {
  readonly pool: pg.Pool
  readonly outbox: Outbox<PgClient, PgPool | PgClient, Omit<pg.PoolClient, 'release'>>
}

/** Relays the outbox of every server. */
export async function relayShards(pools: Record<string, pg.Pool>, publisher: Publisher): Promise<ManyRelays> {
  const relays = relayMany({
    publisher,
    outboxes: Object.entries(pools).map(([name, pool]) => ({ name, client: fromPg(pool) })),
    onOutbox({ outbox = 'The list of outboxes', ok, cause }) {
      if (ok) console.error(`${outbox} is available again`)
      else console.error(`${outbox} is unavailable:`, cause)
    },
  })
  await relays.start()
  return relays
}

/** Returns false if the order is moving, or is not on this shard. Then look up its shard and try again. */
export function changeOrder({ outbox }: Shard, id: string, status: string): Promise<boolean> {
  return outbox.transaction(async (tx) => {
    const { rowCount } = await tx.query('update orders set status = $2 where id = $1 and not moving', [id, status])
    if (rowCount === 0) return false
    await outbox.enqueue(tx, { topic: 'orders', key: id, type: `order.${status}`, payload: { id } })
    return true
  })
}

/** Moves an order to another shard. If it fails or is aborted, call it again with the same shards. */
export async function moveOrder(id: string, from: Shard, to: Shard, signal: AbortSignal): Promise<void> {
  // Step 1. This update waits for writers that have locked the row. Later writers see that the order is moving.
  const stop = 'update orders set moving = true where id = $1 returning status'
  const { rows } = await from.pool.query<{ status: string }>(stop, [id])
  const order = rows[0]
  if (order === undefined) return

  // Step 2. The old outbox must publish the order's events first.
  const waiting = `select from outbox.events
    where topic = 'orders' and key = $1 and status in ('pending', 'held') limit 1`
  for (;;) {
    const { rowCount } = await from.pool.query(waiting, [id])
    if (rowCount === 0) break
    await sleep(100, undefined, { signal })
  }

  // Step 3. The new row is not marked as moving, so writers can change it.
  await to.pool.query('insert into orders (id, status) values ($1, $2) on conflict do nothing', [id, order.status])
  await from.pool.query('delete from orders where id = $1', [id])
}
