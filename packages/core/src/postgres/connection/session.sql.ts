import type { Row, Statement } from '../../contract/sql-client.ts'

/** Settings of PostgreSQL by name. */
export type ServerSettings = Readonly<Record<string, string>>

/** Parameters: $1 names, $2 values. Reads no table. Locks: none. */
export function applySettingsStatement(settings: ServerSettings, scope: 'session' | 'transaction'): Statement {
  return {
    text: `select set_config(name, value, ${String(scope === 'transaction')}) from unnest($1::text[], $2::text[]) settings(name, value)`,
    values: [Object.keys(settings), Object.values(settings)],
  }
}

/**
 * Limits how long each statement of this transaction may take. The settings end with the transaction, so that a pooler does not
 * pass them to the next session.
 *
 * Also switches JIT off: the server would compile a statement that it expects to be long, such as the list of 1,000 blocked
 * keys, for hundreds of milliseconds.
 *
 * Parameters: $1 limit in ms. Reads no table. Locks: none.
 */
export function statementTimeoutStatement(statementTimeoutMs: number): Statement {
  return {
    text: `select set_config('statement_timeout', $1, true), set_config('jit', 'off', true)`,
    values: [String(Math.ceil(statementTimeoutMs))],
  }
}

/** Reads the id of the server's process for this session. No parameters. Reads no table. Locks: none. */
export const backendPidStatement: Statement = { text: 'select pg_backend_pid()', values: [] }

export function readBackendPid(rows: readonly Row[]): string {
  return rows[0]?.[0] as string
}

/** The server that a session is on. */
export interface ServerState {
  readonly readOnly: boolean
  /** Whether it follows another server, so that no session can write. */
  readonly replica: boolean
  /** Whether the default isolation of transactions is another than READ COMMITTED. */
  readonly strict: boolean
  /** Behind a pooler it is not the one that the client was told. */
  readonly processId: number
  /** The role that logged in, whose connection limit applies. */
  readonly role: string
  /** Database, address and port, for messages. */
  readonly place: string
}

/** Reads whether the session can write, and on which server it is. No parameters. Reads no table. Locks: none. */
export const serverStateStatement: Statement = {
  text: `select current_setting('transaction_read_only'), pg_is_in_recovery(), current_database(), host(inet_server_addr()), inet_server_port(),
  current_setting('transaction_isolation'), pg_backend_pid(), session_user`,
  values: [],
}

export function readServerState(rows: readonly Row[]): ServerState {
  const [readOnly, replica, database, host, port, isolation, processId, role] = rows[0] ?? []
  const at = host === null || host === undefined ? '' : ` at ${host as string}:${port as string}`
  return {
    readOnly: readOnly === 'on',
    replica: replica === 't',
    strict: isolation !== 'read committed',
    processId: Number(processId),
    role: role as string,
    place: `"${database as string}"${at}`,
  }
}

/**
 * A last column for a read that must see the latest commits. Nobody needs its value. The function is volatile, so Pgpool-II sends
 * the statement to the primary, and not to a standby that lags.
 */
export const onPrimarySql = 'pg_is_in_recovery()'
