import { join } from 'node:path'
import type pg from 'pg'
import type { OwnServer } from './own-server.ts'
import { type PostgresOptions, startPrograms, withClient } from './postgres.ts'

const HOW_TO_GET = 'set INORDER_CITUS_BIN to the bin folder of a PostgreSQL that has the extension Citus'

const SETTINGS = {
  shared_preload_libraries: 'citus',
  // Without this, Citus may send usage statistics to its makers.
  'citus.enable_statistics_collection': 'off',
  'citus.local_hostname': '127.0.0.1',
  'citus.node_conninfo': 'sslmode=disable',
  'citus.shard_count': '4',
  // Citus needs logical replication to move a shard without blocking its writers.
  wal_level: 'logical',
}

export interface CitusNode extends OwnServer {
  /** The URL of the one database that has the extension. */
  url(): string
  /** Runs SQL on a new connection, so it also works right after a restart. */
  query<Row extends pg.QueryResultRow>(text: string, values?: unknown[]): Promise<Row[]>
}

export interface CitusCluster extends AsyncDisposable {
  readonly coordinator: CitusNode
  readonly workers: readonly [CitusNode, CitusNode]
  stop(): Promise<void>
}

/**
 * Whether tests on Citus can run: `describe.skipIf(!citusAvailable())`. When they cannot, it prints one line with the
 * reason. INORDER_REQUIRE=all does not require Citus, because neither Debian nor conda-forge has a package of it.
 */
export function citusAvailable(): boolean {
  if (binFolder() !== '') return true
  console.error(`SKIPPED, Citus is missing: ${HOW_TO_GET}.`)
  return false
}

/** Starts a private Citus cluster of a coordinator and two workers. The options apply to every node, and `workerSettings` only to the workers. */
export async function startCitus(
  options: Omit<PostgresOptions, 'major'> = {},
  workerSettings: PostgresOptions['settings'] = {},
): Promise<CitusCluster> {
  const bin = binFolder()
  if (bin === '') throw new Error(`Citus cannot be started: ${HOW_TO_GET}.`)
  const binaries = { initdb: join(bin, 'initdb'), postgres: join(bin, 'postgres') }
  const disposal = new AsyncDisposableStack()
  const stop = (): Promise<void> => disposal.disposeAsync()

  async function startNode(own: PostgresOptions['settings']): Promise<CitusNode> {
    const settings = { ...SETTINGS, ...options.settings, ...own }
    const server = disposal.use(await startPrograms(() => binaries, { ...options, settings }))
    const query = <Row extends pg.QueryResultRow>(text: string, values?: unknown[]): Promise<Row[]> =>
      withClient(server.url(), async (client) => (await client.query<Row>(text, values)).rows)
    await query('create extension citus')
    return Object.assign(server, { query })
  }

  const starts = [startNode({}), startNode(workerSettings), startNode(workerSettings)] as const
  try {
    const [coordinator, ...workers] = await Promise.all(starts)
    await coordinator.query(`select citus_set_coordinator_host('127.0.0.1', $1)`, [coordinator.port])
    for (const { port } of workers) await coordinator.query(`select citus_add_node('127.0.0.1', $1)`, [port])
    return { coordinator, workers, stop, [Symbol.asyncDispose]: stop }
  } catch (error) {
    await Promise.allSettled(starts)
    await stop()
    throw error
  }
}

function binFolder(): string {
  return process.env.INORDER_CITUS_BIN ?? ''
}
