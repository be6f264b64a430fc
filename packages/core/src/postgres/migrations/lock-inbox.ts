import type { Names } from '../schema/names.ts'
import { withLockTimeout } from './migration.ts'

/**
 * Locks the events of an inbox. This lock may wait longer than others, because handlers always hold the table, and no writer of the
 * application queues behind it.
 */
export function lockInboxSql(names: Names, mode: 'share row exclusive' | 'access exclusive'): string {
  return withLockTimeout('10s', `lock table ${names.table('events')} in ${mode} mode`)
}
