import { until } from '@inorder/harness'
import pg from 'pg'

/** What the server was asked for one event. */
export interface Cost {
  readonly statements: number
  readonly rowsWritten: number
  readonly walBytes: number
  readonly buffers: number
}

/**
 * The statements of `measureCost` and heartbeats never count. A relay also polls by the clock while it waits, so polls cost more
 * on a busy machine. The tests of plans limit what one poll costs.
 */
const notMeasured = 'pg_stat_(activity|user_tables|statements)'
const [fullPoll, shortPoll] = ['read_before', 'about\\.facts']
const leftOut = { 'with polls': notMeasured, 'without polls': `${notMeasured}|${fullPoll}|${shortPoll}` }

/**
 * The cost of `work` for the server, per event. The server needs pg_stat_statements, and nothing else may write.
 *
 * @param url of the database, in which every session ends with `work`: only then it reports its writes to the server
 * @param work resolves with its number of events
 */
export async function measureCost(
  url: string,
  polls: keyof typeof leftOut,
  work: () => Promise<number>,
): Promise<Cost> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  try {
    // The session that created the database may not have reported its cost yet.
    await until(() => alone(client), { timeoutMs: 10_000 })
    await client.query('create extension if not exists pg_stat_statements')
    await client.query('select pg_stat_statements_reset()')
    const before = await written(client)
    const events = await work()
    await until(() => alone(client), { timeoutMs: 10_000 })
    const after = await written(client)
    const { rows } = await client.query<{ calls: string; buffers: string }>(
      `select coalesce(sum(calls), 0)::text calls, coalesce(sum(shared_blks_hit + shared_blks_read), 0)::text buffers
       from pg_stat_statements
       where dbid = (select oid from pg_database where datname = current_database()) and query !~ $1`,
      [leftOut[polls]],
    )
    return {
      statements: Number(rows[0]?.calls) / events,
      rowsWritten: (after.rows - before.rows) / events,
      walBytes: (after.wal - before.wal) / events,
      buffers: Number(rows[0]?.buffers) / events,
    }
  } finally {
    await client.end()
  }
}

async function alone(client: pg.Client): Promise<void> {
  const { rows } = await client.query<{ others: string }>(
    'select count(*)::text others from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()',
  )
  if (rows[0]?.others !== '0') throw new Error(`${String(rows[0]?.others)} sessions have not ended.`)
}

async function written(client: pg.Client): Promise<{ rows: number; wal: number }> {
  const { rows } = await client.query<{ written: string; wal: string }>(
    `select (select coalesce(sum(n_tup_ins + n_tup_upd + n_tup_del), 0)::text from pg_stat_user_tables) written,
       pg_wal_lsn_diff(pg_current_wal_insert_lsn(), '0/0')::text wal`,
  )
  return { rows: Number(rows[0]?.written), wal: Number(rows[0]?.wal) }
}
