import type { SqlSession } from '../../../contract/sql-client.ts'
import { reasonOf } from '../../../kit/reason-of.ts'
import { named } from '../../../kit/wording.ts'
import { repeatSetting } from '../../../postgres/schema/repeats.sql.ts'
import { queryFacts } from '../../inspect/event-facts.sql.ts'
import type { BackfillReport } from '../backfill-options.ts'
import type { Backfill } from '../backfill-parts.ts'
import { refusalIn, refuse } from '../refuse.ts'
import {
  beforeResetStatement,
  beforeTriedReset,
  hasRowsStatement,
  type ReachedTable,
  reachedTablesStatement,
  resetStatement,
  tableStatement,
  undoTriedReset,
} from './reset.sql.ts'

type Reset = Pick<Backfill, 'inbox' | 'trustReset'> &
  Pick<BackfillReport, 'topics' | 'otherTopics'> & { readonly reset: string }

const isChanged = (table: ReachedTable): boolean => table.isTruncated || table.hasLostRows || table.hasNewValues
const listed = (tables: readonly ReachedTable[]): string =>
  named(
    'table',
    tables.map(({ table }) => table),
  )

/** Runs the reset, and refuses unless it has emptied the tables that it names, and has changed no other table. */
export async function runReset(tx: SqlSession, given: Reset): Promise<ReachedTable[]> {
  const { inbox, reset, trustReset, topics, otherTopics } = given
  const before = (await tx.run(beforeResetStatement)).rows[0]?.[0] as string
  await tx.run(resetStatement(reset.trim())).catch((error: unknown) => {
    const refusal = refusalIn(error)
    if (refusal === undefined) throw error
    const next = "Give a reset that works in the consumer's database, such as a truncate of all its tables."
    refuse(`The reset failed: ${reasonOf(refusal)}.`, next, undefined, refusal)
  })
  const tables = await queryFacts<ReachedTable>(tx, reachedTablesStatement(inbox.names, before))
  const isNamed = ({ names }: ReachedTable): boolean =>
    names.some((name) => new RegExp(`(?<![\\p{L}\\d_])${RegExp.escape(name)}(?![\\p{L}\\d_])`, 'iu').test(reset))
  const changed = tables.filter(isChanged)
  if (!changed.every(isNamed))
    refuse(
      `The reset changes ${listed(changed.filter((each) => !isNamed(each)))}, which it does not name.`,
      'If the handlers of another topic fill such a table, add that topic to this backfill. Then name the table in the reset, at least in a comment.',
    )
  if (trustReset) return tables
  // Nothing records which tables a handler writes, so their number and their names are only signs.
  const isOfOther = ({ names }: ReachedTable): boolean => names.some((name) => otherTopics.includes(name))
  if (otherTopics.length > 0 && (changed.length > topics.length || changed.some(isOfOther)))
    refuse(
      `The reset changes ${listed(changed)}, but the backfill leaves out ${named('topic', otherTopics)}.`,
      'Add each topic whose handlers write to such a table. If there is none, add --trust-reset.',
    )
  const ifIntended = 'Correct the reset. If no copy can count twice, add --trust-reset.'
  if (!tables.some(isNamed)) refuse('The reset reaches no table.', ifIntended)
  for (const each of tables.filter(isNamed)) {
    const mayStay = each.hasNewValues || (isChanged(each) && otherTopics.length > 0)
    if (!mayStay && (await hasRows(tx, each.table, !isChanged(each))))
      refuse(`The reset leaves rows in the table ${each.table}.`, ifIntended)
  }
  return tables
}

/** Runs the reset and takes it back, so that a refusal comes before the copy. */
export async function tryReset(
  tx: SqlSession,
  given: Reset,
  { hasEffects }: { readonly hasEffects: boolean },
): Promise<void> {
  await tx.run(beforeTriedReset)
  const tables = await runReset(tx, given)
  await tx.run(undoTriedReset)
  const { table, trigger } = tables.find((each) => each.trigger !== null) ?? {}
  if (hasEffects && table !== undefined)
    refuse(
      `The trigger ${String(trigger)} of the table ${table} can enqueue events, so the rebuild would publish the past again.`,
      `Give the trigger this condition: when (current_setting('${repeatSetting}', true) is distinct from 'again')`,
    )
}

/** If this role cannot see all rows, a table with pages gets the answer `ifHidden`. */
async function hasRows(tx: SqlSession, table: string, ifHidden: boolean): Promise<boolean> {
  const [isVisible, hasPages] = (await tx.run(tableStatement(table))).rows[0] ?? []
  return isVisible === 't' ? (await tx.run(hasRowsStatement(table))).rows[0]?.[0] === 't' : hasPages === 't' && ifHidden
}
