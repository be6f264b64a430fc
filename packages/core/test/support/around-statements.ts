import type { RowSet, SqlConnection, SqlConnector, Statement } from '../../src/index.ts'

/** Runs a statement of the library, or does something else in its place. */
export type Around = (
  statement: Statement,
  run: () => Promise<RowSet>,
  connection: SqlConnection,
) => Promise<RowSet> | RowSet

/**
 * A client whose statements to a real server can be delayed, answered late or lost, one at a time. A proxy could not
 * distinguish one statement from another.
 */
export function aroundStatements<C extends SqlConnector>(client: C, around: Around): C {
  return {
    ...client,
    async connect() {
      const connection = await client.connect()
      return {
        ...connection,
        run: async (statement: Statement) => around(statement, () => connection.run(statement), connection),
      }
    },
  }
}

/** The purpose of a statement, from its name; its first word without one. */
export function purposeOf({ name, text }: Statement): string {
  return name?.split('_')[1] ?? text.split(/\s/, 1)[0] ?? ''
}

/** Whether an answer brings an event with this payload. */
export function brings({ rows }: RowSet, payload: string): boolean {
  return rows.some((row) =>
    row.some((value) => value instanceof Uint8Array && Buffer.from(value).toString() === payload),
  )
}

/** Has the first find after an outcome was stored wait for `stop` before it reaches the server. */
export function stopAfterSave(stop: () => Promise<void>): Around {
  let state: 'before' | 'saved' | 'stopped' = 'before'
  return async (statement, run) => {
    if (state === 'saved' && purposeOf(statement) === 'find') {
      state = 'stopped'
      await stop()
    }
    const answer = await run()
    if (state === 'before' && purposeOf(statement) === 'acknowledge') state = 'saved'
    return answer
  }
}
