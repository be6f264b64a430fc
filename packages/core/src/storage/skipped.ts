import type { Names } from './names.ts'

/**
 * Whether event `e` of an inbox was skipped: it is published, and has the time at which its key continued without it.
 *
 * Not a column of its own, and not `last_error`: a replay of every release clears `failed_at`. So the mark never
 * stays on an event that took effect later. It is the predicate of the indexes `skipped` and `skipped_kinds`.
 */
export const isSkippedSql = "(e.status = 'published' and e.failed_at is not null)"

/**
 * Whether a live replica has a named handler for event `e`, or with `any` also `otherwise`. The rule is that of `handlerIn`.
 *
 * A replica reports its handlers before it receives, so a statement that sees an event also sees the replica that stored it.
 */
export function hasHandlerSql(names: Names, which: 'named' | 'any'): string {
  return `exists (select from (
    select state -> 'handlers' handlers from ${names.table('relays')} where expires_at > clock_timestamp() offset 0) live
  where coalesce(handlers -> 'named' -> e.type, handlers -> 'named' -> e.topic) = 'true'${which === 'any' ? ` or handlers -> 'otherwise' = 'true'` : ''})`
}
