import { createOutbox, defineEvents, fromPg } from '@inorder/core'
import pg from 'pg'
import { z } from 'zod'

export const events = defineEvents({
  orders: { schema: z.object({ id: z.string(), step: z.enum(['placed', 'paid']) }), key: (order) => order.id },
})
export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
export const client = fromPg(pool)
export const outbox = createOutbox({ client, events })

await outbox.migrate()
await pool.query('create table if not exists orders (id text primary key)')
await pool.query('create table if not exists invoices (order_id text, step text)')
