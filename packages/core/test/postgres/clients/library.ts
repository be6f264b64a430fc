import pg from 'pg'
import { type ConsumerHandler, type ConsumerOptions, createConsumer } from '../../../src/entries/consumer.ts'
import { createOutbox, type EventInput, type Outbox, type SqlClient } from '../../../src/index.ts'
import { handReceiver, message } from '../../support/consumer-fixture.ts'
import { freshOutbox } from '../../support/fresh-outbox.ts'

/** An opened database library, as the shared tests use it. They do not depend on its type of transaction. */
export interface Library {
  readonly client: SqlClient<unknown, unknown>
  /** The same without the other client that lends it sessions, where it needs one. */
  readonly alone?: SqlClient<unknown, unknown>
  /** The first argument of `outbox.transaction`. */
  readonly db: unknown
  /** Opens a transaction as an application does that has never heard of an outbox. */
  begin(work: (tx: unknown) => Promise<void>): Promise<unknown>
  /** Writes a business row the way the library likes it best. */
  insertOrder(tx: unknown, id: number): Promise<unknown>
  run(tx: unknown, sql: string): Promise<unknown>
  /** What `enqueue` must refuse, with the code. */
  readonly outside: Record<string, readonly [code: string, handle: unknown]>
  close(): Promise<void>
}

/** What a library can do, known before it is opened. */
export interface Features {
  /** Opens a savepoint in a transaction and gives the handle for it. Absent where the library has none. */
  readonly savepoints?: (tx: unknown, work: (tx: unknown) => Promise<void>) => Promise<unknown>
  /** Its methods that end a transaction. */
  readonly ends?: Record<string, (tx: unknown) => unknown>
  /** Its statements pass no code of ours, so one that follows a ROLLBACK in SQL commits on its own. */
  readonly isUnguarded?: true
  /** Its savepoints pass on the handle of their transaction, so only those of `outbox.transaction` have their own. */
  readonly sharesHandle?: true
  /** The library refuses the statements of a transaction while one of its savepoints is open. */
  readonly refusesDuringSavepoint?: true
  /** A query for this order that runs only when it is awaited. */
  readonly lazyInsert?: (tx: unknown, id: number) => unknown
  /** Makes the library itself fail the transaction after the work, on a sound connection. With the text of its error. */
  readonly failsAtCommit?: readonly [cause: (tx: unknown) => unknown, error: RegExp]
  /** Prepares to insert the order 1 by a detour, and returns the function that sends it. */
  readonly detour?: (tx: unknown) => () => PromiseLike<unknown>
  /** Reads the first row of a long stream, and leaves it open. */
  readonly openStream?: (tx: unknown) => Promise<unknown>
  /** Opens the library with a hook of the application, which the library awaits before it sends a statement. */
  readonly withHook?: (hook: () => Promise<unknown>) => OpenLibrary
  /** Whether it opens its own sessions, or another client must. */
  readonly sessions: 'own' | 'lent'
}

/** Opens a library on a database, with a pool of at most `max` connections. */
export type OpenLibrary = (url: string, max: number) => Promise<Library>

/** An application with a table `orders` next to its outbox, written with one library and read with another. */
export interface Shop extends AsyncDisposable {
  readonly url: string
  readonly library: Library
  readonly outbox: Outbox
  /** Looks from outside. */
  readonly admin: pg.Pool
  /** How many orders and events there are, and afterwards none. */
  take(): Promise<{ orders: number; events: number }>
}

export const event: EventInput = { topic: 'orders', key: 'a', payload: 1 }

export async function openShop(open: OpenLibrary, max = 3): Promise<Shop> {
  const url = await freshOutbox()
  const admin = new pg.Pool({ connectionString: url, max: 4 })
  await admin.query('create table orders (id bigint primary key)')
  const library = await open(url, max)
  const outbox = createOutbox({ client: library.client })
  return {
    url,
    library,
    outbox,
    admin,
    async take() {
      const { rows } = await admin.query<{ orders: number; events: number }>(
        'select (select count(*)::int from orders) orders, (select count(*)::int from outbox.events) events',
      )
      await admin.query('truncate orders, outbox.events')
      return rows[0] ?? { orders: -1, events: -1 }
    },
    async [Symbol.asyncDispose]() {
      await outbox.close()
      await library.close()
      await admin.end()
    },
  }
}

/** A started consumer that has received messages with these labels. */
export async function consume(
  { library: { client, db } }: Shop,
  labels: readonly string[],
  orders: ConsumerHandler<unknown>,
  options: Partial<ConsumerOptions<unknown, unknown, unknown>> = {},
) {
  const receiver = handReceiver()
  const handlers = { orders }
  const consumer = createConsumer({ name: 'billing', client, db, receiver, handlers, backoffMinMs: 1, ...options })
  await consumer.migrate()
  await consumer.start()
  await receiver.store(labels.map((label) => message(label)))
  return consumer
}

export async function orderIds({ admin }: Shop): Promise<number[]> {
  return (await admin.query<{ id: number }>('select id::int from orders order by id')).rows.map(({ id }) => id)
}

/** A pool that ignores the errors of its idle connections, also if Inorder never gets it. */
export function patientPool(url: string, max: number): pg.Pool {
  const pool = new pg.Pool({ connectionString: url, max })
  pool.on('error', () => undefined)
  return pool
}
