import type { Statement } from '../../../contract/sql-client.ts'
import { type Names, quoteBody } from '../../../postgres/schema/names.ts'
import { markRepeatSql, repeatSetting } from '../../../postgres/schema/repeats.sql.ts'

export const beforeTriedReset: Statement = { text: 'savepoint inorder_reset', values: [] }
export const undoTriedReset: Statement = { text: 'rollback to savepoint inorder_reset', values: [] }

const countsSql = 'jsonb_build_array(n_tup_del, n_tup_ins + n_tup_upd)'

/** Reads the changes that this session has counted so far. From now on, a policy that would hide rows makes the reset fail instead. */
export const beforeResetStatement: Statement = {
  text: `select coalesce(jsonb_object_agg(relid, ${countsSql}), '{}'), set_config('row_security', 'off', true), ${markRepeatSql}
from pg_stat_xact_user_tables where ${countsSql} <> '[0, 0]'`,
  values: [],
}

/** Inside a block, the user's text may have several statements, and can neither commit nor roll back. */
export const resetStatement = (reset: string): Statement => ({
  text: `do ${quoteBody(`begin execute ${quoteBody(reset)}; set constraints all immediate; end`)}`,
  values: [],
})

/** A table that the reset has locked for writing, together with its partitions. */
export interface ReachedTable {
  readonly table: string
  /** The names by which the reset can mean it. */
  readonly names: readonly string[]
  readonly isTruncated: boolean
  readonly hasLostRows: boolean
  readonly hasNewValues: boolean
  /** One of its triggers that can enqueue an event, and does not read the setting of a repeat. */
  readonly trigger: string | null
}

/**
 * Lists those tables. Parameters: $1 the schema of the inbox, $2 the answer of `beforeResetStatement`. Reads `pg_locks` and the catalog.
 *
 * `enqueuing` has the functions that insert into an outbox without reading the setting, and the functions that name those. The function
 * `enqueue` of a migrated outbox reads the setting. An inbox, which has the table `purged_topics`, does not count as an outbox.
 */
export function reachedTablesStatement({ schema }: Names, before: string): Statement {
  const hasRisen = (count: number): string =>
    `bool_or(${countsSql} -> ${String(count)} > coalesce($2::text::jsonb -> c.oid::text -> ${String(count)}, '0'))`
  const text = `with recursive unaware as (select oid, proname, lower(prosrc) body from pg_proc where oid >= 16384 and strpos(prosrc, '${repeatSetting}') = 0),
enqueuing as (select oid, proname from unaware, regexp_matches(body, 'insert\\s+into\\s+"?([^\\s"]+)"?\\."?events\\M', 'g') found
  where found[1] in (select lower(nspname) from pg_namespace n join pg_class on relnamespace = n.oid
    where relname in ('group_topics', 'purged_topics') group by nspname having bool_and(relname = 'group_topics'))
  union select u.oid, u.proname from unaware u join enqueuing e on strpos(u.body, lower(e.proname)) > 0)
select to_jsonb(reached) from (
  select coalesce(pg_partition_root(c.oid), (select min(inhparent) from pg_inherits where inhrelid = c.oid), c.oid)::regclass::text "table",
    array_agg(distinct c.relname) "names", bool_or(mode = 'AccessExclusiveLock') "isTruncated",
    ${hasRisen(0)} or not current_setting('track_counts')::boolean "hasLostRows", ${hasRisen(1)} "hasNewValues",
    min((select min(tgname::text) from pg_trigger t where tgrelid = c.oid and tgenabled in ('O', 'A') and tgfoid in (select oid from enqueuing)
      and strpos(pg_get_triggerdef(t.oid), '${repeatSetting}') = 0)) "trigger"
  from pg_locks l join pg_class c on c.oid = l.relation left join pg_stat_xact_user_tables s on s.relid = c.oid
  where l.pid = pg_backend_pid() and mode in ('RowExclusiveLock', 'AccessExclusiveLock') and relkind in ('r', 'p', 'f') and relpersistence <> 't'
    and c.oid >= 16384 and c.relnamespace <> (select oid from pg_namespace where nspname = $1::text) group by 1 order by 1) reached`
  return { text, values: [schema, before] }
}

/** Answers whether this role sees all rows of the table $1, and whether the table has any pages. Both are null if it does not exist. */
export function tableStatement(table: string): Statement {
  const text = `select has_table_privilege(t, 'select') and not row_security_active(t), pg_relation_size(t) > 0 from to_regclass($1::text) t`
  return { text, values: [table] }
}

/** The server has quoted the name. */
export const hasRowsStatement = (table: string): Statement => ({ text: `select exists (table ${table})`, values: [] })
