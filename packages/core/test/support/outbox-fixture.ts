import pg from 'pg'
import type { WatchedOutbox } from '../../src/entries/watch.ts'
import {
  createOutbox,
  type EventInput,
  type Failure,
  fromPg,
  type Operator,
  type Outbox,
  type OutboxEvent,
  type PgClient,
  type PgPool,
  type Publisher,
  type Relay,
  type RelayOptions,
  type RelaySignal,
  type SqlClient,
} from '../../src/index.ts'
import { namesOf } from '../../src/postgres/schema/names.ts'
import { type Limits, usualLimits } from '../../src/relay/limits.ts'
import { readRelayOptions } from '../../src/relay/relay-options.ts'
import { createRelay } from '../../src/relay/relay.ts'
import { freshOutbox } from './fresh-outbox.ts'
import { testPublisher } from './test-publisher.ts'
import { createWatch } from './watch.ts'

/** An outbox with a pool, an operator and relays, and what those relays signalled and delivered. */
export interface OutboxFixture extends AsyncDisposable {
  readonly url: string
  readonly pool: pg.Pool
  readonly outbox: Outbox<PgClient, PgPool | PgClient>
  /** Payload texts in the order of delivery. */
  readonly delivered: string[]
  readonly events: OutboxEvent[]
  readonly signals: RelaySignal[]
  readonly operator: Operator
  /** What the functions of `@inorder/core/watch` take. */
  readonly watched: WatchedOutbox
  relay(options?: Partial<RelayOptions>): Relay
  /** Starts a relay with other internal limits and without a sweep. The test has to stop it. */
  limited(limits: Partial<Limits>, options?: Partial<RelayOptions>): Promise<Relay>
  /** Resolves when a relay has the answer to a poll that it sent after this call. */
  polled(): Promise<void>
  /** Starts a relay that has read all its slots: from now on it learns of events only from its polls. */
  polling(options?: Partial<RelayOptions>): Promise<Relay>
  enqueue(...events: Partial<EventInput>[]): Promise<void>
  /** Resolves with the first signal, past or future, for which the predicate holds. */
  signal(predicate: (signal: RelaySignal) => boolean): Promise<RelaySignal>
  /** Resolves when it is so, asked once after each signal and each delivery. */
  when(condition: () => boolean): Promise<true>
  /** Resolves when `count` events were delivered. */
  deliveries(count: number): Promise<readonly string[]>
  states(): Promise<Record<string, number>>
  /** All rows of the outbox, to compare two moments. */
  contents(): Promise<unknown>
}

/** How the broker answers for an event; undefined acknowledges it. */
export type Answer = (event: OutboxEvent, tries: number) => Failure | undefined | Promise<Failure | undefined>

export type FixtureClient = SqlClient<PgClient, PgPool | PgClient>

export interface FixtureOptions {
  readonly publisher?: Partial<Publisher>
  /** Replaces the client of the outbox, to disturb it. */
  readonly alter?: (client: FixtureClient) => FixtureClient
  /** A database on another server than the shared one. It is migrated first. */
  readonly url?: string
  readonly schema?: string
}

export async function outboxFixture(
  answer: Answer = () => undefined,
  { publisher = {}, alter = (client) => client, url: given, schema = 'outbox' }: FixtureOptions = {},
): Promise<OutboxFixture> {
  const url = given ?? (await freshOutbox())
  const pool = new pg.Pool({ connectionString: url, max: 40 })
  pool.on('error', () => undefined)
  const client = alter(fromPg(pool))
  const outbox = createOutbox({ client, schema })
  if (given !== undefined) await outbox.migrate()
  const delivered: string[] = []
  const events: OutboxEvent[] = []
  const signals: RelaySignal[] = []
  const { changed, until } = createWatch()
  const tries = new Map<string, number>()
  const broker = testPublisher(async (run) => {
    let acknowledged = 0
    for (const event of run) {
      const number = (tries.get(event.eventId) ?? 0) + 1
      tries.set(event.eventId, number)
      const failure = await answer(event, number)
      if (failure !== undefined) return { acknowledged, failure }
      delivered.push(Buffer.from(event.payload ?? []).toString())
      events.push(event)
      changed()
      acknowledged += 1
    }
    return { acknowledged }
  }, publisher)

  const observed = ({ onSignal, ...options }: Partial<RelayOptions> = {}): RelayOptions => ({
    publisher: broker,
    ...options,
    onSignal(signal) {
      signals.push(signal)
      changed()
      onSignal?.(signal)
    },
  })
  const relay: OutboxFixture['relay'] = (options) => outbox.relay(observed(options))

  return {
    url,
    pool,
    outbox,
    delivered,
    events,
    signals,
    operator: outbox.operator({ actor: 'jane' }),
    watched: { client: fromPg(pool) },
    relay,
    async limited(limits, options) {
      const settings = readRelayOptions(observed({ sweepIntervalMs: 3_600_000, ...options }))
      const started = createRelay({
        client,
        names: namesOf(schema),
        settings,
        limits: { ...usualLimits, ...limits },
      })
      await started.start()
      return started
    },
    async polled() {
      const earlier = signals.length
      await until(() => signals.slice(earlier).filter(({ kind }) => kind === 'found')[1])
    },
    async polling(options = {}) {
      const started = relay({ sweepIntervalMs: 3_600_000, ...options })
      const earlier = signals.length
      await started.start()
      await until(() => signals.slice(earlier).find(({ kind }) => kind === 'idle'))
      return started
    },
    async enqueue(...inputs) {
      await outbox.transaction(pool, (tx) =>
        outbox.enqueue(
          tx,
          inputs.map((input) => ({ topic: 'orders', key: 'k', ...input, payload: asBytes(input.payload) })),
        ),
      )
    },
    signal: (predicate) => until(() => signals.find(predicate)),
    when: (condition) => until(() => condition() || undefined),
    deliveries: (count) => until(() => (delivered.length >= count ? delivered : undefined)),
    async states() {
      const { rows } = await pool.query<{ status: string; count: string }>(
        'select status, count(*) from outbox.events group by status',
      )
      return Object.fromEntries(rows.map(({ status, count }) => [status, Number(count)]))
    },
    async contents() {
      const tables = ['events', 'failures', 'holds', 'audit', 'settings']
      const read = (table: string) => pool.query<object>(`select t.xmin, t.xmax, t.* from outbox.${table} t order by 3`)
      return Promise.all(tables.map(async (table) => (await read(table)).rows))
    },
    async [Symbol.asyncDispose]() {
      await outbox.close()
      await pool.end()
    },
  }
}

function asBytes(payload: unknown): unknown {
  return typeof payload === 'string' ? Buffer.from(payload) : payload
}

/** Inserts events in any state. The columns are SQL, in which `n` counts from 1. */
export async function insertEvents(
  pool: pg.Pool,
  count: number,
  columns: Readonly<Record<string, string>>,
): Promise<string[]> {
  const all = { topic: `'orders'`, key: `'k'`, payload: `convert_to(n::text, 'UTF8')`, ...columns }
  const { rows } = await pool.query<{ id: string }>(
    `insert into outbox.events (${Object.keys(all).join(', ')}) select ${Object.values(all).join(', ')} from generate_series(1, ${count}) n order by n returning id`,
  )
  return rows.map(({ id }) => id)
}

/** Columns of a failed event. */
export const failed: Readonly<Record<string, string>> = {
  status: `'failed'`,
  attempts: '10',
  failed_at: 'now()',
  last_error: `'the broker says no'`,
}

/** Columns of an event that was published a minute ago. */
export const published: Readonly<Record<string, string>> = {
  status: `'published'`,
  published_at: `now() - interval '1 minute'`,
}
