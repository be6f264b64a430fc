import { OutboxError } from '../../contract/errors.ts'
import { cursorsOf, type Watched } from './handle.ts'
import { checkWhilePending } from '../../kit/waits.ts'

/** The transaction keeps its locks and its connection for this long, so the limit is short. */
const longestPauseMs = 3000
const checkEveryMs = 250

/**
 * Waits for a statement after the function of its transaction has ended, and rejects if a forgotten cursor blocks the statement.
 * PostgreSQL has no timeout for that. A cursor that the application is still reading gets all the time that it needs.
 */
export function unlessCursorBlocks<T>(watched: Watched | undefined, statement: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    statement.then(resolve, reject)
    onceBlocked(watched, statement, () => {
      const message = `The transaction was rolled back, because its function left a cursor or stream open, and nothing used it for ${String(longestPauseMs)} ms. Read each cursor or stream to its end, or close it, before the function returns.`
      reject(new OutboxError('NOT_IN_TRANSACTION', message))
    })
  })
}

/**
 * Warns if a cursor blocks an enqueue while the function of its transaction is still running. The enqueue is not rejected, because
 * its statement is already queued, and would still run if the application caught the error and closed the cursor.
 */
export function warnIfCursorBlocks(
  watched: Watched | undefined,
  enqueue: Promise<unknown>,
  warn: (text: string) => void,
): void {
  if (watched === undefined) return
  onceBlocked(watched, enqueue, () =>
    warn(
      `An enqueue has waited ${String(longestPauseMs)} ms behind an open cursor or stream of its transaction, and cannot continue until that is closed. Read the cursor to its end, or close it, before you await enqueue.`,
    ),
  )
}

/** Every enqueue in `outbox.transaction` comes here, so the watch costs only one timer and one promise. */
function onceBlocked(watched: Watched | undefined, statement: Promise<unknown>, report: () => void): void {
  if (watched?.hasDeadline) return
  let last = ''
  let pausedMs = 0
  checkWhilePending(statement, checkEveryMs, () => {
    const position = cursorsOf(watched)
      .flatMap((cursor) => cursor.position() ?? [])
      .join()
    pausedMs = position !== '' && position === last ? pausedMs + checkEveryMs : 0
    last = position
    if (pausedMs < longestPauseMs) return true
    report()
    return false
  })
}
