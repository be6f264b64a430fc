import type { Names } from '../schema/names.ts'
import type { Migration } from './migration.ts'

/**
 * Counts pages and rows, so that the first statements are planned on the pages of the previous step. ANALYZE and not
 * VACUUM, which cannot run in a transaction, so most migration tools cannot run it. The dead rows of that step stay
 * until the next autovacuum; they are below every id that is read.
 */
export const statistics: Migration = {
  name: '0004-statistics',
  statements: (names: Names) => [`analyze ${names.table('events')}`, `analyze ${names.table('slots')}`],
}
