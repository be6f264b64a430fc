import { keepPagesSql, resetAutovacuumSql, startAutovacuumSql, vacuumSql } from './repair-schema.sql.ts'
import type { Names, TableName } from '../../postgres/schema/names.ts'
import type { VacuumState } from './vacuum.sql.ts'
import { type Found, sql } from './finding.ts'

/**
 * Vacuum leaves the pointers to dead rows until 2 % of a table's pages have some, and ANALYZE counts those pointers as dead rows.
 * This share is twice as high, because that count is an estimate.
 */
const shareLeftByVacuum = 0.04

/** Whether vacuum removes dead rows, and how many there are. */
export function judgeVacuum(names: Names, tables: readonly VacuumState[], deadRows: number): Found[] {
  const [any] = tables
  const off: Found[] =
    any?.autovacuum === false
      ? [
          {
            severity: 'warning',
            what: 'Autovacuum is off on this server: dead rows accumulate, and every statement gets slower.',
            evidence: { autovacuum: false },
            fix: sql(...startAutovacuumSql),
          },
        ]
      : []
  return [...off, ...tables.flatMap((table) => judgeTable(names, table, deadRows))]
}

function judgeTable(names: Names, state: VacuumState, most: number): Found[] {
  const table = state.table as TableName
  const found: Found[] = []
  const { deadRows, rows, scaleFactor, vacuumedMs, options } = state
  if (options.some((option) => /^autovacuum_enabled=(off|false|no|0)$/.test(option))) {
    const what = `Autovacuum is off for the table ${table}: its dead rows accumulate.`
    found.push({
      severity: 'warning',
      what,
      evidence: { table, option: 'autovacuum_enabled' },
      fix: sql(resetAutovacuumSql(names, table)),
    })
  }
  if (table === 'events' && !options.some((option) => /^vacuum_truncate=(off|false|no|0)$/.test(option))) {
    const what =
      'Vacuum may remove all pages of the event table when it is empty. A query plan made then reads the whole table for as long as a session keeps the plan.'
    found.push({
      severity: 'warning',
      what,
      evidence: { table, option: 'vacuum_truncate' },
      fix: sql(keepPagesSql(names)),
    })
  }
  if (deadRows > most + rows * (scaleFactor + shareLeftByVacuum)) {
    const last = vacuumedMs === null ? 'no vacuum is recorded' : `its last vacuum was ${minutes(vacuumedMs)} min ago`
    const what = `The table ${table} has ${deadRows} dead rows, and ${last}. If a vacuum does not help, see the check "horizon".`
    found.push({
      severity: 'warning',
      what,
      evidence: { table, deadRows, vacuumedMs },
      fix: sql(vacuumSql(names, table)),
    })
  }
  return found
}

function minutes(ms: number): number {
  return Math.round(ms / 60_000)
}
