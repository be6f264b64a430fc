import { createOutbox, fromPg } from '@inorder/core'
import pg from 'pg'

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })
export const outbox = createOutbox({ client: fromPg(pool) })

/** Your old code, which calls the broker. */
type SendDirectly = (key: number, payload: object) => Promise<void>

export async function addItem(id: number, sendDirectly: SendDirectly): Promise<void> {
  const unsent = await outbox.transaction(async (tx) => {
    const update = 'update orders set items = items + 1 where id = $1 returning id, items'
    const [payload] = (await tx.query<{ id: number; items: number }>(update, [id])).rows
    if (!payload) throw new Error(`Order ${String(id)} does not exist`)
    // Read the switch after the update has locked the order. Then no request goes back to the old way after another has enqueued.
    const { rowCount } = await tx.query('select from outbox_switch where is_on')
    if (rowCount === 0) return payload
    await outbox.enqueue(tx, { topic: 'orders', key: id, type: 'order.changed', payload })
    return undefined
  })
  if (unsent) await sendDirectly(id, unsent)
}
