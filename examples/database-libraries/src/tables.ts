// Creates the tables of the example. Your own migrations would do this.
import pg from 'pg'
import { setting } from './settings.ts'

const pool = new pg.Pool({ connectionString: setting('DATABASE_URL') })
pool.on('error', (error) => console.error(error.message))
await pool.query('create table if not exists orders (id text primary key, status text not null)')
await pool.query('create table if not exists notices (n serial primary key, order_id text, about text)')
await pool.end()
