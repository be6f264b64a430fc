import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { EventFacts } from './event-facts.sql.ts'
import { causeSql } from './failure-groups.sql.ts'

/** What advice needs to know about the event that stands for a problem. */
export interface ExampleFacts extends Pick<EventFacts, 'id' | 'eventId' | 'topic' | 'type' | 'attempts' | 'lastError'> {
  /** Its last error, as far as that decides about the group. */
  readonly cause: string
  /** The group of that cause. It is present only if several events are held or have failed. */
  readonly fingerprint?: string | undefined
}

/** Reads the events that stand for problems. Parameters: $1 their row ids. Index: primary key. Locks: none. */
export function examplesStatement(names: Names, ids: readonly string[]): Statement {
  return {
    text: `select jsonb_build_object('id', e.id::text, 'eventId', e.event_id, 'topic', e.topic, 'type', e.type,
  'attempts', e.attempts, 'lastError', e.last_error, 'cause', ${causeSql})
from ${names.table('events')} e where e.id = any(array(select unnest($1::bigint[])))`,
    values: [[...ids]],
  }
}
