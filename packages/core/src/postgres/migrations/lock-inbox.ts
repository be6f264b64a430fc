import { type Names, quoteBody } from '../schema/names.ts'

/**
 * Locks the events of an inbox. This lock may wait longer than others, because handlers always hold the table, and no writer of the
 * application queues behind it.
 */
export function lockInboxSql(names: Names, mode: 'share row exclusive' | 'access exclusive'): string {
  return `do ${quoteBody(`declare
  usual text := current_setting('lock_timeout');
begin
  perform set_config('lock_timeout', '10s', true);
  lock table ${names.table('events')} in ${mode} mode;
  perform set_config('lock_timeout', usual, true);
end`)}`
}
