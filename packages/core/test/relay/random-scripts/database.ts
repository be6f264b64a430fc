import {
  documentedGrants,
  type PostgresServer,
  type StandbyServer,
  startPostgres,
  startStandby,
  until,
} from '@inorder/harness'
import pg from 'pg'
import { migrationSql } from '../../../src/postgres/migrations/migrate.ts'
import { namesOf } from '../../../src/postgres/schema/names.ts'

export const names = namesOf('outbox')

type Role = 'postgres' | 'relay' | 'operator'

/** The PostgreSQL of all scripts. After a failover the next script uses the new server. */
export interface Database extends AsyncDisposable {
  /** A pool of the present server. The roles have the rights that SECURITY.md grants. */
  as(role: Role): pg.Pool
  /** Runs a statement as the owner. */
  query<R extends pg.QueryResultRow>(text: string, values?: unknown[]): Promise<R[]>
  /** Starts again with an empty outbox. */
  reset(): Promise<void>
  /** Until the next `reset`. */
  keepSnapshot(): Promise<void>
  addStandby(): Promise<void>
  /** The standby has everything until now, and receives nothing more. */
  lag(): Promise<void>
  /** Ends the server without a checkpoint. The standby replaces it. */
  failOver(): Promise<void>
}

/** Both would delete files while a standby copies them. */
const settings = { autovacuum: 'off', checkpoint_timeout: '1d' }

async function runOnce(url: string, ...statements: string[]): Promise<pg.QueryResult | undefined> {
  const client = new pg.Client(url)
  await client.connect()
  try {
    let result
    for (const statement of statements) result = await client.query(statement)
    return result
  } finally {
    await client.end()
  }
}

export async function startDatabase(): Promise<Database> {
  const roles = ['shop', 'relay', 'operator', 'consumer'].map((role) => `create role ${role} login`)
  const pools = new Map<Role, pg.Pool>()
  let server: PostgresServer = await startPostgres({ settings })
  let standby: StandbyServer | undefined
  await runOnce(server.url('template1'), migrationSql(names), ...roles, documentedGrants().ofOutbox)

  function as(user: Role): pg.Pool {
    const pool =
      pools.get(user) ??
      new pg.Pool({ host: '127.0.0.1', port: server.port, database: 'script', user, max: 30 })
        .on('error', () => undefined)
        .on('connect', (client) => client.on('error', () => undefined))
    pools.set(user, pool)
    return pool
  }

  /** Does not wait: a relay returns its connections when it notices that they have ended. */
  function endPools(): void {
    for (const pool of pools.values()) void pool.end()
    pools.clear()
  }

  function requireStandby(): StandbyServer {
    if (standby === undefined) throw new Error('The script has no standby.')
    return standby
  }

  const database: Database = {
    as,
    query: async <R extends pg.QueryResultRow>(text: string, values: unknown[] = []) =>
      (await as('postgres').query<R>(text, values)).rows,
    async reset() {
      endPools()
      await standby?.stop()
      standby = undefined
      await runOnce(server.url(), 'drop database if exists script with (force)', 'create database script')
    },
    async keepSnapshot() {
      const client = await as('postgres').connect()
      client.once('end', () => client.release(true))
      await client.query('begin isolation level repeatable read; select from outbox.settings')
    },
    async addStandby() {
      standby = await startStandby(server, { settings })
    },
    async lag() {
      const [now] = await database.query<{ lsn: string }>('select pg_current_wal_flush_lsn() lsn')
      const received = `select where pg_last_wal_receive_lsn() >= '${now?.lsn ?? ''}'`
      await until(
        async () => {
          if ((await runOnce(requireStandby().url(), received))?.rowCount !== 1)
            throw new Error('The standby is behind.')
        },
        { timeoutMs: 120_000 },
      )
      await requireStandby().promote()
    },
    async failOver() {
      const old = server
      server = requireStandby()
      standby = undefined
      endPools()
      await old.stop()
    },
    async [Symbol.asyncDispose]() {
      endPools()
      await standby?.stop()
      await server.stop()
    },
  }
  return database
}
