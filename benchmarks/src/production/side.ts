import { type PgBouncerServer, startPgBouncer } from '@inorder/harness'
import { openProcess } from '../ask-process.ts'
import { openServerCost } from '../peers/server-cost.ts'
import { withoutSources } from '../pipeline/contender.ts'
import { type Step, tablesSql } from '../pipeline/orders.ts'
import { until } from '../pipeline/turn.ts'
import { type BenchmarkServer, openClient, startBenchmarkServer } from '../server.ts'
import type { Orders, Question, Usage } from './orders.ts'
import type { Load, Setup } from './plan.ts'

export interface Host {
  readonly server: BenchmarkServer
  readonly pooler: PgBouncerServer | undefined
}

/** What a turn cost the process and its PostgreSQL. */
export interface Cost extends Usage {
  readonly statements: number
  readonly serverCpuMs: number
  readonly walBytes: number
  /** How much the tables of the outbox or inbox have grown with their indexes, from one vacuum to the next. */
  readonly diskBytes: number
}

/** An order or an effect, with the time of its commit in milliseconds. */
export interface Committed extends Step {
  readonly at: number
}

/** The producer or the consumer of a variant, which is a process with its own database. */
export interface Side {
  write(load: Load): Promise<unknown>
  /** Starts to measure. The returned function reads the cost since then. */
  measure(): Promise<() => Promise<Cost>>
  /** Waits for `count` new orders or effects, and returns all rows that are new since the previous call. */
  takeRows(count: number): Promise<Committed[]>
}

const program = new URL('side-process.ts', import.meta.url)

const statementsSql = `select coalesce(sum(calls), 0)::float8 total
from pg_stat_statements(false) join pg_database d on d.oid = dbid where datname = current_database()`

const ownTablesSql = `from pg_stat_user_tables where relname not in ('orders', 'effects')`

export async function startHost(open: AsyncDisposableStack, setup: Setup): Promise<Host> {
  const settings = {
    track_commit_timestamp: 'on',
    shared_preload_libraries: 'pg_stat_statements',
    max_connections: '200',
  }
  const server = open.use(await startBenchmarkServer(settings))
  const pooler = setup === 'drizzle' ? open.use(await startPgBouncer({ port: server.postgres.port })) : undefined
  return { server, pooler }
}

export async function openSide(
  open: AsyncDisposableStack,
  { server, pooler }: Host,
  orders: Omit<Orders, 'url'>,
): Promise<Side> {
  const { role, variant, stream: database } = orders
  const directUrl = await server.postgres.createDatabase(database)
  const observer = open.use(await openClient(directUrl))
  // The benchmark's own statements must not be counted.
  await observer.query(`${tablesSql}; create extension pg_stat_statements; set pg_stat_statements.track = 'none'`)
  const [name, url] = [`the ${role} of "${variant}"`, pooler?.url(database) ?? directUrl]
  const child = open.use(await openProcess<Question, Usage>(program, name, [], { ...orders, url }, withoutSources))
  const table = role === 'producer' ? 'orders' : 'effects'
  let lastId = '0'
  let bytes = 0

  const readTotal = async (sql: string): Promise<number> =>
    (await observer.query<{ total: number }>(sql)).rows[0]?.total ?? Number.NaN

  /** Autovacuum comes only once a minute, so without this a turn would count the dead rows that it leaves. */
  async function vacuumAndReadGrowth(): Promise<number> {
    const { rows } = await observer.query<{ name: string }>(`select relid::regclass::text as name ${ownTablesSql}`)
    await observer.query(`vacuum (truncate off, index_cleanup on) ${rows.map((row) => row.name).join()}`)
    const before = bytes
    bytes = await readTotal(`select sum(pg_total_relation_size(relid))::float8 total ${ownTablesSql}`)
    return bytes - before
  }

  async function hasRows(count: number): Promise<boolean> {
    // If the process has ended, this question fails, and ends the wait.
    await child.ask({ kind: 'read' })
    const found = await observer.query(`select from ${table} where id > $1 having count(*) >= $2`, [lastId, count])
    return found.rowCount === 1
  }

  return {
    write: (load) => child.ask({ kind: 'write', load }),
    async measure() {
      const before = await readTotal(statementsSql)
      const readServerCost = await openServerCost(server.postgres.pid, observer)
      await child.ask({ kind: 'reset' })
      return async () => {
        const usage = await child.ask({ kind: 'read' })
        const { cpuSeconds, walBytes } = await readServerCost()
        return {
          ...usage,
          statements: (await readTotal(statementsSql)) - before,
          serverCpuMs: cpuSeconds * 1000,
          walBytes,
          diskBytes: await vacuumAndReadGrowth(),
        }
      }
    },
    async takeRows(count) {
      await until(`${count} ${table} from ${name}`, () => hasRows(count), 100)
      const { rows } = await observer.query<Committed & { id: string }>(
        `select id, key, step, 1000 * date_part('epoch', pg_xact_commit_timestamp(xmin)) as at
         from ${table} where id > $1 order by id`,
        [lastId],
      )
      lastId = rows.at(-1)?.id ?? lastId
      return rows
    },
  }
}
