import type { Row, Statement } from '../../contract/sql-client.ts'
import { type Names, quoteBody, quoteIdentifier, quoteLiteral, type TableName } from '../../postgres/schema/names.ts'

/** The sequence that gives events their ids. */
export interface IdSequence {
  readonly name: string
  /** Ids that a session reserves at a time. With more than one, ids of two sessions do not show which was first. */
  readonly cache: number
  readonly increment: number
  readonly cycles: boolean
}

/** Reads the settings of the sequence. Parameters: $1 table. Reads the catalog, which every role may. Locks: none. */
export function idSequenceStatement(names: Names): Statement {
  return {
    text: `select seqrelid::regclass::text, seqcache, seqincrement, seqcycle from pg_sequence where seqrelid = pg_get_serial_sequence($1, 'id')::regclass`,
    values: [names.table('events')],
  }
}

export function readIdSequence(rows: readonly Row[]): IdSequence | undefined {
  const [row] = rows
  if (row === undefined) return undefined
  const [name, cache, increment, cycles] = row
  return { name: name as string, cache: Number(cache), increment: Number(increment), cycles: cycles === 't' }
}

/** A table that numbers its rows, and whether its sequence has kept up. */
export interface SequencePlace {
  readonly sequence: string
  /** Whether existing rows have the next numbers. Null when this role may not read the sequence. */
  readonly behind: boolean | null
  readonly largestId: string
  readonly role: string
}

/**
 * Compares a sequence with the largest id of its table.
 *
 * Parameters: $1 table. Index: primary key, its last entry. Locks: none.
 *
 * A writer takes a number before it inserts the row, and this statement reads the sequence after its snapshot. So a
 * concurrent writer never makes a sequence look behind.
 */
export function sequencePlaceStatement(names: Names, table: TableName): Statement {
  return {
    text: `select id_sequence, case when has_sequence_privilege(id_sequence, 'SELECT, USAGE') then largest_id > coalesce(pg_sequence_last_value(id_sequence), 0) end,
  largest_id, current_user
from (select pg_get_serial_sequence($1, 'id')::regclass, coalesce((select max(id) from ${names.table(table)}), 0)) ids(id_sequence, largest_id)`,
    values: [names.table(table)],
  }
}

export function readSequencePlace(rows: readonly Row[]): SequencePlace {
  const [sequence, , largestId, role] = rows[0] ?? []
  return {
    sequence: sequence as string,
    behind: isBehind(rows),
    largestId: largestId as string,
    role: role as string,
  }
}

/** Null when this role may not read the sequence. */
export function isBehind([row]: readonly Row[]): boolean | null {
  return typeof row?.[1] === 'string' ? row[1] === 't' : null
}

/** Gives the next row the number after the last row. */
export function advanceSequenceSql(names: Names, table: TableName): string {
  const name = names.table(table)
  return `select setval(pg_get_serial_sequence(${quoteLiteral(name)}, 'id'), (select max(id) from ${name}))`
}

/**
 * Advances the sequence of the events, and moves the events that it has numbered too low behind all others. Does nothing if
 * the sequence is not behind. Index: primary key. Locks: the table, against writes.
 *
 * - A low id alone does not show that an event is new: a writer that fails with a duplicate key also uses up a number. So
 *   the event must also be younger than all events above the sequence.
 * - RESTART makes the change of the sequence part of the transaction. `setval` alone would survive a failure, and silence
 *   the check.
 * - With the new `xid` and `holds_version`, running relays read the moved events again.
 */
export function renumberEventsSql(names: Names, { sequence }: SequencePlace): string {
  const events = names.table('events')
  return `do ${quoteBody(`declare last_given bigint; largest bigint; old_id bigint; new_id bigint;
begin
  lock table ${events} in exclusive mode;
  last_given := coalesce(pg_sequence_last_value(${quoteLiteral(sequence)}), 0);
  largest := coalesce((select max(id) from ${events}), 0);
  if largest <= last_given then return; end if;
  alter sequence ${sequence} restart;
  perform setval(${quoteLiteral(sequence)}, largest);
  for old_id in select id from ${events} where id <= last_given
    and created_at > (select max(created_at) from ${events} where id > last_given) order by id
  loop
    update ${events} set id = default, xid = case status when 'pending' then pg_current_xact_id() else xid end
    where id = old_id returning id into new_id;
    update ${names.table('failures')} set event = new_id where event = old_id;
  end loop;
  update ${names.table('settings')} set holds_version = holds_version + 1;
end`)}`
}

export function grantSequenceSql({ sequence, role }: SequencePlace): string {
  return `grant select on sequence ${sequence} to ${quoteIdentifier(role)}`
}

/** Restores the settings that the migration gave the sequence. */
export function restoreSequenceSql(names: Names): string {
  return `alter table ${names.table('events')} alter column id set cache 1 set increment by 1 set no cycle`
}
