import type { TableLock } from '../../inspect/verdict-facts.sql.ts'
import type { Judged } from '../problem.ts'

/** Whether a lock on a table of the outbox could be the cause of a problem. */
export const mayComeFromLock = ({ cause, severity }: Judged): boolean =>
  severity !== 'remark' && (cause === 'no-relay' || cause === 'between-owners' || cause === 'slow')

export function lockPhrases({ table, mode, pid, granted }: TableLock): {
  readonly error: string
  readonly action: string
} {
  const holder = pid === null ? 'A prepared transaction' : `The process ${String(pid)} of the database`
  return {
    error: `${holder} ${granted ? 'holds' : 'waits for'} a lock on the table ${table} (${mode}).`,
    action: `Wait until it ends, or ${pid === null ? 'find it in pg_prepared_xacts' : `end it with select pg_terminate_backend(${String(pid)})`}.`,
  }
}

/** Whether a running backfill or replay could be the cause of a problem in an inbox, because it locks the first events of its keys. */
export const mayComeFromRewrite = ({ cause, severity }: Judged): boolean =>
  severity !== 'remark' && (cause === 'retrying' || cause === 'slow')

export const rewritePhrases = {
  error: 'A backfill or a replay is changing the inbox, and the events of its keys wait meanwhile.',
  action: 'Wait until it ends. The events then continue by themselves.',
} as const
