import type { Row, RowSet, SqlConnection, Statement } from '../../contract/sql-client.ts'
import { noop } from '../../kit/waits.ts'
import { asParameter } from './array-literal.ts'
import { bytesOf } from './pg-statement.ts'

/** The part of postgres.js that runs statements. */
export interface PostgresJsSession {
  unsafe(text: string, values?: never[], options?: { prepare?: boolean }): { raw(): PromiseLike<unknown> }
  typed(value: string, type: number): unknown
}

/** The function `postgres`. */
export type PostgresJsFactory = (options: never) => PostgresJsSession & {
  end(options?: { timeout?: number }): Promise<void>
}

interface RawResult extends ReadonlyArray<readonly (Buffer | null)[]> {
  readonly columns?: readonly { readonly type: number }[]
  readonly count: number | null
  readonly state?: { readonly pid?: number }
}

const byteaType = 17
/** The type of a quoted literal: the server infers its type, and no serializer of the application changes it. */
const unknownType = 705

export async function runPostgresJs(sql: PostgresJsSession, { name, text, values }: Statement): Promise<RowSet> {
  const parameters = values.map((value) => (value === null ? null : sql.typed(textOf(value), unknownType)))
  const query = sql.unsafe(text, parameters as never[], { prepare: name !== undefined })
  const result = (await query.raw()) as RawResult
  const types = (result.columns ?? []).map(({ type }) => type)
  return { rows: result.map((row) => readRow(row, types)), affected: result.count ?? 0 }
}

function readRow(row: readonly (Buffer | null)[], types: readonly number[]): Row {
  // By the columns and not by the row, which a `transform.row` of the application may have changed.
  return types.map((type, index) => {
    const text = row[index]?.toString() ?? null
    return text !== null && type === byteaType ? bytesOf(text) : text
  })
}

function textOf(value: unknown): string {
  if (value instanceof Uint8Array) return `\\x${Buffer.from(value).toString('hex')}`
  return String(asParameter(value))
}

/**
 * A separate session outside every pool: it reports its end, can be closed immediately, and receives notifications. The
 * options are those that `sql` has resolved. The library creates its own client for `listen` in the same way.
 */
export async function connectPostgresJs(postgres: PostgresJsFactory, options: object): Promise<SqlConnection> {
  let finish: (reason: Error | undefined) => void
  let over = false
  const ended = new Promise<Error | undefined>((resolve) => {
    finish = (reason) => {
      over = true
      resolve(reason)
    }
  })
  const listeners = new Set<(channel: string, payload: string) => void>()
  const sql = postgres({
    ...options,
    max: 1,
    idle_timeout: null,
    max_lifetime: null,
    fetch_types: false,
    transform: { undefined: undefined, column: {}, value: {}, row: {} },
    onnotice: noop,
    onnotify(channel: string, payload: string) {
      for (const listener of listeners) listener(channel, payload)
    },
    onclose() {
      finish(new Error('the connection ended'))
    },
  } as never)

  async function run(statement: Statement): Promise<RowSet> {
    // The library would open another connection automatically, without the caller's session state.
    if (over) throw new Error('the connection ended')
    return runPostgresJs(sql, statement)
  }

  async function close(): Promise<void> {
    finish(undefined)
    await sql.end({ timeout: 0 })
  }

  let processId: number | undefined
  try {
    const first = (await sql.unsafe('select 1').raw()) as RawResult
    processId = first.state?.pid
  } catch (error) {
    await close()
    throw error
  }
  return {
    ...(processId === undefined ? {} : { processId }),
    ended,
    run,
    onNotification(listener) {
      listeners.add(listener)
    },
    close,
  }
}
