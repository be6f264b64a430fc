import type pg from 'pg'

/**
 * Returns a function that reads how many crashes the slots of this schema have counted since this call. A trigger notes each crash,
 * because a relay resets `slots.crashes` after it has owned the slot for a lease.
 */
export async function watchCrashes(db: pg.Pool, schema: string): Promise<() => Promise<number>> {
  await db.query(`
create schema witness;
create table witness.crashes (slot int not null);
create function witness.note_crash() returns trigger language plpgsql as $$
begin
  insert into witness.crashes values (new.slot);
  return null;
end $$;
create trigger note_crash after update of crashes on ${schema}.slots
  for each row when (new.crashes > old.crashes) execute function witness.note_crash();`)
  return async () => (await db.query('select from witness.crashes')).rows.length
}
