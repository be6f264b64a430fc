import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../names.ts'
import { millisSql } from './event-facts.ts'

/** Times of an outbox, in ms since 1970 by the clock of its database. */
export interface Milestones {
  readonly nowMs: number
  /** Null when the outbox has no published event. */
  readonly lastPublishedAtMs: number | null
  /** When the oldest event that is still failed did fail. Null without one, or when 1,000 held events are older. */
  readonly firstFailedAtMs: number | null
}

/** Reads the milestones. No parameters. Indexes: `published`, its last entry; `failed`, at most 1,000 entries. Locks: none. */
export function milestonesStatement(names: Names): Statement {
  const events = names.table('events')
  const text = `select jsonb_build_object('nowMs', ${millisSql('clock_timestamp()')},
  'lastPublishedAtMs', (select ${millisSql('published_at')} from ${events} published
    where status = 'published' and published_at is not null order by published_at desc limit 1),
  'firstFailedAtMs', (select ${millisSql('failed_at')} from (
    select status, failed_at from ${events} ended where status in ('failed', 'held') order by failed_at limit 1000) capped where status = 'failed' limit 1))`
  return { text, values: [] }
}

/** Reads the name of the database. No parameters. Reads no table. Locks: none. */
export const databaseNameStatement: Statement = { text: 'select current_database()::text', values: [] }
