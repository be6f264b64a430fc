import type { Row, Statement } from '../../contract/sql-client.ts'

export interface CitusWorker {
  /** Its host and port. */
  readonly address: string
  /** This is null if the coordinator could not connect to the worker within 2 seconds. */
  readonly maxConnections: number | null
}

/**
 * Asks each worker of Citus for its limit on connections. No parameters. Locks: none.
 *
 * The timeout is set inside the argument, so that it is in force before the function connects.
 */
export const citusWorkersStatement: Statement = {
  text: `select nodename || ':' || nodeport, case when success then result end
from run_command_on_workers('show max_connections' || left(set_config('citus.node_connection_timeout', '2s', true), 0))`,
  values: [],
}

export function readCitusWorkers(rows: readonly Row[]): CitusWorker[] {
  return rows.map(([address, limit]) => ({
    address: address as string,
    maxConnections: limit === null ? null : Number(limit),
  }))
}
