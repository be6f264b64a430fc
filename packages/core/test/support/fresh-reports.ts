import { until } from '@inorder/harness'
import type pg from 'pg'
import { namesOf } from '../../src/postgres/schema/names.ts'

/**
 * Resolves when each live relay or replica of a schema has sent a heartbeat after this call, and has either connected or failed to.
 * Call it before you read a verdict. A verdict is as old as the last heartbeats, and a first heartbeat comes before the connection.
 */
export async function freshReports(pool: pg.Pool, schema = 'outbox'): Promise<void> {
  const names = namesOf(schema)
  const { rows: times } = await pool.query<{ ms: string }>('select extract(epoch from clock_timestamp()) * 1000 ms')
  const outdatedSql = `select id from ${names.table('relays')} where expires_at > clock_timestamp() and (
    coalesce((state->>'atMs')::float8, 0) <= $1
    or state->>'publisher' = 'connecting' and state->>'publisherCause' is null
    or state#>>'{receiver,status}' = 'connecting' and state#>>'{receiver,cause}' is null)`
  await until(
    async () => {
      const { rows } = await pool.query<{ id: string }>(outdatedSql, [times[0]?.ms])
      if (rows.length === 0) return
      // Relays answer this notice with a heartbeat, which would otherwise take seconds.
      await pool.query("select pg_notify($1, '')", [names.slotsChannel])
      throw new Error(`These relays of ${schema} have sent no fresh report: ${rows.map(({ id }) => id).join(', ')}.`)
    },
    { timeoutMs: 60_000, everyMs: 50 },
  )
}
