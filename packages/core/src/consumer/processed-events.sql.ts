import type { Row, Statement } from '../contract/sql-client.ts'
import type { Names } from '../postgres/schema/names.ts'
import { maxPurge } from '../postgres/retention/purge.sql.ts'
import { lockKeySql, lockNameOf } from '../postgres/schema/advisory-locks.sql.ts'

/** One event for one consumer. */
export interface Claim {
  readonly consumer: string
  readonly eventId: string
}

/**
 * Records that a consumer processes an event. It changes one row, or none if the consumer has processed the event before.
 *
 * Parameters: $1 consumer, $2 event id. Index: primary key. Locks: the new entry, so that a duplicate waits until this
 * transaction ends.
 *
 * - A read before the insert would let both through.
 * - Under REPEATABLE READ and above it fails with 40001 if a duplicate was committed since the transaction began.
 */
export function claimEventStatement(names: Names, { consumer, eventId }: Claim): Statement {
  return {
    text: `insert into ${names.table('processed_events')} (consumer, event_id) values ($1, $2::uuid) on conflict do nothing`,
    values: [consumer, eventId],
  }
}

/** Deletes the record of this transaction. Parameters, index and locks: as above. */
export function withdrawClaimStatement(names: Names, { consumer, eventId }: Claim): Statement {
  return {
    text: `delete from ${names.table('processed_events')} where consumer = $1 and event_id = $2::uuid`,
    values: [consumer, eventId],
  }
}

export interface PurgeInboxParameters {
  readonly consumer: string
  /** How long an event id is remembered, in ms. Must be longer than the time in which a duplicate can arrive. */
  readonly retentionMs: number
  /** Rows in this call, at most 10,000. */
  readonly limit: number
}

/**
 * Deletes the oldest event ids of a consumer whose retention has ended.
 *
 * Parameters: $1 consumer, $2 retention in ms, $3 rows, $4 name of the advisory lock. Index: `processed`, in its order.
 * Locks: the rows, skipping locked ones, and one advisory lock for the consumer until the transaction ends. A second purge
 * of the same consumer does nothing. The answer is the number of rows, or null while another purge runs.
 *
 * Rows are deleted by `ctid`, which cannot change while they are locked. The primary key begins with the consumer, so a list
 * of event ids would be no better.
 */
export function purgeInboxStatement(names: Names): (parameters: PurgeInboxParameters) => Statement {
  const processed = names.table('processed_events')
  const text = `with turn as materialized (select pg_try_advisory_xact_lock(${lockKeySql('purgeProcessed', '$4::text')}) mine),
expired as materialized (
  select row_id from (
    select ctid row_id from ${processed}
    where (select mine from turn) and consumer = $1::text and processed_at < now() - $2::float8 * interval '1 ms'
    order by consumer, processed_at limit ${String(maxPurge)} for update skip locked) locked
  limit (select $3::int)),
deleted as (delete from ${processed} p where p.ctid = any(array(select row_id from expired)) returning 1)
select (select mine from turn), (select count(*) from deleted)`
  return ({ consumer, retentionMs, limit }) => ({
    text,
    values: [consumer, retentionMs, limit, `${lockNameOf(names)}:${consumer}`],
  })
}

export function readPurgedInbox(rows: readonly Row[]): number | null {
  const [mine, deleted] = rows[0] ?? []
  return mine === 't' ? Number(deleted) : null
}
