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

/**
 * A condition that is always true. Once it is evaluated, the commit of its transaction waits for neither the disk nor a standby. The
 * setting ends with the transaction, so it reaches no other statement, also behind a pooler.
 *
 * A crash or a failover can lose such a commit. Use it only for what a running relay stores again by itself, such as its lease.
 */
export const withoutFlushSql = `(select set_config('synchronous_commit', 'off', true) is not null)`

/** An expression that limits each wait for a lock until its transaction ends. A lower limit of the role or the session stays. */
export function lockLimitSql(ms: string): string {
  const before = `nullif(extract(epoch from current_setting('lock_timeout')::interval) * 1000, 0)`
  return `set_config('lock_timeout', ceil(least(${ms}::float8, ${before}))::text, true)`
}

/**
 * Makes the server give up on this transaction too: after half of the client's deadline if it waits for a
 * lock, and after two deadlines if the client is gone. Neither limit can end a commit.
 *
 * Parameters: $1 the deadline in ms. Reads no table. Locks: none.
 */
export function serverLimitsStatement(timeoutMs: number): Statement {
  return {
    text: `select ${lockLimitSql('$1::float8 / 2')},
  set_config('idle_in_transaction_session_timeout', ceil(least($1::float8 * 2, 2147483647))::text, true)`,
    values: [timeoutMs],
  }
}

/**
 * An expression for how long the oldest commit in this database has waited for a synchronous standby, in ms, or null. A role sees
 * that only for its own sessions, unless it has `pg_read_all_stats`.
 */
export const standbyWaitSql = `(select floor(extract(epoch from clock_timestamp() - min(query_start)) * 1000) from pg_stat_get_activity(null)
    where wait_event = 'SyncRep' and datid = (select oid from pg_database where datname = current_database()))`

/** Reads `standbyWaitSql` on the primary. No parameters. Reads the sessions of the server. Locks: none. */
export function standbyWaitStatement(): Statement {
  return { text: `select ${standbyWaitSql}, ${onPrimarySql}`, values: [] }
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
