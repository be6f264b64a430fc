import type { Names } from './names.ts'

/**
 * Tells relays that an operator has changed the rows in `changed`. Their next poll reads the counter, and they drop their
 * copies. A part of a WITH. Locks: the row of the settings.
 */
export function countChangeSql(names: Names, changed: string): string {
  return `counted_change as (update ${names.table('settings')} set holds_version = holds_version + 1 where exists (select from ${changed}))`
}

/**
 * A text that differs after every operator action. A pause that a user inserts with SQL does not raise the counter, so the text
 * includes the first 100 pauses.
 */
export function changesSql(names: Names): string {
  return `concat_ws(' ', (select holds_version from ${names.table('settings')} limit 1),
    (select concat_ws(' ', count(*), extract(epoch from max(held_at))) from (select held_at from ${names.table('holds')} limit 100) pauses))`
}

/** Has the text of `changesSql` while nothing is paused, and another text otherwise. It costs less, and needs the row of the settings. */
export function changesWithoutPausesSql(names: Names): string {
  return `concat_ws(' ', holds_version, coalesce((select 1 from ${names.table('holds')} limit 1), 0))`
}

/** Whether anything was paused, given a text of `changesSql`. */
export function hasPauses(changes: string): boolean {
  return !/^\d+ 0$/.test(changes)
}
