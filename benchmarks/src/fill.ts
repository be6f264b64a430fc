import type pg from 'pg'

type Sql = Pick<pg.Client, 'query'> | Pick<pg.Pool, 'query'>

export interface FillOptions {
  /** Default: `outbox.events`. */
  readonly table?: string
  readonly rows: number
  /** SQL for the key of row `n`, counted from 1. */
  readonly key: string
  /** SQL for other columns, such as status and attempts, or for another topic or payload. */
  readonly columns?: Readonly<Record<string, string>>
  readonly payloadBytes?: number
  /** SQL for the payload as text. Replaces `payloadBytes`. */
  readonly payload?: string
}

/** Rows per statement. Limits the server's memory and the length of a transaction. */
const chunk = 100_000

/**
 * Inserts events with plain SQL, each chunk in its own transaction unless the caller opened one. The event ids are
 * time-ordered, like those of `enqueue`.
 */
export async function fill(
  sql: Sql,
  { table = 'outbox.events', rows, key, columns = {}, payloadBytes = 200, payload }: FillOptions,
): Promise<void> {
  const bytes =
    payload === undefined ? `decode(repeat('7b', ${payloadBytes}), 'hex')` : `convert_to(${payload}, 'UTF8')`
  const all = { event_id: 'uuidv7()', topic: "'orders'", key, payload: bytes, ...columns }
  for (let from = 1; from <= rows; from += chunk) {
    await (sql as pg.Client).query(
      `insert into ${table} (${Object.keys(all).join(', ')})
       select ${Object.values(all).join(', ')}
       from generate_series(${from}::int, ${Math.min(rows, from + chunk - 1)}::int) n order by n`,
    )
  }
}

/** Inserts `keys` blocked keys, numbered from `from`. The first event of each waits for a retry. */
export async function fillBlocked(sql: Sql, from: number, keys: number, rowsOfAKey: number): Promise<void> {
  const first = `n % ${rowsOfAKey} = 1`
  await fill(sql, {
    rows: keys * rowsOfAKey,
    key: `'blocked-' || (${from} + (n - 1) / ${rowsOfAKey})`,
    columns: {
      attempts: `(${first})::int`,
      available_at: `case when ${first} then now() + interval '1 day' end`,
    },
  })
}
