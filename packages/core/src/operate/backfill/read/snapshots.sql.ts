import type { Statement } from '../../../contract/sql-client.ts'
import type { Names } from '../../../postgres/schema/names.ts'

/** Answers whether the server is a standby. From now on, a policy that would hide rows makes a query fail instead. */
export const readAllStatement: Statement = {
  text: "select pg_is_in_recovery(), set_config('row_security', 'off', true), set_config('cursor_tuple_fraction', '1', true)",
  values: [],
}

/** One snapshot can serve thousands of tenants, so it gives up the locks of each after reading. The snapshot itself stays. */
export const beforeReadStatement: Statement = { text: 'savepoint inorder_read', values: [] }
export const releaseLocksStatement: Statement = { text: 'rollback to savepoint inorder_read', values: [] }

/**
 * Names a relation that this transaction has read, and that its snapshot does not cover, with its kind: a materialized view, a foreign
 * table, or a table whose file is newer. After a rewrite or a truncate, PostgreSQL shows such a table as empty. Reads `pg_locks`.
 */
export const uncoveredStatement: Statement = {
  text: `select l.relation::regclass::text, c.relkind::text from pg_locks l left join pg_class c on c.oid = l.relation
where l.pid = pg_backend_pid() and l.relation >= 16384 and (c.relkind in ('m', 'f') or pg_relation_filenode(l.relation) <> coalesce(c.relfilenode, 0))
order by c.relkind desc nulls last limit 1`,
  values: [],
}

/**
 * Lists the transactions that may be writing events, each with its process id. A writer has this lock from before it gets a row id
 * until after its commit. Parameters: $1 the table. Reads `pg_locks`.
 */
export function writersStatement(names: Names): Statement {
  const text = `select virtualtransaction, pid from pg_locks where relation = $1::text::regclass and mode = 'RowExclusiveLock' and granted
  and database = (select oid from pg_database where datname = current_database())`
  return { text, values: [names.table('events')] }
}

/** The row ids whose transactions a snapshot has seen, and a time after the creation of all their events. */
export interface Cut {
  /** The text of an `int8multirange`. Each scheduled event can add a range, and a list of those would need ten times the memory. */
  readonly ids: string
  readonly at: string
}

/**
 * Reads the cut of this snapshot. A scheduled event is left out, because it has yet to happen.
 *
 * Parameters: $1 the topic, $2 an id up to which all writers had ended before the snapshot. Indexes: primary key and `waiting`.
 */
export function cutStatement(names: Names, topic: string, settledId: string): Statement {
  const ids = (where: string): string =>
    `(select coalesce(range_agg(int8range(id, id, '[]')), '{}') from ${names.table('events')} where ${where})`
  const text = `select jsonb_build_object('at', clock_timestamp(), 'ids', int8multirange(int8range(0, $2::bigint, '[]')) + ${ids('id > $2::bigint')}
  - ${ids("available_at is not null and status = 'scheduled' and topic = $1::text")})`
  return { text, values: [topic, settledId] }
}
