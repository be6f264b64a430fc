import type pg from 'pg'

// The business tables of a campaign, and a second witness next to the outbox. None of them depends on the library.

const setupSql = `
create schema chaos;
create table chaos.bookings (tx text primary key, event_ids uuid[] not null, xid xid8 not null default pg_current_xact_id());
create table chaos.versions (lane text primary key, version int not null default 1);
create table chaos.revived (event_id uuid not null, status text not null, at timestamptz not null default clock_timestamp());
create function chaos.note_revival() returns trigger language plpgsql as $$
begin
  insert into chaos.revived (event_id, status) values (new.event_id, new.status);
  return null;
end $$;
create trigger note_revival after update of status on outbox.events
  for each row when (old.status = 'published' and new.status <> 'published') execute function chaos.note_revival();`

/** Needs the outbox: a trigger on its table notes every published row that changes its status again. */
export async function createBusinessTables(db: pg.Pool): Promise<void> {
  await db.query(setupSql)
}

/** Inserts the one business row that shows whether a transaction has committed. */
export async function book(tx: Pick<pg.ClientBase, 'query'>, name: string, eventIds: readonly string[]): Promise<void> {
  await tx.query('insert into chaos.bookings (tx, event_ids) values ($1, $2::uuid[])', [name, eventIds])
}

/**
 * Updates the row of each lane, and returns the new versions. The rows stay locked until the transaction ends, so their versions
 * have the order of the commits. All writers lock in the same order, and only once in a transaction, so they never deadlock.
 */
export async function updateRows(tx: pg.ClientBase, lanes: readonly string[]): Promise<Map<string, number>> {
  // Without this limit, a writer behind a half-open connection would keep the rows of hot keys locked until the campaign ends.
  await tx.query(`set local idle_in_transaction_session_timeout = '3s'`)
  const { rows } = await tx.query<{ lane: string; version: number }>(
    `insert into chaos.versions as old (lane) select distinct unnest($1::text[]) order by 1
on conflict (lane) do update set version = old.version + 1 returning lane, version`,
    [lanes],
  )
  return new Map(rows.map(({ lane, version }) => [lane, version]))
}

/** A committed transaction. */
export interface Booking {
  readonly eventIds: readonly string[]
  /** When it was committed, in microseconds since 1970; needs `track_commit_timestamp`. */
  readonly committedAt: bigint
}

export async function readBookings(db: pg.Pool): Promise<Map<string, Booking>> {
  const { rows } = await db.query<{ tx: string; event_ids: string[]; committed_at: string }>(
    `select tx, event_ids::text[], (extract(epoch from pg_xact_commit_timestamp(xid::xid)) * 1000000)::bigint::text committed_at
from chaos.bookings`,
  )
  return new Map(
    rows.map(({ tx, event_ids, committed_at }) => [tx, { eventIds: event_ids, committedAt: BigInt(committed_at) }]),
  )
}

/** Published events that lost this status again. */
export async function readRevived(db: pg.Pool): Promise<string[]> {
  const { rows } = await db.query<{ event_id: string; status: string }>(
    'select event_id::text, status from chaos.revived',
  )
  return rows.map(({ event_id, status }) => `${event_id} (${status})`)
}
