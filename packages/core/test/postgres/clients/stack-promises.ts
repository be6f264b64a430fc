import { randomUUID } from 'node:crypto'
import { inspect } from 'node:util'
import { available, freshDatabase, type ServerName, startPgBouncer } from '@inorder/harness'
import { expect, it } from 'vitest'
import { createConsumer } from '../../../src/entries/consumer.ts'
import { createInbox, createOutbox, readJson } from '../../../src/index.ts'
import { consumerSql, handReceiver } from '../../support/consumer-fixture.ts'
import { outboxSql } from '../../support/fresh-outbox.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import { startLaggingPgpool } from '../../support/lagging-pgpool.ts'
import { type Library, type OpenLibrary, patientPool } from './library.ts'

const keys = ['a', 'b', 'c', 'd', 'e', 'f']
const numbers = Array.from({ length: 12 }, (_, number) => number)

/** Every third payload is too large to come with its row, so relay and consumer load it separately. */
const payloadOf = (number: number): string => String(number).padEnd(number % 3 === 0 ? 5000 : 0)

const tablesSql = `${outboxSql}; ${consumerSql};
create table public.orders (key text, number int);
create table public.accounts as select owner, key, '' history
  from unnest(array['handler', 'processOnce']) owner, unnest('{${keys.join()}}'::text[]) key`

interface Stack {
  readonly needs?: ServerName
  /** The option `listen` of the relay and the consumer, if `hosting.md` asks for it. */
  readonly listen?: false
  /** Creates the tables, and returns the URL for the application and the direct URL for the judge. */
  start(open: AsyncDisposableStack): Promise<{ url: string; direct: string }>
}

function withPort(direct: string, port: number): { url: string; direct: string } {
  return { url: Object.assign(new URL(direct), { port: String(port) }).href, direct }
}

const stacks = {
  'on a direct connection': {
    async start() {
      const url = await freshDatabase(tablesSql)
      return { url, direct: url }
    },
  },
  'behind PgBouncer with four server connections': {
    needs: 'pgbouncer',
    async start(open) {
      const direct = await freshDatabase(tablesSql)
      return withPort(direct, open.use(await startForgetfulPooler(direct, 4)).port)
    },
  },
  'behind Pgpool-II with a lagging standby': {
    needs: 'pgpool',
    listen: false,
    start: (open) => startLaggingPgpool(open, { onBoth: tablesSql }),
  },
} satisfies Record<string, Stack>

export type StackName = keyof typeof stacks
export const stackNames = Object.keys(stacks) as StackName[]

/** Starts a PgBouncer in transaction mode that keeps no prepared statements, and uses its server connections in turn. */
export function startForgetfulPooler(url: string, size: number): ReturnType<typeof startPgBouncer> {
  // With its own pool, Prisma 8 sends the startup parameter `options`, which PgBouncer 1.18 refuses by default.
  const settings = { default_pool_size: String(size), server_round_robin: '1', ignore_startup_parameters: 'options' }
  return startPgBouncer({ port: Number(new URL(url).port), settings, keepsStatements: false })
}

/** Reads the history of an account, and writes it back with one more number. A stale read or a repeated call spoils the history. */
async function append(library: Library, tx: unknown, owner: string, key: string, number: number): Promise<void> {
  const account = `owner = '${owner}' and key = '${key}'`
  // Each library returns its rows in another form, so the value has marks around it.
  const answer = await library.run(tx, `select concat('<', history, '>') history from accounts where ${account}`)
  const [, history] = /<([\d ]*)>/.exec(inspect(answer, { depth: 4 })) ?? []
  await library.run(tx, `update accounts set history = '${history ?? 'unread'} ${number}' where ${account}`)
}

/**
 * One row of the table of stacks. Writers, a relay, a consumer and `processOnce` work at the same time, each with its own pool of
 * the library. Only the business tables judge the outcome.
 */
export function stackPromise(name: string, stackName: StackName, openLibrary: OpenLibrary): void {
  const stack: Stack = stacks[stackName]
  const { listen = true } = stack
  it.skipIf(stack.needs !== undefined && !available(stack.needs))(
    `${name} ${stackName}: every resolved call has committed, and each effect happens once and in order`,
    async () => {
      await using open = new AsyncDisposableStack()
      const { url, direct } = await stack.start(open)
      const judge = patientPool(direct, 1)
      open.defer(() => judge.end())
      async function connect(): Promise<Library> {
        const library = await openLibrary(url, 10)
        open.defer(() => library.close())
        return library
      }
      const [shop, relaying, billing] = [await connect(), await connect(), await connect()]

      const receiver = handReceiver()
      const consumer = createConsumer({
        name: 'billing',
        client: billing.client,
        db: billing.db,
        receiver,
        listen,
        handlers: {
          orders: (event, { tx }) => append(billing, tx, 'handler', event.key ?? '', Number(readJson(event))),
        },
      })
      await open.use(consumer).start()
      const publisher = testPublisher(async (events) => {
        await receiver.store(events.map((event) => ({ raw: event.eventId, decode: () => event })))
        return { acknowledged: events.length }
      })
      await open
        .use(createOutbox({ client: relaying.client }))
        .relay({ publisher, listen })
        .start()

      const outbox = open.use(createOutbox({ client: shop.client }))
      const inbox = createInbox({ client: shop.client })
      async function write(key: string): Promise<void> {
        for (const number of numbers) {
          await outbox.transaction(shop.db, async (tx) => {
            await shop.run(tx, `insert into orders values ('${key}', ${number})`)
            await outbox.enqueue(tx, { topic: 'orders', key, payload: payloadOf(number) })
          })
          const claim = { consumer: 'mail', eventId: randomUUID() }
          const process = (): Promise<unknown> =>
            outbox.transaction(shop.db, (tx) =>
              inbox.processOnce(tx, claim, () => append(shop, tx, 'processOnce', key, number)),
            )
          await Promise.all([process(), process()])
        }
      }
      await Promise.all(keys.map(write))

      const histories = async (sql: string): Promise<string[]> =>
        (await judge.query<{ history: string }>(`${sql} order by key`)).rows.map(({ history }) => history.trim())
      const whole = keys.map(() => numbers.join(' '))
      const ordersSql = `select string_agg(number::text, ' ' order by number) history from orders group by key`
      expect(await histories(ordersSql), 'the orders').toEqual(whole)
      expect(await histories(`select history from accounts where owner = 'processOnce'`), 'processOnce').toEqual(whole)
      const handled = (): Promise<string[]> => histories(`select history from accounts where owner = 'handler'`)
      await expect
        .poll(() => consumer.counts().handled, { timeout: 60_000 })
        .toBeGreaterThanOrEqual(keys.length * numbers.length)
      await consumer.stop()
      expect(await handled(), 'the handlers').toEqual(whole)
    },
  )
}
