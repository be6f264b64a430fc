import { type Names, quoteBody, quoteIdentifier, quoteLiteral, type TableName } from '../../postgres/schema/names.ts'

// Statements with which an operator corrects what the doctor found. No code of this library runs them.

export function reindexSql(names: Names, index: string): string {
  return `reindex index concurrently ${names.quotedSchema}.${quoteIdentifier(index)}`
}

/**
 * Replaces an index. Statements use the old one until the new one is complete.
 */
export function replaceIndexSql(names: Names, index: string, createIndex: string): readonly string[] {
  const built = `${index}_rebuilt`
  const qualified = (name: string): string => `${names.quotedSchema}.${quoteIdentifier(name)}`
  return [
    concurrently(createIndex.replace(` index ${index} `, ` index ${quoteIdentifier(built)} `)),
    `drop index concurrently ${qualified(index)}`,
    `alter index ${qualified(built)} rename to ${quoteIdentifier(index)}`,
  ]
}

/** Creates a missing primary key or unique constraint while writers continue. */
export function addKeySql(names: Names, table: TableName, index: string, keys: string): readonly string[] {
  const kind = index.endsWith('_pkey') ? 'primary key' : 'unique'
  const quoted = quoteIdentifier(index)
  return [
    `create unique index concurrently ${quoted} on ${names.table(table)} (${keys})`,
    `alter table ${names.table(table)} add constraint ${quoted} ${kind} using index ${quoted}`,
  ]
}

/** Makes the statement build its index while writers continue. */
export function concurrently(createIndex: string): string {
  return createIndex.replace(/^create (unique )?index /, 'create $1index concurrently ')
}

export function setLoggedSql(names: Names, table: TableName): string {
  return `alter table ${names.table(table)} set logged`
}

export function validateCheckSql(names: Names, table: TableName, check: string): string {
  return `alter table ${names.table(table)} validate constraint ${quoteIdentifier(check)}`
}

export function vacuumSql(names: Names, table: TableName): string {
  return `vacuum (analyze) ${names.table(table)}`
}

/**
 * Gives the table of events its pages again, as the migration did. A restore, TRUNCATE and VACUUM FULL remove them, and
 * ANALYZE adds none. The statement rolls its own work back, because the triggers of an inbox would record its rows. The pages stay.
 */
export function unlessPagesSql(names: Names, prime: readonly string[]): string {
  const work = prime.join('; ')
  const small = `pg_relation_size(${quoteLiteral(names.table('events'))}) < 200 * 8192`
  return `do ${quoteBody(`begin if ${small} then ${work}; raise sqlstate 'UNDO0'; end if; exception when sqlstate 'UNDO0' then null; end`)}`
}

export function resetAutovacuumSql(names: Names, table: TableName): string {
  return `alter table ${names.table(table)} reset (autovacuum_enabled)`
}

export function keepPagesSql(names: Names): string {
  return `alter table ${names.table('events')} set (vacuum_truncate = off)`
}

export const startAutovacuumSql: readonly string[] = [
  'alter system set autovacuum = on',
  'alter system set track_counts = on',
  'select pg_reload_conf()',
]

export function terminateSql(pid: string): string {
  return `select pg_terminate_backend(${pid})`
}

export function rollbackPreparedSql(gid: string): string {
  return `rollback prepared ${quoteLiteral(gid)}`
}

export function dropSlotSql(slot: string): string {
  return `select pg_drop_replication_slot(${quoteLiteral(slot)})`
}

export function grantStatisticsSql(role: string): string {
  return `grant pg_read_all_stats to ${quoteIdentifier(role)}`
}
