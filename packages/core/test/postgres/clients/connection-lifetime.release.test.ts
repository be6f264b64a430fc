import { readFileSync } from 'node:fs'
import { createOutbox, fromKnex, fromPg, fromPostgresJs } from '@inorder/core'
import { freshDatabase } from '@inorder/harness'
import knexFactory from 'knex'
import pg from 'pg'
import postgres from 'postgres'
import { expect, onTestFinished, test } from 'vitest'

const checklist = readFileSync(new URL('../../../../../docs/manual/7-go-to-production.md', import.meta.url), 'utf8')
const event = { topic: 'orders', key: 7, type: 'order.placed', payload: {} }

/** Returns the option as the checklist prints it, but with 3 seconds in place of its minute. */
function advised(option: string): Record<string, number> {
  const [, value] = new RegExp(`\`${option}: (\\d+)\``).exec(checklist) ?? []
  expect(value).toBeDefined()
  return { [option]: Number(value) / 20 }
}

/** Each function connects, and returns a write whose connection Inorder does not take from a pool itself. */
const writers: Record<string, (url: string) => () => Promise<unknown>> = {
  pg(connectionString) {
    const pool = new pg.Pool({ connectionString, ...advised('maxLifetimeSeconds') }).on('error', () => undefined)
    onTestFinished(() => pool.end())
    const outbox = createOutbox({ client: fromPg(pool) })
    return async () => {
      const tx = await pool.connect()
      try {
        await tx.query('begin')
        await outbox.enqueue(tx, event)
        await tx.query('commit')
      } catch (error) {
        await tx.query('rollback')
        throw error
      } finally {
        tx.release()
      }
    }
  },
  'postgres.js'(url) {
    const sql = postgres(url, { max: 2, ...advised('max_lifetime') })
    onTestFinished(() => sql.end())
    const outbox = createOutbox({ client: fromPostgresJs(sql) })
    return () => outbox.transaction((tx) => outbox.enqueue(tx, event))
  },
  Knex(connection) {
    const knex = knexFactory({ client: 'pg', connection, pool: { min: 0, ...advised('maxConnectionLifetimeMillis') } })
    onTestFinished(() => knex.destroy())
    const outbox = createOutbox({ client: fromKnex(knex) })
    return () => outbox.transaction((tx) => outbox.enqueue(tx, event))
  },
}

test.each(Object.entries(writers))(
  "with the checklist's limit, a writer on %s leaves its read-only connection",
  async (_, connect) => {
    const url = await freshDatabase()
    const admin = new pg.Pool({ connectionString: url, max: 1, idleTimeoutMillis: 0 })
    onTestFinished(() => admin.end())
    await createOutbox({ client: fromPg(admin) }).migrate()
    const database = `database "${new URL(url).pathname.slice(1)}"`
    // Sessions that begin now stay read-only, like sessions on the old primary after a switchover.
    await admin.query(`alter ${database} set default_transaction_read_only = on`)
    const write = connect(url)
    await expect(write()).rejects.toThrow('read-only')
    await admin.query(`alter ${database} reset default_transaction_read_only`)

    await expect.poll(() => write().then(() => 'written'), { timeout: 15_000, interval: 100 }).toBe('written')
    expect((await admin.query('select from outbox.events')).rowCount).toBe(1)
  },
)
