import type pg from 'pg'
import { inbox, readEffects } from '../effects/tables.ts'
import type { Outcomes, Skip } from './judge.ts'

/** A trigger notes which replica skips an event. Each replica gives its name to its connections. */
export async function witnessSkips(db: pg.Pool): Promise<void> {
  await db.query(`create table skips (event_id uuid not null, replica text not null);
create function note_skip() returns trigger language plpgsql as $$
begin
  insert into public.skips values (new.event_id, current_setting('application_name'));
  return null;
end $$;
create trigger note_skip after insert or update on ${inbox} for each row
  when (new.status = 'published' and new.failed_at is not null) execute function note_skip()`)
}

export async function readOutcomes(db: pg.Pool): Promise<Outcomes> {
  const { rows: skips } = await db.query<Skip>(
    `select event_id::text "eventId", replica
     from skips join ${inbox} using (event_id) where status = 'published' and failed_at is not null`,
  )
  return { effects: await readEffects(db), skips }
}

/** How many events of the inbox meet the condition. */
export async function countInbox(db: pg.Pool, condition = 'true', ...values: unknown[]): Promise<number> {
  const { rows } = await db.query<{ n: number }>(`select count(*)::int n from ${inbox} where ${condition}`, values)
  return rows[0]?.n ?? 0
}

/** The name of the handler for each event id, from the producer's database. */
export async function readHandlerNames(producer: pg.Pool): Promise<Map<string, string>> {
  const { rows } = await producer.query<{ event_id: string; name: string }>(
    'select event_id::text, coalesce(type, topic) name from outbox.events',
  )
  return new Map(rows.map(({ event_id, name }) => [event_id, name]))
}
