import { OutboxError } from '../../contract/errors.ts'
import { errorText } from '../../kit/error-text.ts'
import { reasonOf } from '../../kit/reason-of.ts'
import { sqlFault, sqlState } from './sql-state.ts'
import { addressRules } from '../../kit/url-problem.ts'

/**
 * Faults that waiting cannot fix, and what to change. A pattern reads "code syscall: message", and the first match
 * wins. Some must read the message: pg gives its own errors no code, and PgBouncer gives 08P01 to all of its errors.
 */
const remedies: readonly (readonly [RegExp, string])[] = [
  [
    /server does not support SSL/,
    'Turn on TLS in the server, or set sslmode=disable in the address. pg requires TLS also with sslmode=prefer or allow',
  ],
  [
    /^E[A-Z]+ open: .*'system'$/,
    'pg reads sslrootcert=system as the name of a file. Remove sslrootcert: sslmode=verify-full then uses the authorities that Node trusts',
  ],
  [/^(E[A-Z]+ open|EISDIR read):/, 'Correct the file in sslrootcert, sslcert or sslkey of the address'],
  [
    /^(CERT_HAS_EXPIRED|CERT_NOT_YET_VALID|ERR_TLS_CERT_ALTNAME_INVALID) /,
    "Check the dates and the host names in the database's certificate, and the host of the address",
  ],
  [
    /^(\w*SELF_SIGNED_CERT\w*|UNABLE_TO_\w+|CERT_\w+|INVALID_(CA|PURPOSE)|ERR_TLS_CERT_\w+) /,
    "The database's certificate is not trusted. Add sslrootcert=FILE to the address, or sslmode=no-verify to encrypt without checking it",
  ],
  [
    /^(ERR_(OSSL|SSL)_\w+|EPROTO) |error establishing an SSL|(SSL|TLS) (connection is )?required|sslmode=|sslnegotiation|client certificate/,
    'Correct the port, sslmode, sslcert or sslkey of the address',
  ],
  [/^(ENOTFOUND|EAI_\w+|EINVAL) getaddrinfo: .*,/, addressRules.oneHost],
  [/^ERR_INVALID_URL /, `Correct the address. ${addressRules.oneHost}. ${addressRules.password}`],
  [/URI malformed/, addressRules.password],
  [/^ERR_SOCKET_BAD_PORT /, 'Correct the port of the address'],
  [/^EACCES connect:/, 'Give this user access to the host or socket of the address'],
  [/pg_hba\.conf/, "Allow this host, user and database in the server's pg_hba.conf, or correct sslmode in the address"],
  [
    /^28P01 |^ : SASL|^08P01 .*(authentication failed|password)|^XX000 .*password authentication failed/,
    'Correct the user or the password of the address',
  ],
  [
    /^XX000 .*(tenant\/user .* not found|no tenant identifier)/,
    'Correct the host and the user of the address. At Supabase the user ends with the project, as in postgres.abc',
  ],
  [/^XX000 .*address not in tenant allow_list/, 'Allow this host in the network restrictions of the project'],
  [/^XX000 .*not allowed on this node/, 'This server is a worker of Citus. Give the address of the coordinator'],
  [/^58000 .*No pool configured/, 'Correct the database or the user of the address, or add their pool to the pooler'],
  [
    /^28000 |^(08P01|XX000) .*(no such user|user not found|role .* (does not exist|is not permitted))/,
    'Correct the user of the address, or create a role with that name that may log in',
  ],
  [
    /^3D000 |^08P01 .*(no such database|database .* does not exist)/,
    'Correct the name of the database in the address, or create the database',
  ],
  [
    /^08P01 .*unsupported startup parameter/,
    "Remove that parameter from the address and the pool, and set it for the role, as in: alter role NAME set statement_timeout = '30s'",
  ],
  [
    /pool after calling end|Unable to acquire a connection/,
    'The pool has ended. Use an open pool, and end it only after outbox.close()',
  ],
]

/** Faults of a login that have no row above. */
function loginRemedy(error: unknown): string | undefined {
  const state = sqlState(error)
  if (state === '42501')
    return 'Correct the user or the options of the address, or grant the role CONNECT on the database'
  // Classes 55 and 57: the database accepts no connections at the moment, or the login was canceled.
  if (state !== undefined && sqlFault(error) !== 'connection' && !/^5[57]/.test(state))
    return 'Correct the parameters of the address, or the settings of its role'
  // A failed `fetch` of a password is a TypeError too, but has a cause.
  if (error instanceof TypeError && error.cause === undefined) return 'Correct the client and the options of its pool'
  return undefined
}

/** A damaged table or index, a missing file of the server, a limit in its settings: a new connection meets them again. */
const lasting = /^(XX00[12]|58P0|53400)/

export interface ErrorContext {
  readonly during: 'login' | 'statement'
  /** What the caller should do after an outage. */
  readonly afterOutage?: string | undefined
}

/**
 * Decides what an error of a connection means: DATABASE_UNREACHABLE if waiting can help, OPTIONS_INVALID if the user
 * must change something. The error of a statement itself is returned as it is.
 *
 * Programs match the SQLSTATE in the `code` of a server's error. So that error stays, and gets the advice in its message
 * and the OutboxError as its cause. Only an outage with `afterOutage` is always an OutboxError.
 */
export function explainConnection(error: unknown, { during, afterOutage }: ErrorContext): unknown {
  if (error instanceof OutboxError || (during === 'statement' && sqlFault(error) !== 'connection')) return error
  const state = sqlState(error)
  // A client may reject several statements with one error.
  if (state !== undefined && (error as Error).cause instanceof OutboxError) return error
  const { code = '', syscall = '' } = Object(error) as { code?: string; syscall?: string }
  const reason = reasonOf(error).replace(/\.$/, '')
  const facts = `${state ?? code} ${syscall}: ${reason}`
  const remedy =
    remedies.find(([pattern]) => pattern.test(facts))?.[1] ?? (during === 'login' ? loginRemedy(error) : undefined)
  if (remedy !== undefined) {
    if (state !== undefined) return advised(error, new OutboxError('OPTIONS_INVALID', `${remedy}.`))
    // The error of a malformed address holds that address, with its password.
    const cause = code === 'ERR_INVALID_URL' ? new TypeError(reason) : error
    return new OutboxError('OPTIONS_INVALID', `Cannot connect to the database: ${reason}. ${remedy}.`, { cause })
  }
  if (lasting.test(state ?? '')) return error
  const hint = hints[state ?? code] ?? ''
  const advice = `${hint}${afterOutage ?? tryAgain}`
  const explained =
    state !== undefined && afterOutage === undefined
      ? advised(error, new OutboxError('DATABASE_UNREACHABLE', advice))
      : new OutboxError('DATABASE_UNREACHABLE', `Cannot reach the database: ${reason}. ${advice}`, { cause: error })
  const outage = errorText(`${reason}. ${hint}`.replace(/\. $/, ''))
  Reflect.defineProperty(explained as object, 'outage', { value: outage, configurable: true })
  return explained
}

const tryAgain = 'Try again when it is back.'
/** Advice after an outage, for a call that only reads. */
export const lookAgain: string = `Nothing was changed. ${tryAgain}`

/**
 * Words an outage for the log of a relay or a consumer. They retry by themselves, so the reader must not be told to try again.
 * It reads the field `outage`, in which `explainConnection` has put the reason without that advice, and returns undefined for other errors.
 */
export function outageText(error: unknown): string | undefined {
  const { outage } = Object(error) as { outage?: string }
  return outage === undefined ? undefined : `the database is unavailable (${outage})`
}

/** These faults can end by themselves, but a wrong address or too many replicas cause them too. */
const hints: Readonly<Record<string, string>> = {
  ENOTFOUND: 'Check the host of the address. ',
  '25006': 'Check that the address names the primary. ',
  '53300': 'If that lasts, stop some replicas, or run the doctor as a superuser to see which limit you need. ',
}

/** The error of the server with the advice in its message and as its cause. It keeps its type and its SQLSTATE. */
export function advised(error: unknown, advice: OutboxError): unknown {
  const original = error as Error
  Reflect.set(original, 'message', `${original.message.replace(/\.$/, '')}. ${advice.message}`)
  Reflect.set(original, 'cause', original.cause ?? advice)
  return original
}
