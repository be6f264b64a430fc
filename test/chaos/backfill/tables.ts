import { createOutbox, fromPg, type Outbox, readJson } from '@inorder/core'
import { type ConsumerHandler, createConsumer } from '@inorder/core/consumer'
import { documentedGrants } from '@inorder/harness'
import { memoryBroker, memoryReceiver } from '@inorder/relay-memory'
import type pg from 'pg'

/** Each topic has a table of its name in the producers and in `billing`. An account refers to the owner with the same key. */
export const topics = ['owners', 'accounts']
export const followUpTopic = 'changes'

/** The payload of every event. `version` counts the changes of an account, so that a handler notices a gap or a repeat. */
export interface Change {
  readonly amount: number
  readonly version: number
}

const keySql = "region || ':' || number"
export const queryOf = (table: string): string =>
  `select ${keySql} as key, 'opened' as type, json_build_object('amount', balance, 'version', version) as payload from ${table}`
export const reset = 'truncate owners, accounts, surprises'

/** Each statement changes one row if its event comes at the right place in its key. */
const statementsOn = (table: string) => ({
  opened: `insert into ${table} values ($1, $2, $3) on conflict do nothing`,
  moved: `update ${table} set balance = balance + $2, version = $3 where key = $1 and version = $3 - 1`,
  closed: `delete from ${table} where key = $1 and balance = $2 and version = $3 - 1`,
})

export type ChangeType = keyof ReturnType<typeof statementsOn>

/** The handler keeps the balances in `table`, and notes an event that is repeated or too early in the table `surprises`. */
export function handlerFor(table: string): ConsumerHandler<pg.ClientBase> {
  const statements = statementsOn(table)
  return async ({ topic, key, type, payload }, { tx }) => {
    const { amount, version } = JSON.parse(Buffer.from(payload ?? []).toString()) as Change
    const { rowCount } = await tx.query(statements[type as ChangeType], [key, amount, version])
    if (rowCount !== 1)
      await tx.query('insert into surprises values ($1)', [`${topic} ${key} ${type} at version ${version}`])
  }
}

/** The handlers of `billing`. Each announces its change in a follow-up event, without a look at `event.backfill`. */
export function billingHandlers(outbox: Outbox): Record<string, ConsumerHandler<pg.ClientBase>> {
  const handlerOf = (topic: string): ConsumerHandler<pg.ClientBase> => {
    const apply = handlerFor(topic)
    return async (event, context) => {
      const [{ key, type }, { tx }] = [event, context]
      const { amount, version } = readJson<Change>(event)
      const line = `${topic} ${key} ${type} ${amount} at version ${version}`
      // The foreign key would only make the event fail, and a retry would hide that it came before its owner.
      if (topic === 'accounts' && (await tx.query('select from owners where key = $1', [key])).rowCount === 0)
        await tx.query('insert into surprises values ($1)', [`${line}, before its owner`])
      else await apply(event, context)
      await outbox.enqueue(tx, { topic: followUpTopic, key, payload: line })
    }
  }
  return Object.fromEntries(topics.map((topic) => [topic, handlerOf(topic)]))
}

/** The handler of `archive`. Its table has no unique key, so that a second effect stays visible. */
export const archiveHandlers: Record<string, ConsumerHandler<pg.ClientBase>> = {
  async [followUpTopic](event, { tx }) {
    await tx.query('insert into lines values ($1)', [readJson(event)])
  },
}

/** Each producer has the name of the region of its keys. */
export const producers = ['eu', 'us'] as const
export type Databases<T> = Readonly<Record<(typeof producers)[number] | 'billing' | 'archive', T>>

/** Creates all schemas, and gives the roles `relay`, `consumer` and `operator` what SECURITY.md lists for them. */
export async function createTables(dbs: Databases<pg.Pool>): Promise<void> {
  const { ofOutbox, ofBackfill, onInbox } = documentedGrants()
  const grantsOf = (role: string, to = role, grants = ofOutbox): string =>
    (grants.match(new RegExp(`^grant .* to ${role};$`, 'gm')) ?? []).join('\n').replaceAll(`to ${role};`, `to ${to};`)
  await dbs.billing.query('create role relay login; create role consumer login; create role operator login')
  for (const name of [...producers, 'billing'] as const) {
    await createOutbox({ client: fromPg(dbs[name]) }).migrate()
    await dbs[name].query(grantsOf('relay'))
  }
  for (const name of producers)
    await dbs[name].query(`create type region as enum ('eu', 'us');
      create table owners (region region, number int, balance int not null, version int not null, primary key (region, number));
      create table accounts (like owners including all, foreign key (region, number) references owners);
      grant select on owners, accounts to operator; ${grantsOf('operator')}`)
  for (const name of ['billing', 'archive'] as const) {
    const [receiver, inbox] = [memoryReceiver(memoryBroker()), `inbox_${name}`]
    await createConsumer({ name, client: fromPg(dbs[name]), receiver, handlers: archiveHandlers }).migrate()
    const grants = onInbox(inbox)
    await dbs[name].query(`${grantsOf('relay', 'consumer', grants)} ${grantsOf('operator', 'operator', grants)}
      grant insert on ${inbox}.events to consumer; grant select, update, delete on ${inbox}.processed_events to consumer;
      grant insert, update on ${inbox}.sources, ${inbox}.positions, ${inbox}.starts to consumer`)
  }
  await dbs.billing.query(`${ofBackfill} ${grantsOf('shop', 'consumer')}
    create table owners (key text primary key, balance int not null, version int not null);
    create table accounts (like owners including all, foreign key (key) references owners); create table surprises (what text);
    grant select, insert, update, delete on owners, accounts, surprises to consumer; grant truncate on owners, accounts, surprises to operator`)
  await dbs.archive.query('create table lines (line text); grant insert on lines to consumer')
}

/** Lists the rows of a table that only one side has, or that differ. */
export async function differences(shops: readonly pg.Pool[], ledger: pg.Pool, table: string): Promise<string[]> {
  const read = async (db: pg.Pool, key: string): Promise<string[]> => {
    const text = `select ${key} || ' has ' || balance || ' at version ' || version as line from ${table}`
    return (await db.query<{ line: string }>(text)).rows.map(({ line }) => line)
  }
  const accounts = new Set((await Promise.all(shops.map((shop) => read(shop, keySql)))).flat())
  const balances = new Set(await read(ledger, 'key'))
  return [
    ...[...accounts.difference(balances)].map((line) => `the producer's ${line}`),
    ...[...balances.difference(accounts)].map((line) => `the consumer's ${line}`),
  ]
}

/** Compares the lines of `archive` with the events of the producers. Two changes can have the same line, so it counts them. */
export async function readFollowUps(dbs: Databases<pg.Pool>): Promise<{ lost: string[]; doubled: string[] }> {
  const ofEvents = `select format('%s %s %s %s at version %s', topic, key, type, change ->> 'amount', change ->> 'version') as line
    from outbox.events, lateral (select convert_from(payload, 'UTF8')::json change) parsed`
  const surplus = new Map<string, number>()
  async function add(db: pg.Pool, query: string, weight: number): Promise<void> {
    for (const { line } of (await db.query<{ line: string }>(query)).rows)
      surplus.set(line, (surplus.get(line) ?? 0) + weight)
  }
  await add(dbs.archive, 'table lines', 1)
  for (const name of producers) await add(dbs[name], ofEvents, -1)
  const listed = (sign: number): string[] =>
    [...surplus].flatMap(([line, times]) => Array.from({ length: sign * times }, () => line))
  return { lost: listed(-1), doubled: listed(1) }
}
