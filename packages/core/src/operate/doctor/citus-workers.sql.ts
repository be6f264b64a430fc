import type { Statement } from '../../contract/sql-client.ts'

/**
 * Lists the workers of Citus to which the coordinator cannot connect within 2 seconds, as host and port. No parameters. Locks: none.
 *
 * The timeout is set inside the argument, so that it is in force before the function connects.
 */
export const silentWorkersStatement: Statement = {
  text: `select nodename || ':' || nodeport
from run_command_on_workers('select 1' || left(set_config('citus.node_connection_timeout', '2s', true), 0)) where not success`,
  values: [],
}
