import type { Names } from '../../postgres/schema/names.ts'

// When a key is blocked, as fragments of the statements that read pending and held events.

/** Whether a pending or held event blocks its key: it is held, or waits for its retry. */
export function blocksKeySql(event: string): string {
  return `(${event}.status = 'held' or ${event}.available_at is not null)`
}

/**
 * Whether an event blocks its key or is itself blocked: by an earlier event of its key, or by a pause of its topic or key.
 * The events must come with all pending and held events before them in their keys, and `pauses` must be `holdsSql`.
 */
export function isBlockedSql(event: string): string {
  return `(count(*) filter (where ${blocksKeySql(event)} or ${event}.topic = any((select topics from pauses)::text[]))
      over (partition by ${event}.lane order by ${event}.id rows unbounded preceding) > 0
    or coalesce(${event}.lane = any((select lanes from pauses)::bigint[]), false))`
}

/** Paused topics and lanes: one row with a list of each, or null. A fragment of other statements. */
export function holdsSql(names: Names): string {
  return `select array_agg(topic) filter (where topic is not null) topics, array_agg(lane) filter (where lane is not null) lanes from ${names.table('holds')}`
}
