import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../names.ts'

/** A lock on a whole table of the outbox, for which writers or relays wait. */
export interface TableLock {
  readonly table: string
  readonly mode: string
  /** The process that holds it or waits for it. Null for a prepared transaction. */
  readonly pid: number | null
  /** A lock that is not granted yet counts, because later statements queue behind it. */
  readonly granted: boolean
}

/** Finds one such lock. Parameters: $1 the schema. Reads `pg_locks` and the catalog. Locks: none. */
export function tableLockStatement({ schema }: Names): Statement {
  return {
    text: `select jsonb_build_object('table', nspname || '.' || relname, 'mode', l.mode, 'pid', l.pid, 'granted', l.granted) from pg_locks l
join pg_class c on c.oid = l.relation join pg_namespace n on n.oid = c.relnamespace
where l.locktype = 'relation' and l.database = (select oid from pg_database where datname = current_database()) and nspname = $1
  and relname in ('events', 'failures', 'group_topics', 'holds', 'relays', 'settings', 'slots')
  and l.mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock') order by l.granted desc, relname limit 1`,
    values: [schema],
  }
}
