import type { Statement } from '../../contract/sql-client.ts'

/** A role or a statement of the consumer may allow only a short silence, but each of the two databases waits for the other. */
export function allowSilenceStatement(ms: number): Statement {
  return {
    text: "select set_config('idle_in_transaction_session_timeout', $1::text, true)",
    values: [String(Math.ceil(ms) + 1000)],
  }
}

/** Answers with what `cancelStatement` needs to find this transaction. */
export const ownTransactionStatement: Statement = {
  text: 'select pg_backend_pid(), extract(epoch from now())',
  values: [],
}

/** Cancels the running statement of that transaction, and never a statement of the next client of a pooler. */
export function cancelStatement(transaction: readonly unknown[]): Statement {
  const text =
    'select pg_cancel_backend(pid) from pg_stat_activity where pid = $1::int and extract(epoch from xact_start) = $2::numeric'
  return { text, values: transaction }
}
