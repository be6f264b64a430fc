import { fromDrizzle } from '@inorder/core'
import { drizzle } from 'drizzle-orm/node-postgres'
import { integer, pgTable, serial } from 'drizzle-orm/pg-core'
import pg from 'pg'

export const orders = pgTable('orders', { id: serial(), total: integer().notNull() })
export const invoices = pgTable('invoices', { order: integer(), total: integer() })

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 16 })
pool.on('error', (error) => console.error(error.message)) // or a lost idle connection ends the process
export const db = drizzle(pool)
export const client = fromDrizzle(db)
