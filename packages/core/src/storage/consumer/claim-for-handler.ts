import type { OutboxEvent } from '../../contract/event.ts'
import type { Statement } from '../../contract/sql-client.ts'
import { type Names, statementName } from '../names.ts'
import { publishedSql } from '../relay/settle.ts'

/**
 * Marks an event as published in the transaction of its handler, so that the mark commits with the effect.
 *
 * Parameters: $1 id, $2 event id, $3 attempts and $4 requeues as the relay read them, $5 the timeout in ms. Index: primary
 * key. Locks: the row, unless another session has locked it. The answer has no row if the event is locked or has changed.
 *
 * - It does not wait for a lock: a frozen replica may hold it, and the wait would take the place of another key's handler.
 * - The timeouts make the server end the transaction of a process that hangs or is frozen. They end with the transaction, so
 *   they work through a pooler.
 * - No partial index can serve this form of the status condition, as in `acknowledge`.
 */
export function claimStatement(names: Names, timeoutMs: number): (event: OutboxEvent) => Statement {
  const text = `${publishedSql(names, 'kept')}
where e.id = (select id from ${names.table('events')} where id = $1::bigint for update skip locked)
  and e.status in ('pending', '') and (e.event_id = $2::uuid) is true and greatest(e.attempts, 0) = $3::int and e.requeues = $4::int
returning set_config('idle_in_transaction_session_timeout', $5::text, true), set_config('statement_timeout', $5::text, true), pg_backend_pid()`
  const directName = statementName('claim', text)
  const timeout = String(Math.ceil(timeoutMs))
  return ({ id, eventId, attempt, requeues }) => ({
    directName,
    text,
    values: [id, eventId, attempt - 1, requeues, timeout],
  })
}

/** Succeeds as long as the session and its transaction are usable. */
export const probeStatement: Statement = { text: 'select 1', values: [] }

/** Ends the session in which it runs, also through a pooler. The server rolls its transaction back. */
export const endSessionStatement: Statement = { text: 'select pg_terminate_backend(pg_backend_pid())', values: [] }
