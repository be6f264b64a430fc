import type { Statement } from '../../contract/sql-client.ts'
import type { RelayState } from '../../contract/relay-state.ts'
import { millisSql } from './event-facts.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { reportedSql } from '../../postgres/schema/waits.sql.ts'

/** A registered relay, as JSON. */
export interface RelayFacts {
  readonly relay: string
  readonly group: string
  readonly host: string
  readonly pid: number
  readonly version: string
  readonly startedAtMs: number
  /** Whether its lease is valid. */
  readonly live: boolean
  readonly leaseUntilMs: number
  /** How many of the 256 slots of its group it owns. */
  readonly slots: number
  /** Topics of its group. Null is all topics. */
  readonly topics: readonly string[] | null
  /** Its state at the last heartbeat. Empty before the first. */
  readonly state: Partial<RelayState> & { readonly atMs?: number }
}

/**
 * Events that live relays retry without counting attempts, as a JSON list, the longest first. As old as the last heartbeats. A
 * fragment of other statements. Parameters: $1 topic or null.
 */
export function uncountedSql(names: Names): string {
  return `(select coalesce(jsonb_agg(entry order by (entry ->> 'forMs')::float8 desc), '[]') from ${reportedSql(names, 'uncounted')}
    where $1::text is null or entry ->> 'topic' = $1)`
}

/**
 * Lists registered relays, live ones first. No parameters. Reads all of `relays`, `slots` and `group_topics`. Locks: none.
 *
 * A lease is judged at the start of the transaction. On a slow database, the snapshot can be too old to show its latest renewals.
 */
export function listRelaysStatement(names: Names): Statement {
  const text = `select jsonb_build_object('relay', r.id, 'group', r.relay_group, 'host', r.host, 'pid', r.pid, 'version', r.version,
  'startedAtMs', ${millisSql('r.started_at')}, 'live', r.expires_at > now(), 'leaseUntilMs', ${millisSql('r.expires_at')},
  'slots', (select count(*) from ${names.table('slots')} s where s.owner = r.id),
  'topics', (select case when bool_and(t.topic is not null) then jsonb_agg(t.topic order by t.topic) end from ${names.table('group_topics')} t where t.relay_group = r.relay_group),
  'state', r.state - 'process' - 'pool' - 'slow')
from ${names.table('relays')} r order by r.expires_at > now() desc, r.relay_group, r.started_at, r.id limit 1000`
  return { text, values: [] }
}
