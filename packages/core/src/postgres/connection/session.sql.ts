import type { Row, Statement } from '../../contract/sql-client.ts'
import { longestTimerMs } from '../../kit/waits.ts'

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
 * Parameters: $1 limit in ms, $2 the client's deadline for an answer in ms. Reads no table. Locks: none.
 */
export function statementTimeoutStatement(statementTimeoutMs: number, timeoutMs: number): Statement {
  return {
    text: `select set_config('statement_timeout', $1, true), set_config('jit', 'off', true), ${idleLimitSql('$2')}`,
    values: [String(Math.ceil(statementTimeoutMs)), idleLimitMs(timeoutMs)],
  }
}

/**
 * A condition that is always true. Once it is evaluated, the commit of its transaction waits for neither the disk nor a standby. The
 * setting ends with the transaction, so it reaches no other statement, also behind a pooler.
 *
 * A crash or a failover can lose such a commit. Use it only for what a running relay stores again by itself, such as its lease.
 */
export const withoutFlushSql = `(select set_config('synchronous_commit', 'off', true) is not null)`

/** An expression that lets the commit of its transaction wait for the disk and the standby, also if the role's default is not to wait. */
export const withFlushSql = `case when current_setting('synchronous_commit') = 'off' then set_config('synchronous_commit', 'on', true) end`

/** An expression that sets a timeout of the server until its transaction ends. A lower limit of the role or the session stays. */
function limitSql(setting: string, ms: string): string {
  const before = `nullif(extract(epoch from current_setting('${setting}')::interval) * 1000, 0)`
  return `set_config('${setting}', ceil(least(${ms}::float8, ${before}))::text, true)`
}

/** An expression that limits each wait for a lock until its transaction ends. */
export const lockLimitSql = (ms: string): string => limitSql('lock_timeout', ms)

/**
 * An expression that makes the server end this transaction if its client stays silent for this long. The server gets no notice when a host
 * vanishes or a process freezes, and would keep the transaction's locks for hours. The limit cannot end a commit that waits.
 */
export const idleLimitSql = (ms: string): string => limitSql('idle_in_transaction_session_timeout', ms)

/** A client that is only slow sends its next statement within its own deadline for an answer. So the server gives it two deadlines. */
export const idleLimitMs = (timeoutMs: number): number => Math.min(Math.ceil(2 * timeoutMs), longestTimerMs)

/**
 * Makes the server give up on this transaction too, if it waits too long for a lock or if its client is gone. Neither limit can end a commit.
 *
 * Parameters: $1 the longest wait for a lock in ms, or null for no new limit, $2 the longest silence in ms. Reads no table. Locks: none.
 */
export function serverLimitsStatement(timeoutMs: number, lockWaitMs?: number): Statement {
  return {
    text: `select ${idleLimitSql('$2')}, case when $1::float8 is not null then ${lockLimitSql('$1')} end`,
    values: [lockWaitMs ?? null, idleLimitMs(timeoutMs)],
  }
}

/**
 * An expression for how long the oldest commit in this database has waited for a synchronous standby, in ms, or null. A role sees
 * that only for its own sessions, unless it has `pg_read_all_stats`.
 *
 * The server does not say when a commit began. It began after its statement, and after its transaction, which is the later time if a
 * procedure commits in batches. So the result can still include the work of one statement or one batch.
 */
export const standbyWaitSql = `(select floor(extract(epoch from clock_timestamp() - min(greatest(query_start, xact_start))) * 1000)
    from pg_stat_get_activity(null) where wait_event = 'SyncRep' and datid = (select oid from pg_database where datname = current_database()))`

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

/** Answers whether a new transaction of this session may write. Run it outside a transaction. No parameters. Reads no table. Locks: none. */
export const isWritableStatement: Statement = {
  text: `select current_setting('transaction_read_only') = 'off'`,
  values: [],
}
