import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'

/** The dead rows of a table, and whether vacuum removes them. */
export interface VacuumState {
  readonly table: string
  readonly deadRows: number
  /** The estimated number of rows. */
  readonly rows: number
  /** The share of those rows that must be dead before autovacuum starts, from the table's options or else from the server's settings. */
  readonly scaleFactor: number
  /** Age of the last vacuum in ms. Null if there was none since the statistics began. */
  readonly vacuumedMs: number | null
  /** Options of the table, as `name=value`. */
  readonly options: readonly string[]
  /** Whether the server runs autovacuum. */
  readonly autovacuum: boolean
}

/** Lists the tables of the outbox. Parameters: $1 schema. Reads catalog and statistics, which every role may. Locks: none. */
export function vacuumStateStatement(names: Names): Statement {
  return {
    text: `select c.relname, coalesce(s.n_dead_tup, 0),
  extract(epoch from clock_timestamp() - greatest(s.last_vacuum, s.last_autovacuum))::float8 * 1000, to_jsonb(coalesce(c.reloptions, '{}')),
  current_setting('autovacuum') = 'on' and current_setting('track_counts') = 'on', greatest(c.reltuples, s.n_live_tup, 0),
  coalesce((select option_value from pg_options_to_table(c.reloptions) where option_name = 'autovacuum_vacuum_scale_factor'),
    current_setting('autovacuum_vacuum_scale_factor'))
from pg_class c left join pg_stat_all_tables s on s.relid = c.oid
where c.relkind = 'r' and c.relnamespace = (select oid from pg_namespace where nspname = $1) order by c.relname`,
    values: [names.schema],
  }
}

export function readVacuumStates(rows: readonly Row[]): VacuumState[] {
  return rows.map(([table, dead, vacuumed, options, autovacuum, size, scaleFactor]) => ({
    table: table as string,
    deadRows: Number(dead),
    rows: Number(size),
    scaleFactor: Number(scaleFactor),
    vacuumedMs: vacuumed === null || vacuumed === undefined ? null : Number(vacuumed),
    options: JSON.parse(options as string) as string[],
    autovacuum: autovacuum === 't',
  }))
}

/** A transaction, standby or slot that keeps vacuum from removing dead rows. */
export interface HorizonHolder {
  readonly kind: 'session' | 'standby' | 'prepared' | 'slot'
  /** Process id, global id of a prepared transaction, or name of a slot. */
  readonly holder: string
  /** Role and name of the application. */
  readonly who: string
  /** How long its transaction has been open, in ms. Null if the server does not know. */
  readonly openMs: number | null
  /** Transactions that have begun since. */
  readonly transactions: number
  readonly state: string | null
  /** Whether it has uncommitted writes. */
  readonly writes: boolean
  /** Whether its commit waits for a synchronous standby. */
  readonly waitsForStandby?: boolean
}

export interface HorizonHolders {
  readonly holders: readonly HorizonHolder[]
  /** Sessions of other roles that this role may not inspect. */
  readonly hidden: number
  readonly role: string
}

/**
 * Lists what keeps vacuum from removing dead rows of this database, the oldest first: open and prepared transactions, standbys
 * with feedback, and slots with an xmin.
 *
 * No parameters. Reads statistics views. Locks: none.
 *
 * - Sessions that this role may not inspect are counted and not listed.
 * - Transactions of other databases are left out, because they do not delay vacuum here.
 * - The daemon of Citus has no age, because it reports its own start as the start of each transaction.
 * - Texts of queries are not returned, because they can contain payloads.
 */
export const horizonHoldersStatement: Statement = {
  text: `with sessions as materialized (select * from pg_stat_activity where pid <> pg_backend_pid()),
holders as (
  select case backend_type when 'walsender' then 'standby' else 'session' end kind, pid::text holder, concat_ws(' ', usename, nullif(application_name, '')) who,
    case when application_name is distinct from 'Citus Maintenance Daemon' then xact_start end began_at,
    greatest(age(backend_xmin), age(backend_xid)) later_transactions, state, backend_xid is not null writes,
    wait_event is not distinct from 'SyncRep' waits_for_standby
  from sessions where (backend_xmin is not null or backend_xid is not null) and backend_type <> 'autovacuum worker'
    and (datname = current_database() or backend_type = 'walsender')
  union all select 'prepared', gid, owner, prepared, age(transaction), null, true, false from pg_prepared_xacts where database = current_database()
  union all select 'slot', slot_name, coalesce(plugin, slot_type), null, age(xmin), case when active then 'active' else 'inactive' end, false, false
  from pg_replication_slots where xmin is not null)
select (select count(*) from sessions where query = '<insufficient privilege>' and datname = current_database()), current_user, coalesce((
  select jsonb_agg(jsonb_build_object('kind', kind, 'holder', holder, 'who', who, 'openMs', extract(epoch from clock_timestamp() - began_at) * 1000,
    'transactions', coalesce(later_transactions, 0), 'state', state, 'writes', writes, 'waitsForStandby', waits_for_standby)
    order by later_transactions desc nulls last, began_at) from holders), '[]')`,
  values: [],
}

export function readHorizonHolders(rows: readonly Row[]): HorizonHolders {
  const [hidden, role, holders] = rows[0] ?? []
  return {
    hidden: Number(hidden),
    role: role as string,
    holders: JSON.parse(holders as string) as HorizonHolder[],
  }
}

/** A replication slot, and how much WAL the server keeps for it. */
export interface ReplicationSlot {
  readonly name: string
  readonly kind: string
  readonly active: boolean
  readonly retainedBytes: number
}

/** Lists replication slots for which the server keeps WAL. No parameters. Every role may read them. Locks: none. */
export const replicationSlotsStatement: Statement = {
  text: `select slot_name, slot_type, active, greatest(0, pg_wal_lsn_diff(case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end, restart_lsn))
from pg_replication_slots where restart_lsn is not null order by 4 desc nulls last, 1`,
  values: [],
}

export function readReplicationSlots(rows: readonly Row[]): ReplicationSlot[] {
  return rows.map(([name, kind, active, retained]) => ({
    name: name as string,
    kind: kind as string,
    active: active === 't',
    retainedBytes: Number(retained),
  }))
}
