import { createOutbox, defineEvents, fromPg } from '@inorder/core'
import pg from 'pg'
import { z } from 'zod'

export const events = defineEvents(
  {
    'parcel.shipped': { schema: z.object({ id: z.string() }), key: (parcel) => parcel.id },
    'parcel.delivered': { schema: z.object({ id: z.string() }), key: (parcel) => parcel.id },
  },
  { topic: 'parcels' },
)

export const redisUrl = process.env.REDIS_URL ?? 'redis://localhost'
export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })
pool.on('error', (error) => console.error(error.message))
export const client = fromPg(pool)
export const outbox = createOutbox({ client, events })

await outbox.migrate()
await pool.query('create table if not exists parcels (id text primary key)')
await pool.query('create table if not exists tracking_steps (parcel_id text, step text)')
