import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { memoryBroker, memoryReceiver } from '@inorder/relay-memory'
import type pg from 'pg'
import { differences, handlerFor } from '../backfill/tables.ts'
import type { Wait } from './judge.ts'
import type { Member } from './member.ts'
import { topics } from './plan.ts'

// Each topic has a table of its name in every producer and every consumer. A key begins with the name of its producer.

const createForEachTopic = (columns: string): string =>
  topics.map((topic) => `create table ${topic} (${columns});`).join('\n')

export async function createProducerTables(db: pg.Pool): Promise<void> {
  await createOutbox({ client: fromPg(db) }).migrate()
  await db.query(createForEachTopic('region text, number int, balance int, version int, primary key (region, number)'))
}

/** A row of `starts` forgets that it has waited, so a trigger notes each wait and its end. */
export async function createConsumerTables(db: pg.Pool, name: string): Promise<void> {
  const handlers = Object.fromEntries(topics.map((topic) => [topic, handlerFor(topic)]))
  await createConsumer({ name, client: fromPg(db), receiver: memoryReceiver(memoryBroker()), handlers }).migrate()
  await db.query(`${createForEachTopic('key text primary key, balance int, version int')}
    create table surprises (what text);
    create table waits (topic text, origin text, ended_by text, primary key (topic, origin));
    create function note_wait() returns trigger language plpgsql as $$ begin
      if new.waits then insert into public.waits values (new.topic, new.origin) on conflict (topic, origin) do update set ended_by = null;
      else update public.waits set ended_by = new.reason where (topic, origin) = (new.topic, new.origin); end if;
      return null;
    end $$;
    create trigger note_wait after insert or update on inbox_${name}.starts for each row execute function note_wait()`)
}

/** Lists every wait that an inbox has stored, with the producer whose outbox has that origin. */
export async function readWaits(producers: readonly Member[], consumers: readonly Member[]): Promise<Wait[]> {
  const origins = `select first_id || '@' || (extract(epoch from began_at) * 1000000)::bigint as origin from outbox.beginnings`
  const owners = new Map<string, string>()
  for (const { db, orders } of producers)
    for (const { origin } of (await db.query<{ origin: string }>(origins)).rows) owners.set(origin, orders.name)
  const waits: Wait[] = []
  for (const { db, orders } of consumers) {
    const { rows } = await db.query<{ topic: string; origin: string; ended_by: string | null }>('table waits')
    for (const { topic, origin, ended_by: endedBy } of rows)
      waits.push({ consumer: orders.name, topic, producer: owners.get(origin), endedBy })
  }
  return waits
}

/** Compares each consumer's table of each of its topics with the tables of all producers. */
export async function readWrongRows(producers: readonly Member[], consumers: readonly Member[]): Promise<string[]> {
  const [shops, wrong] = [producers.map(({ db }) => db), [] as string[]]
  for (const { db, orders } of consumers)
    for (const topic of orders.reads ?? []) {
      const lines = await differences(shops, db, topic)
      wrong.push(...lines.map((line) => `${topic} of ${orders.name}: ${line}`))
    }
  return wrong
}

export async function readSurprises(consumers: readonly Member[]): Promise<string[]> {
  const read = async ({ db, orders }: Member): Promise<string[]> =>
    (await db.query<{ what: string }>('table surprises')).rows.map(({ what }) => `${orders.name} got ${what}`)
  return (await Promise.all(consumers.map(read))).flat()
}
