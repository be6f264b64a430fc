import { randomUUID } from 'node:crypto'
import type pg from 'pg'
import { expect } from 'vitest'
import { backfillEnds } from './backfill-ends.ts'

/** The rows of these tables of the consumer, and all that a backfill would write to its inbox. */
export async function stateOf(pool: pg.Pool, tables: readonly string[]): Promise<unknown> {
  const ofInbox = ['events', 'processed_events', 'purged_topics', 'covered', 'backfills', 'holds', 'audit']
  const lists = [...tables, ...ofInbox.map((table) => `inbox_billing.${table}`)].map(
    (table) => `array(select each::text from ${table} each order by 1) "${table}"`,
  )
  return (await pool.query(`select ${lists.join(', ')}`)).rows[0]
}

/** Returns the address of a database with one setting for its sessions, as in `role=jane`. */
export const withSetting = (url: string, setting: string): string =>
  `${url}?options=${encodeURIComponent(`-c ${setting}`)}`

/** Returns the address of a database for a new role that may change all tables, but is subject to their policies. */
export async function asOperator({ url, pool }: { readonly url: string; readonly pool: pg.Pool }): Promise<string> {
  const role = `operator_${randomUUID().slice(0, 8)}`
  await pool.query(`create role ${role} in role pg_read_all_data, pg_write_all_data;
    grant all on all tables in schema public to ${role}`)
  return withSetting(url, `role=${role}`)
}

/** A running consumer that has handled the events `a1` and `b1` of the topic `orders`, whose columns are SQL. */
export async function rebuildEnds(columns: Record<string, string> = {}) {
  const ends = await backfillEnds()
  const { billing, backfill, effects } = ends
  await ends.send('a1 b1', columns)
  const replica = await ends.start()
  await replica.deliver('a1 b1')
  return {
    ...ends,
    replica,
    /** Runs a backfill that must be refused and change nothing, and resolves with its reason. */
    refusal: async (...flags: string[]): Promise<string> => {
      const before = await stateOf(billing.pool, ['effects'])
      const { code, stderr } = await backfill(...flags)
      expect([code, await stateOf(billing.pool, ['effects'])], flags.join(' ')).toEqual([2, before])
      return stderr
    },
    /** Runs a backfill that must succeed, and resolves with the effects of its copies. */
    rebuild: async (...flags: string[]): Promise<string> => {
      const { code, stderr } = await backfill(...flags)
      expect(code, stderr).toBe(0)
      await replica.drain()
      return effects()
    },
  }
}
