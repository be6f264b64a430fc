import type { RowSet, Statement } from '../../contract/sql-client.ts'
import { asParameter } from './array-literal.ts'
import { mayPrepare, noteServerProcess } from './pg-prepared.ts'

/** The part of a `pg` client that runs statements; a `Client` and a `PoolClient` both have it. */
export interface PgClient {
  query(config: PgQuery): Promise<PgResult>
  getTransactionStatus?(): string | null
}

export interface PgQuery {
  readonly name?: string
  readonly text: string
  readonly values: unknown[]
  readonly rowMode: 'array'
  readonly types: { getTypeParser(type: number): (text: string) => unknown }
}

export interface PgResult {
  readonly command: string
  readonly rows: unknown[][]
  readonly rowCount: number | null
}

/** Asks for text also on a client with `binary: true`. A query cannot turn that off, but pg reads it only during this call. */
function queryText(client: PgClient & { binary?: unknown }, query: PgQuery): Promise<PgResult> {
  const { binary } = client
  if (!binary) return client.query(query)
  client.binary = false
  try {
    return client.query(query)
  } finally {
    client.binary = binary
  }
}

export function queryPg(client: PgClient, statement: Statement): Promise<PgResult> {
  const { text, values, directName } = statement
  const name = directName !== undefined && mayPrepare(client, directName) ? directName : statement.name
  // Without spreads, which are slow.
  const [given, { rowMode, types }] = [values.map(asParameter), asText]
  const query =
    name === undefined ? { text, values: given, rowMode, types } : { name, text, values: given, rowMode, types }
  const answer = queryText(client, query)
  if (directName === undefined || name !== undefined) return answer
  return answer.then((result) => {
    noteServerProcess(client, result.rows[0]?.at(-1))
    return result
  })
}

export async function runPg(client: PgClient, statement: Statement): Promise<RowSet> {
  return rowsOf(await queryPg(client, statement))
}

export function rowsOf({ rows, rowCount }: PgResult): RowSet {
  return { rows: rows as RowSet['rows'], affected: rowCount ?? 0 }
}

const byteaType = 17

/** Returns every value as text from the server, whatever parsers the application has set. */
export const asText: Pick<PgQuery, 'rowMode' | 'types'> = {
  rowMode: 'array',
  types: { getTypeParser: (type) => (type === byteaType ? bytesOf : same) },
}

function same(text: string): string {
  return text
}

/** A role may have `bytea_output = 'escape'`, and no statement relies on a setting of the session. */
export function bytesOf(text: string): Uint8Array {
  if (text.startsWith('\\x')) return Buffer.from(text.slice(2), 'hex')
  const unescaped = text.replace(/\\(\\|[0-7]{3})/g, (_, escape: string) =>
    escape === '\\' ? escape : String.fromCharCode(Number.parseInt(escape, 8)),
  )
  return Buffer.from(unescaped, 'latin1')
}

/**
 * The server sends the status after the answer to each statement, so it is unknown while one is in flight. The error of
 * a statement arrives just before the status that shows its effect on the transaction.
 */
export function knownStatus(client: PgClient & { readonly readyForQuery?: boolean }): string | null | undefined {
  return client.readyForQuery === false ? undefined : client.getTransactionStatus?.()
}
