import { readFileSync } from 'node:fs'
import { createOutbox, fromPg } from '@inorder/core'
import { type ConsumerHandler, createConsumer } from '@inorder/core/consumer'
import { memoryBroker, memoryReceiver } from '@inorder/relay-memory'
import type pg from 'pg'

export const topic = 'accounts'

/** The payload of every event. `version` counts the changes of an account, so that a handler notices a gap or a repeat. */
export interface Change {
  readonly amount: number
  readonly version: number
}

const keySql = "region || ':' || number"
export const queryOf = (table: string): string =>
  `select ${keySql} as key, 'opened' as type, json_build_object('amount', balance, 'version', version) as payload from ${table}`
export const reset = 'truncate balances, surprises'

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

const handle = handlerFor('balances')
export const handlers = { opened: handle, moved: handle, closed: handle }

/** Creates both schemas, and gives the roles `relay`, `consumer` and `operator` what SECURITY.md lists for them. */
export async function createTables(shop: pg.Pool, ledger: pg.Pool): Promise<void> {
  const page = readFileSync(new URL('../../../SECURITY.md', import.meta.url), 'utf8')
  const [grants = '', ofBackfill = ''] = [...page.matchAll(/```sql\n([\s\S]+?)```/g)].map(([, sql]) => sql)
  const grantsOf = (role: string): string => grants.match(new RegExp(`^grant .* to ${role};$`, 'gm'))?.join('\n') ?? ''
  await createOutbox({ client: fromPg(shop) }).migrate()
  await shop.query(`create role relay login; create role consumer login; create role operator login;
    create type region as enum ('eu', 'us');
    create table accounts (region region, number int, balance int not null, version int not null, primary key (region, number));
    grant select on accounts to operator; ${grantsOf('relay')} ${grantsOf('operator')}`)
  const receiver = memoryReceiver(memoryBroker())
  await createConsumer({ name: 'billing', client: fromPg(ledger), receiver, handlers }).migrate()
  const onInbox = `${grantsOf('relay').replaceAll('to relay', 'to consumer')} ${grantsOf('operator')}`
  await ledger.query(`${onInbox.replaceAll(/\boutbox\b/g, 'inbox_billing')} ${ofBackfill}
    grant insert on inbox_billing.events to consumer; grant select, update, delete on inbox_billing.processed_events to consumer;
    grant insert, update on inbox_billing.sources, inbox_billing.positions, inbox_billing.starts to consumer;
    create table balances (key text primary key, balance int not null, version int not null); create table surprises (what text);
    grant select, insert, update, delete on balances, surprises to consumer; grant truncate on balances, surprises to operator`)
}

/** Lists the accounts that only one side has, or that differ. */
export async function differences(
  shops: readonly pg.Pool[],
  ledger: pg.Pool,
  tables = { ofShops: 'accounts', ofLedger: 'balances' },
): Promise<string[]> {
  const read = async (db: pg.Pool, key: string, table: string): Promise<string[]> => {
    const text = `select ${key} || ' has ' || balance || ' at version ' || version as line from ${table}`
    return (await db.query<{ line: string }>(text)).rows.map(({ line }) => line)
  }
  const accounts = new Set((await Promise.all(shops.map((shop) => read(shop, keySql, tables.ofShops)))).flat())
  const balances = new Set(await read(ledger, 'key', tables.ofLedger))
  return [
    ...[...accounts.difference(balances)].map((line) => `the producer's ${line}`),
    ...[...balances.difference(accounts)].map((line) => `the consumer's ${line}`),
  ]
}
