import { firstLane, lastLane, slotCount } from '../../postgres/schema/lane.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import { type Names, quoteIdentifier } from '../../postgres/schema/names.ts'
import { purgeStatement } from '../../postgres/retention/purge.sql.ts'
import { beginSlotsStatement } from '../../relay/read/begin-slots.sql.ts'
import { dueStatement } from '../../relay/read/due.sql.ts'
import { loadPayloadsStatement } from '../../relay/read/event-row.sql.ts'
import { pollStatement } from '../../relay/read/poll.sql.ts'
import { readKeysStatement, sweepStatement } from '../../relay/read/read-keys.sql.ts'
import { settleStatement } from '../../relay/settle/settle.sql.ts'

/** Statements that a relay runs all the time, by name, with typical values. They are for EXPLAIN only. */
export function hotStatements(names: Names): Readonly<Record<string, Statement>> {
  const ids = Array.from({ length: 10 }, (_, number) => String(number + 1))
  const slots = Array.from({ length: slotCount }, (_, slot) => slot)
  return {
    find: pollStatement(names)({
      groups: [{ slots, unreadFrom: '1', late: [{ first: '0', below: '1', seen: '3:3:' }] }],
      topics: null,
      page: 1000,
      ahead: 10,
      newFrom: '3',
    }),
    begin: beginSlotsStatement(names)(slots, null, 1000),
    keys: readKeysStatement(names)(ids, 100, null),
    sweep: sweepStatement(names)(firstLane(0), lastLane(slotCount - 1), 500),
    due: dueStatement(names)(),
    load: loadPayloadsStatement(names)(ids),
    settle: settleStatement(names)({
      group: 'default',
      owner: 'doctor',
      slots: [{ slot: 0, epoch: '0' }],
      entries: ids.map((id) => ({ id, eventId: '00000000-0000-4000-8000-000000000000', attempts: 0, requeues: 0 })),
    }),
    // A purge usually finds few expired events. If all had expired, it would be right to read a small table whole.
    purge: purgeStatement(names)({ retainMs: 365 * 86_400_000, isExcept: true, topics: [] }, 1000),
  }
}

/** One node of a plan, as EXPLAIN names its fields. */
interface PlanNode {
  readonly 'Node Type': string
  readonly 'Relation Name'?: string
  readonly 'Index Name'?: string
  readonly Plans?: readonly PlanNode[]
}

export interface PlanFacts {
  /** Tables that are read without an index. */
  readonly sequential: readonly string[]
  readonly indexes: readonly string[]
}

/** Reads how the server would run a statement with these values. It does not run it, so statements that write are safe too. */
export function explainStatement({ text, values }: Statement): Statement {
  return { text: `explain (format json) ${text}`, values }
}

export function readPlanFacts(rows: readonly Row[]): PlanFacts {
  const [plan] = JSON.parse(rows[0]?.[0] as string) as { readonly Plan: PlanNode }[]
  const nodes = plan === undefined ? [] : nodesOf(plan.Plan)
  const unique = (list: readonly (string | undefined)[]): string[] => [
    ...new Set(list.filter((name) => name !== undefined)),
  ]
  return {
    sequential: unique(nodes.map((node) => (node['Node Type'] === 'Seq Scan' ? node['Relation Name'] : undefined))),
    indexes: unique(nodes.map((node) => node['Index Name'])),
  }
}

function nodesOf(node: PlanNode): PlanNode[] {
  return [node, ...(node.Plans ?? []).flatMap(nodesOf)]
}

/** A changed setting of the planner, and where it was changed. */
export interface PlannerSetting {
  readonly name: string
  readonly value: string
  /** `database`, `user`, `database user`, `configuration file` and others of `pg_settings`. */
  readonly source: string
  readonly database: string
  readonly role: string
}

/**
 * Lists changed settings that forbid a way to read a table, or that weigh an index against reading the whole table.
 *
 * No parameters. Reads `pg_settings`, which every role may. Locks: none.
 *
 * `effective_cache_size` is left out. Every well-kept server has changed it, and it matters only where estimates are wrong.
 */
export const plannerSettingsStatement: Statement = {
  text: `select name, setting, source, current_database(), current_user from pg_settings
where (name like 'enable\\_%' or name in ('random_page_cost', 'seq_page_cost', 'cpu_index_tuple_cost', 'plan_cache_mode'))
  and setting is distinct from boot_val order by name`,
  values: [],
}

export function readPlannerSettings(rows: readonly Row[]): PlannerSetting[] {
  return rows.map(([name, value, source, database, role]) => ({
    name: name as string,
    value: value as string,
    source: source as string,
    database: database as string,
    role: role as string,
  }))
}

/** SQL that resets the setting where it was changed. Undefined if that is a file or this session. */
export function resetSettingSql({ name, source, database, role }: PlannerSetting): string | undefined {
  const [inDatabase, ofRole] = [quoteIdentifier(database), quoteIdentifier(role)]
  if (source === 'database') return `alter database ${inDatabase} reset ${name}`
  if (source === 'user') return `alter role ${ofRole} reset ${name}`
  return source === 'database user' ? `alter role ${ofRole} in database ${inDatabase} reset ${name}` : undefined
}
