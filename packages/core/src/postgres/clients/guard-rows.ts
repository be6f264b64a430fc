import { setMaxListeners } from 'node:events'
import { addCursor } from '../connection/handle.ts'
import { noop } from '../../kit/waits.ts'
import { notInTransaction } from './refusals.ts'
import type { Scope } from './scope.ts'

/**
 * Passes on the rows of a cursor, and tells the transaction when the cursor waits for its reader. If the transaction fails, the
 * cursor is closed so that the ROLLBACK can reach the server. The reader then gets an error instead of an early end.
 *
 * @param isLast recognises the last rows, for a library that lets other statements pass an open cursor
 */
export async function* guardRows<Row>(
  source: AsyncIterable<Row>,
  { watched, calls, failed }: Scope,
  isLast?: (row: Row) => boolean,
): AsyncGenerator<Row> {
  const rows = source[Symbol.asyncIterator]()
  const signal = failed?.()
  let count = 0
  let pausedAt: number | undefined
  let end: () => void = noop
  const cursor = { position: () => pausedAt, ended: isLast && new Promise<void>((resolve) => (end = resolve)) }

  function forget(): void {
    signal?.removeEventListener('abort', close)
    watched.cursors?.delete(cursor)
    end()
  }

  function close(): void {
    forget()
    Promise.resolve(rows.return?.()).catch(noop)
  }

  function refuseIfFailed(): void {
    if (signal?.aborted === true) throw notInTransaction(calls)
  }

  addCursor(watched, cursor)
  // A transaction may start any number of queries at the same time.
  if (signal !== undefined) setMaxListeners(0, signal)
  signal?.addEventListener('abort', close)
  try {
    for await (const row of { [Symbol.asyncIterator]: () => rows }) {
      refuseIfFailed()
      if (isLast?.(row) === true) forget()
      pausedAt = ++count
      yield row
      pausedAt = undefined
      refuseIfFailed()
    }
  } finally {
    forget()
  }
}
