import { type Disposal, type PgBouncerServer, startPgBouncer } from '@inorder/harness'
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
  /**
   * The size of the outbox or inbox, divided by all events so far. Its growth would be too low a measure, because events reuse
   * the pages that the migration created or a vacuum freed.
   */
  readonly diskBytesPerEvent: number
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

interface Totals {
  readonly statements: number
  readonly bytes: number
  readonly events: number
}

const totalsSql = `select
  (select coalesce(sum(calls), 0)::float8 from pg_stat_statements(false) join pg_database d on d.oid = dbid
    where datname = current_database()) statements,
  (select sum(pg_total_relation_size(relid))::float8 from pg_stat_user_tables
    where relname not in ('orders', 'effects')) bytes,
  (select count(*)::int from orders) + (select count(*)::int from effects) events`

export async function startHost(open: Disposal, setup: Setup): Promise<Host> {
  const settings = {
    track_commit_timestamp: 'on',
    shared_preload_libraries: 'pg_stat_statements',
    max_connections: '200',
  }
  const server = open.use(await startBenchmarkServer(settings))
  const pooler = setup === 'drizzle' ? open.use(await startPgBouncer({ port: server.postgres.port })) : undefined
  return { server, pooler }
}

export async function openSide(open: Disposal, { server, pooler }: Host, orders: Omit<Orders, 'url'>): Promise<Side> {
  const { role, variant, stream: database } = orders
  const directUrl = await server.postgres.createDatabase(database)
  const observer = open.use(await openClient(directUrl))
  // The benchmark's own statements must not be counted.
  await observer.query(`${tablesSql}; create extension pg_stat_statements; set pg_stat_statements.track = 'none'`)
  const [name, url] = [`the ${role} of "${variant}"`, pooler?.url(database) ?? directUrl]
  const child = open.use(await openProcess<Question, Usage>(program, name, [], { ...orders, url }, withoutSources))
  const table = role === 'producer' ? 'orders' : 'effects'
  let lastId = '0'

  async function readTotals(): Promise<Totals> {
    const [totals] = (await observer.query<Totals>(totalsSql)).rows
    if (totals === undefined) throw new Error('The query for the totals returned no row.')
    return totals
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
      const before = await readTotals()
      const readServerCost = await openServerCost(server.postgres.pid, observer)
      await child.ask({ kind: 'reset' })
      return async () => {
        const usage = await child.ask({ kind: 'read' })
        const { cpuSeconds, walBytes } = await readServerCost()
        const after = await readTotals()
        return {
          ...usage,
          statements: after.statements - before.statements,
          serverCpuMs: cpuSeconds * 1000,
          walBytes,
          diskBytesPerEvent: after.bytes / after.events,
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
