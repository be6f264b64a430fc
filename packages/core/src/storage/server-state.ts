import type { Row, Statement } from '../contract/sql-client.ts'

/** The server that a session is on. */
export interface ServerState {
  readonly readOnly: boolean
  /** Whether it follows another server, so that no session can write. */
  readonly replica: boolean
  /** Whether the default isolation of transactions is another than READ COMMITTED. */
  readonly strict: boolean
  /** Behind a pooler it is not the one that the client was told. */
  readonly processId: number
  /** Database, address and port, for messages. */
  readonly place: string
}

/** Reads whether the session can write, and on which server it is. No parameters. Reads no table. Locks: none. */
export const serverStateStatement: Statement = {
  text: `select current_setting('transaction_read_only'), pg_is_in_recovery(), current_database(), host(inet_server_addr()), inet_server_port(),
  current_setting('transaction_isolation'), pg_backend_pid()`,
  values: [],
}

export function readServerState(rows: readonly Row[]): ServerState {
  const [readOnly, replica, database, host, port, isolation, processId] = rows[0] ?? []
  const at = host === null || host === undefined ? '' : ` at ${host as string}:${port as string}`
  return {
    readOnly: readOnly === 'on',
    replica: replica === 't',
    strict: isolation !== 'read committed',
    processId: Number(processId),
    place: `"${database as string}"${at}`,
  }
}
