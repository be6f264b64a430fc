import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import {
  type Consumer,
  type ConsumerHandler,
  type ConsumerOptions,
  type ConsumerSignal,
  createConsumer,
} from '../../src/entries/consumer.ts'
import {
  type ClientOf,
  type DeliveredEvent,
  fromPg,
  type PgClient,
  type PgPool,
  type ReceivedMessage,
  type Receiver,
  type ReceiverContext,
} from '../../src/index.ts'
import { inboxHistory } from '../../src/postgres/migrations/history.ts'
import { migrationSql } from '../../src/postgres/migrations/migrate.ts'
import { tryRewriteStatement } from '../../src/postgres/schema/advisory-locks.sql.ts'
import { namesOf } from '../../src/postgres/schema/names.ts'
import { createWatch } from './watch.ts'

export type Tx = ClientOf<pg.Pool>
export type Options = Partial<ConsumerOptions<PgClient, PgPool | PgClient, Tx>>

/** The message of an event whose payload is its label. The letters of the label are its key: `a1`, `a2`, `b1`. */
export function message(label: string, more: Partial<DeliveredEvent> = {}): ReceivedMessage & DeliveredEvent {
  const event: DeliveredEvent = {
    eventId: randomUUID(),
    id: '1',
    topic: 'orders',
    key: label.replace(/\d+$/, ''),
    type: null,
    attempt: 1,
    requeues: 0,
    createdAt: new Date(),
    contentType: 'text/plain',
    headers: {},
    payload: Buffer.from(label),
    ...more,
  }
  return { ...event, raw: label, decode: () => event }
}

/** Takes the lock of a backfill or a replay in billing's inbox, until the end of the transaction. */
export const rewriteLockSql = tryRewriteStatement(namesOf('inbox_billing')).text

export const labelOf = ({ payload }: { payload: Uint8Array | null }): string => Buffer.from(payload ?? []).toString()

/** Writes the label of its event to the table `effects`. */
export const effect: ConsumerHandler<Tx> = (event, { tx }) =>
  tx.query('insert into effects (label) values ($1)', [labelOf(event)])

/** Writes its effect, and then does `more` for the event `a1`. */
export const thenForA1 =
  (more: ConsumerHandler<Tx>): ConsumerHandler<Tx> =>
  async (event, context) => {
    await effect(event, context)
    return labelOf(event) === 'a1' ? more(event, context) : undefined
  }

/** A receiver whose batches the test chooses, so that it can overlap and repeat them as any broker may. */
export function handReceiver(): Receiver & { readonly store: ReceiverContext['store'] } {
  const { changed, until } = createWatch()
  let connected: ReceiverContext | undefined
  return {
    isEphemeral: true,
    async receive(context) {
      connected = context
      changed()
      await once(context.signal, 'abort')
      connected = undefined
    },
    store: async (messages) => (await until(() => connected)).store(messages),
  }
}

export interface Replica extends Consumer {
  readonly store: ReceiverContext['store']
}

/** A database with the inbox of `billing` and a table `effects`. */
export interface ConsumerFixture extends AsyncDisposable {
  readonly url: string
  /** For the test, and the default of its replicas. */
  readonly pool: pg.Pool
  readonly signals: ConsumerSignal[]
  replica(options?: Options): Replica
  started(options?: Options): Promise<Replica>
  /** The labels in `effects`, in the order of their inserts. */
  effects(): Promise<string[]>
  /** The rows of the inbox by label. */
  rows(): Promise<Record<string, { status: string; attempts: number; error: string | null }>>
  /** Resolves when it is so, asked after each signal. */
  when(condition: () => boolean): Promise<true>
}

export const consumerSql = `${migrationSql(namesOf('inbox_billing'), inboxHistory)}
create table public.effects (position bigint generated always as identity, label text not null)`

export async function consumerFixture(given?: string): Promise<ConsumerFixture> {
  const url = given ?? (await freshDatabase(consumerSql))
  const pool = new pg.Pool({ connectionString: url, max: 40 }).on('error', () => undefined)
  const signals: ConsumerSignal[] = []
  const replicas: Replica[] = []
  const { changed, until } = createWatch()

  function replica(options: Options = {}): Replica {
    const receiver = handReceiver()
    const consumer = createConsumer({
      name: 'billing',
      client: fromPg(pool),
      db: pool,
      receiver,
      handlers: { orders: effect },
      onSignal(signal) {
        signals.push(signal)
        changed()
      },
      ...options,
    })
    const made = { ...consumer, store: receiver.store }
    replicas.push(made)
    return made
  }

  return {
    url,
    pool,
    signals,
    replica,
    async started(options) {
      const made = replica(options)
      await made.start()
      return made
    },
    async effects() {
      const { rows } = await pool.query<{ label: string }>('select label from effects order by position')
      return rows.map(({ label }) => label)
    },
    async rows() {
      const { rows } = await pool.query<{ payload: Buffer; status: string; attempts: number; error: string | null }>(
        'select payload, status, attempts, last_error error from inbox_billing.events order by id',
      )
      return Object.fromEntries(rows.map(({ payload, ...row }) => [labelOf({ payload }), row]))
    },
    when: (condition) => until(() => condition() || undefined),
    async [Symbol.asyncDispose]() {
      await Promise.all(replicas.map((each) => each.stop({ graceMs: 0 })))
      await pool.end()
    },
  }
}

/** The labels of the events that are stored as skipped, in the order of their rows. */
export async function skippedIn({ pool }: ConsumerFixture): Promise<string[]> {
  const { rows } = await pool.query<{ payload: Buffer }>(
    `select payload from inbox_billing.events where status = 'published' and failed_at is not null order by id`,
  )
  return rows.map(labelOf)
}

const foreignMessage: ReceivedMessage = {
  raw: { body: 'hello jane' },
  decode() {
    throw new Error('It has no event id')
  },
}

/**
 * Starts a replica whose handler fails for `p1`, and resolves with an inbox at rest: an unreadable message #1, `a1` #2 handled,
 * `p1` #3 held, and `p2` #4 behind it. The handler works again after `fix`.
 */
export async function poisoned(fixture: ConsumerFixture, options: Options = {}): Promise<Replica & { fix(): void }> {
  let isFixed = false
  const replica = await fixture.started({
    maxAttempts: 1,
    leaseMs: 3000,
    handlers: {
      orders(event, context) {
        if (labelOf(event) === 'p1' && !isFixed) throw new Error('no such customer')
        return effect(event, context)
      },
    },
    ...options,
  })
  const createdAt = new Date(Date.now() - 5 * 3_600_000)
  await replica.store([foreignMessage, ...['a1', 'p1', 'p2'].map((label) => message(label, { createdAt }))])
  await replica.drain()
  return { ...replica, fix: () => void (isFixed = true) }
}

/** Leaves a running replica that handles the type `paid`. Of that type `a1` #1 was skipped before, and `b1` #2 is handled. */
export async function withSkipped(fixture: ConsumerFixture): Promise<void> {
  const before = await fixture.started({ handlers: { placed: effect, paid: null } })
  await before.store([message('a1', { type: 'paid' })])
  await before.drain()
  await before.stop()
  const after = await fixture.started({ handlers: { paid: effect } })
  await after.store([message('b1', { type: 'paid' })])
  await after.drain()
}
