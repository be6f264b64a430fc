import { createOutbox, type DeliveredEvent, defineEvents, fromPg, OutboxError, type OutboxEvent } from '@inorder/core'
import { backfillConsumer } from '@inorder/core/consumer'
import { freshDatabase } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { z } from 'zod'
import {
  consumerFixture,
  consumerSql,
  handReceiver,
  message,
  type Tx,
} from '../../../core/test/support/consumer-fixture.ts'
import { outboxSql } from '../../../core/test/support/fresh-outbox.ts'
import { asOperator, stateOf } from '../rebuild-ends.ts'
import type { Command, Shape, Topic } from './shapes.ts'

const producerTables = (['accounts', 'cards'] as const).map(
  (
    topic,
  ) => `create table ${topic} (id serial, amount int default 100, opened timestamptz default date_trunc('second', now()));
    create materialized view ${topic}_report as select id, 1 amount, now() opened from generate_series(1, 20) id`,
)

const producerSql = `${outboxSql}; ${producerTables.join(';')};
create extension file_fdw; create server files foreign data wrapper file_fdw;
create foreign table remote (line text) server files options (filename 'PG_VERSION')`

/** The consumer has an outbox too, to which nothing must write. */
const ledgerSql = `${consumerSql}; ${outboxSql};
create table balances (id int, amount int, tenant text); create table cards (like balances); create table owners (like balances);
create function announce() returns trigger language plpgsql as
  $$ begin insert into outbox.events (topic, key, payload) values ('news', new.id, '1'); return null; end $$`

const change = z.object({ id: z.int(), amount: z.int() })
const key = ({ id }: { readonly id: number }): number => id
const opened = { schema: change.extend({ opened: z.iso.datetime() }), key }
const events = defineEvents({ 'accounts.opened': opened, 'cards.opened': opened, charged: { schema: change, key } })

type Change = Pick<OutboxEvent, 'topic' | 'headers'> & { readonly payload: z.infer<typeof change> }

/** These handlers add, so an event that counts twice or never leaves a wrong table. */
function handlersOf(tables: (topic: string) => readonly string[]) {
  async function open({ topic, payload, headers }: Change, { tx }: { readonly tx: Tx }): Promise<void> {
    for (const table of tables(topic))
      await tx.query(`insert into ${table} values ($1, $2, $3)`, [payload.id, payload.amount, headers.tenant ?? null])
  }
  async function charged({ topic, payload }: Change, { tx }: { readonly tx: Tx }): Promise<void> {
    for (const table of tables(topic))
      await tx.query(`update ${table} set amount = amount + $2 where id = $1`, [payload.id, payload.amount])
  }
  return { 'accounts.opened': open, 'cards.opened': open, charged }
}

const poolIn = (stack: AsyncDisposableStack, url: string): pg.Pool =>
  stack.adopt(new pg.Pool({ connectionString: url }), (pool) => pool.end())

function reasonOfRefusal(error: unknown): string {
  if (error instanceof OutboxError && error.code === 'OPTIONS_INVALID') return error.message
  throw error
}

export interface Bank extends AsyncDisposable {
  /** Runs a backfill, and lets the consumer handle its copies. Resolves with the reason of a refusal, or else with undefined. */
  backfill(command: Command): Promise<string | undefined>
  /** Opens a row and charges a row in each topic, and lets the consumer handle those events. */
  trade(): Promise<void>
  /** Delivers all messages of these topics again, also those that the consumer has missed. */
  deliverAll(topics: readonly Topic[]): Promise<void>
  /** Runs SQL in the consumer's database. */
  inLedger(sql: string): Promise<unknown>
  /** The consumer's tables and its inbox. */
  state(): Promise<unknown>
  /** The rows that the consumer has, and the rows that it must have if it has handled these topics and waits with the others. */
  compare(handled: readonly Topic[]): Promise<{ readonly found: object; readonly right: object }>
}

/** A producer with 20 accounts and 20 cards, which are enough keys for the check of a query, and a running consumer of this shape. */
export async function openBank({ reads, foreignKey, hasOwners, hasHeaders, past }: Shape): Promise<Bank> {
  await using stack = new AsyncDisposableStack()
  const shop = poolIn(stack, await freshDatabase(producerSql))
  const ledger = stack.use(await consumerFixture(await freshDatabase(ledgerSql)))
  if (foreignKey !== 'none')
    await ledger.pool.query(`alter table balances add primary key (id);
      alter table cards add foreign key (id) references balances on delete ${foreignKey}`)
  const tables = (topic: string): string[] =>
    topic === 'cards' ? ['cards'] : ['balances', ...(hasOwners ? ['owners'] : [])]

  const published: DeliveredEvent[] = []
  const outbox = stack.use(createOutbox({ client: fromPg(shop) }))
  const publisher = memoryPublisher(memoryBroker({ onDelivery: (event) => published.push(event) }))
  const relay = outbox.relay({ publisher, onSignal: () => undefined })
  await relay.start()

  /** Runs a statement in the table of each topic, and publishes an event for each row that it returns. */
  async function write(type: 'opened' | 'charged', statement: (topic: Topic) => string): Promise<void> {
    await outbox.transaction(async (tx) => {
      for (const topic of reads) {
        const { rows } = await tx.query<{ id: number }>(statement(topic))
        const shared = { topic, type: type === 'opened' ? `${topic}.opened` : type }
        const headersOf = (id: number) => (hasHeaders ? { tenant: String(id % 2) } : {})
        await outbox.enqueue(
          tx,
          rows.map((payload) => ({ ...shared, key: payload.id, payload, headers: headersOf(payload.id) })),
        )
      }
    })
  }
  const open = (rows: number) =>
    write('opened', (topic) => `insert into ${topic} (amount) select 100 from generate_series(1, ${rows}) returning *`)
  const charge = () =>
    write('charged', (topic) => `update ${topic} set amount = amount + 7 where id = 3 returning id, 7 amount`)

  await open(20)
  await relay.drain()
  let delivered = past === 'waits' ? published.length : 0
  const receiver = { ...handReceiver(), isEphemeral: false }
  const typed = { events, handlers: handlersOf(tables) } as never as object
  const replica = await ledger.started({ ...typed, receiver, leaseMs: 1500, maxAttempts: 1 })

  /** The accounts come first, because a card refers to its account. */
  async function deliver(from: number, topics = reads): Promise<void> {
    await relay.drain()
    delivered = published.length
    for (const topic of topics) {
      const ofTopic = published.slice(from).filter((event) => event.topic === topic)
      await receiver.store(ofTopic.map((event) => message('', event)))
      await replica.drain()
    }
  }
  async function trade(): Promise<void> {
    await open(1)
    await charge()
    await deliver(delivered)
  }
  await trade()

  const rowsOf = async (pool: pg.Pool, from: string): Promise<string[]> =>
    (await pool.query<object>(from)).rows.map((row) => Object.values(row).join(' '))
  const owned = stack.move()
  return {
    async backfill({ topics, queries, reset, address, trustReset = false }) {
      await using own = new AsyncDisposableStack()
      const inboxPool = address === 'operator' ? poolIn(own, await asOperator(ledger)) : ledger.pool
      const refusal = await backfillConsumer(
        { client: fromPg(address === 'wrong outbox' ? ledger.pool : shop) },
        { client: fromPg(inboxPool), schema: 'inbox_billing' },
        {
          actor: 'jane',
          topic: topics,
          trustReset,
          ...(queries.length > 0 && { query: queries }),
          ...(reset !== undefined && { reset }),
        },
      ).then(() => undefined, reasonOfRefusal)
      await replica.drain()
      return refusal
    },
    trade,
    deliverAll: (topics) => deliver(0, topics),
    inLedger: (sql) => ledger.pool.query(sql),
    state: () => stateOf(ledger.pool, ['balances', 'owners', 'cards']),
    async compare(handled) {
      const strays = `select topic, key, last_error from inbox_billing.events where status in ('held', 'failed')
        union all select topic, key, null from outbox.events`
      const found: Record<string, unknown[]> = { strays: await rowsOf(ledger.pool, strays) }
      const right: Record<string, unknown[]> = { strays: [] }
      for (const topic of reads)
        for (const table of tables(topic)) {
          const rows = `select id, amount, ${hasHeaders ? '(id % 2)::text' : 'null'} tenant from ${topic} order by id`
          found[table] = await rowsOf(ledger.pool, `table ${table} order by id`)
          right[table] = handled.includes(topic) ? await rowsOf(shop, rows) : []
        }
      return { found, right }
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  }
}
