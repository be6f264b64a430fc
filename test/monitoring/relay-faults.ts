import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createOutbox, fromPg, type Receiver } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { until } from '@inorder/harness'
import { aroundStatements, purposeOf } from '../../packages/core/test/support/around-statements.ts'
import type { TelemetryFixture } from '../../packages/telemetry/test/telemetry-fixture.ts'
import { valueOf } from '../../packages/telemetry/test/value-of.ts'
import type { ScrapeOptions } from './promtool-series.ts'

/** The scrapes, and how the series continue after them. */
export interface Seen {
  readonly scrapes: readonly string[]
  readonly options?: Partial<ScrapeOptions>
}

export interface RelayFault {
  readonly alertname: string
  readonly when: string
  /** Of the sampled outbox. Default `outbox`. */
  readonly schema?: string
  /** Causes the fault with a real relay and a real database, and scrapes. */
  readonly bringAbout: (fixture: TelemetryFixture) => Promise<Seen>
}

const minute = 60

/** Scrapes until a series matches the predicate. */
async function scrape(
  fixture: TelemetryFixture,
  series: string,
  isReached: (value: number) => boolean,
  labels: Readonly<Record<string, string>> = {},
): Promise<string> {
  return until(
    async () => {
      const text = await fixture.metrics()
      const value = valueOf(text, series, labels)
      // A process reports its sample of the backlog only for a short time.
      if (valueOf(text, 'outbox_relays_alive') === undefined)
        throw new Error(`No process samples the backlog:\n${text}`)
      if (value === undefined || !isReached(value)) throw new Error(`${series} is ${value ?? 'missing'}:\n${text}`)
      return text
    },
    { timeoutMs: 20_000 },
  )
}

/** Scrapes again after the relay has polled once more. */
async function later(fixture: TelemetryFixture, text: string): Promise<string> {
  const polls = valueOf(text, 'outbox_find_duration_seconds_count') ?? 0
  return scrape(fixture, 'outbox_find_duration_seconds_count', (value) => value > polls)
}

/** Writes events that look as if they had been pending for this many seconds. */
async function enqueue({ outbox, pool }: TelemetryFixture, count = 1, seconds = 0): Promise<void> {
  const events = Array.from({ length: count }, () => ({ topic: 'orders', key: 'order-7', payload: 1 }))
  const session = await pool.connect()
  await session.query('begin')
  const ids = (await outbox.enqueue(session, events)).map(({ id }) => id)
  const age = 'update outbox.events set ready_at = ready_at - make_interval(secs => $2) where id = any($1)'
  await session.query(age, [ids, seconds])
  await session.query('commit')
  session.release()
}

/** Starts a relay that runs until the fixture closes. */
async function startRelay(fixture: TelemetryFixture): Promise<void> {
  await fixture.outbox.relay({ publisher: fixture.publisher() }).start()
}

const acknowledged = { outcome: 'acknowledged' }

/** No fault: a relay that has published and keeps polling. */
export async function withoutFault(fixture: TelemetryFixture): Promise<Seen> {
  await startRelay(fixture)
  await enqueue(fixture, 5)
  await scrape(fixture, 'outbox_publish_attempts_total', (value) => value === 5, acknowledged)
  const first = await scrape(fixture, 'outbox_relays_alive', (value) => value === 1)
  return { scrapes: [first, await later(fixture, first)] }
}

/** Runs a consumer until a series is above 0. */
async function consumeUntil(
  fixture: TelemetryFixture,
  receiver: Receiver,
  series: string | readonly [string, string],
  labels: Readonly<Record<string, string>> = {},
): Promise<Seen> {
  await using consumer = createConsumer({
    name: 'billing',
    client: fromPg(fixture.pool),
    db: fixture.pool,
    receiver,
    handlers: { orders: () => undefined },
    onSignal: () => undefined,
  })
  await consumer.migrate()
  await consumer.start()
  let first = await scrape(fixture, 'outbox_relays_alive', (value) => value === 1)
  for (const each of [series].flat()) first = await scrape(fixture, each, (value) => value > 0, labels)
  return { scrapes: [first, await later(fixture, first)] }
}

/** A consumer has had an event of a topic with an unknown past for over a minute, and waits for its backfill. */
export function lateConsumer(fixture: TelemetryFixture): Promise<Seen> {
  const receive: Receiver['receive'] = async ({ signal }) => {
    await fixture.pool.query(`insert into inbox_billing.events (topic, key, payload, outbox_id, origin, offered_at, ready_at)
      values ('orders', 'order-7', '1', 5000, '0@1767312379536123', 'infinity', now() - interval '61 s')`)
    await once(signal, 'abort')
  }
  return consumeUntil(fixture, { receive }, ['outbox_breaker_open', 'outbox_oldest_unpaused_age_seconds'])
}

export const relayFaults: readonly RelayFault[] = [
  {
    alertname: 'OutboxBreakerOpen',
    when: 'a replica has stepped aside, and another replica has handled its events',
    schema: 'inbox_billing',
    async bringAbout(fixture) {
      const receive: Receiver['receive'] = async ({ signal }) => {
        await once(signal, 'abort')
      }
      const options = {
        name: 'billing',
        client: fromPg(fixture.pool),
        receiver: { receive },
        concurrency: 1,
        leaseMs: 3000,
      }
      await using well = createConsumer({ ...options, handlers: { orders: () => undefined } })
      await using sick = createConsumer({ ...options, handlers: { orders: () => Promise.reject(new Error('no')) } })
      await sick.migrate()
      for (const replica of [sick, well]) await replica.start()
      await fixture.pool.query(
        `insert into inbox_billing.events (topic, key, payload) select 'orders', n, '1' from generate_series(1, 16) n`,
      )
      await until(() => assert.equal(well.counts().handled, 16), { timeoutMs: 60_000 })
      const first = await scrape(fixture, 'outbox_oldest_pending_age_seconds', (value) => value === 0)
      return { scrapes: [first, await later(fixture, first)] }
    },
  },
  {
    alertname: 'OutboxConsumerNotReceiving',
    when: 'the receiver of a consumer cannot connect',
    schema: 'inbox_billing',
    bringAbout(fixture) {
      const refused = (): Promise<void> => Promise.reject(new Error('connect ECONNREFUSED'))
      return consumeUntil(fixture, { check: refused, receive: refused }, 'outbox_receiver_status', {
        status: 'connecting',
      })
    },
  },
  {
    alertname: 'OutboxConsumerStalled',
    when: 'a receiver counts messages, and brings none',
    schema: 'inbox_billing',
    bringAbout(fixture) {
      const receive: Receiver['receive'] = async ({ countWith, signal }) => {
        countWith?.(async () => [{ where: 'the queue billing', messages: 499 }])
        await once(signal, 'abort')
      }
      return consumeUntil(fixture, { receive }, 'outbox_broker_stalled_seconds')
    },
  },
  {
    alertname: 'OutboxConsumerGroupShared',
    when: 'a member of the group is no replica of the inbox',
    schema: 'inbox_billing',
    bringAbout(fixture) {
      const receive: Receiver['receive'] = async ({ members, signal }) => {
        const heartbeat = setInterval(() => members?.see([{ id: 'staging', idleMs: 0 }]), 500)
        await once(signal, 'abort').finally(() => clearInterval(heartbeat))
      }
      return consumeUntil(fixture, { receive }, 'outbox_broker_group_shared')
    },
  },
  {
    alertname: 'OutboxPendingTooOld',
    when: 'no relay serves the topic',
    async bringAbout(fixture) {
      await fixture.outbox.relay({ publisher: fixture.publisher(), topics: ['bills'] }).start()
      await enqueue(fixture, 1, 61)
      const first = await scrape(fixture, 'outbox_oldest_pending_age_seconds', (value) => value > minute)
      return { scrapes: [first, await later(fixture, first)] }
    },
  },
  {
    alertname: 'OutboxEventFailed',
    when: 'the broker permanently rejects an event',
    async bringAbout(fixture) {
      fixture.broker.reject({ topic: 'orders' }, { as: 'permanent' })
      await fixture.outbox.relay({ publisher: fixture.publisher(), onExhausted: 'skip' }).start()
      await enqueue(fixture)
      const first = await scrape(fixture, 'outbox_events', (value) => value === 1, { state: 'failed' })
      return { scrapes: [first, await later(fixture, first)] }
    },
  },
  {
    alertname: 'OutboxEventFailed',
    when: 'an event is held and blocks its key',
    async bringAbout(fixture) {
      fixture.broker.reject({ topic: 'orders' }, { as: 'permanent' })
      await startRelay(fixture)
      await enqueue(fixture)
      const first = await scrape(fixture, 'outbox_events', (value) => value === 1, { state: 'held' })
      return { scrapes: [first, await later(fixture, first)] }
    },
  },
  {
    alertname: 'OutboxLaneBlocked',
    when: 'the broker keeps rejecting an event',
    async bringAbout(fixture) {
      fixture.broker.reject({ topic: 'orders' })
      await startRelay(fixture)
      await enqueue(fixture, 3)
      await scrape(fixture, 'outbox_blocked_lanes', (value) => value === 1)
      await fixture.pool.query(`update outbox.failures set at = at - interval '6 min'`)
      const first = await scrape(fixture, 'outbox_oldest_blocked_lane_age_seconds', (value) => value > 5 * minute)
      return { scrapes: [first, await later(fixture, first)] }
    },
  },
  {
    alertname: 'OutboxLaneBlocked',
    when: 'an operator has paused the topic',
    async bringAbout(fixture) {
      await fixture.outbox.operator({ actor: 'the test' }).pause({ topic: 'orders' }, { reason: 'a repair' })
      await fixture.pool.query(`update outbox.holds set held_at = held_at - interval '6 min'`)
      await enqueue(fixture, 1, 5 * minute)
      await startRelay(fixture)
      const first = await scrape(fixture, 'outbox_oldest_pending_age_seconds', (value) => value > minute)
      return { scrapes: [first, await later(fixture, first)] }
    },
  },
  {
    alertname: 'OutboxRelayNotFinding',
    when: 'the database does not answer polls',
    async bringAbout(fixture) {
      let answers = true
      let closeConnection = (): void => undefined
      const silence = new Promise<never>((_, reject) => {
        closeConnection = () => {
          reject(new Error('the connection was closed'))
        }
      })
      silence.catch(() => undefined)
      let notice = (): void => undefined
      const isAsked = new Promise<void>((resolve) => {
        notice = resolve
      })
      const client = aroundStatements(fromPg(fixture.pool), (statement, run) => {
        if (answers || purposeOf(statement) !== 'find') return run()
        notice()
        return silence
      })
      const relay = createOutbox({ client }).relay({ publisher: fixture.publisher() })
      await relay.start()
      await scrape(fixture, 'outbox_find_duration_seconds_count', (value) => value > 0)
      answers = false
      await enqueue(fixture, 2)
      // Until then an earlier statement may still be answered.
      await isAsked
      const first = await scrape(fixture, 'outbox_events', (value) => value >= 1, { state: 'ready' })
      const age = valueOf(first, 'outbox_oldest_pending_age_seconds') ?? 0
      const second = await scrape(fixture, 'outbox_oldest_pending_age_seconds', (value) => value > age)
      closeConnection()
      await relay.stop()
      return { scrapes: [first, second] }
    },
  },
  {
    alertname: 'OutboxDeliverySlow',
    when: 'events are published ten seconds late',
    async bringAbout(fixture) {
      await startRelay(fixture)
      await enqueue(fixture, 10, 10)
      const first = await scrape(fixture, 'outbox_delivery_lag_seconds_count', (value) => value === 10)
      await enqueue(fixture, 10, 10)
      return { scrapes: [first, await scrape(fixture, 'outbox_delivery_lag_seconds_count', (value) => value === 20)] }
    },
  },
  {
    alertname: 'OutboxRetentionStalled',
    when: 'no relay has deleted events past their retention',
    async bringAbout(fixture) {
      await startRelay(fixture)
      await enqueue(fixture)
      await scrape(fixture, 'outbox_publish_attempts_total', (value) => value === 1, acknowledged)
      await until(
        async () => {
          const { rowCount } = await fixture.pool.query(
            `update outbox.events set published_at = now() - interval '7 days 2 hours' where status = 'published'`,
          )
          if (rowCount !== 1) throw new Error('The event is not published yet')
        },
        { timeoutMs: 20_000 },
      )
      const first = await scrape(fixture, 'outbox_retention_overdue_seconds', (value) => value > 60 * minute)
      return { scrapes: [first, await later(fixture, first)] }
    },
  },
  {
    alertname: 'OutboxLongTransaction',
    when: 'a transaction stays open',
    async bringAbout(fixture) {
      const session = await fixture.pool.connect()
      await session.query('begin')
      await session.query('select pg_current_xact_id()')
      await startRelay(fixture)
      const first = await scrape(fixture, 'outbox_oldest_transaction_age_seconds', (value) => value > 0.5)
      const scrapes = [first, await later(fixture, first)]
      await session.query('rollback')
      session.release()
      return { scrapes, options: { ageing: { names: ['outbox_oldest_transaction_age_seconds'], seconds: minute } } }
    },
  },
  {
    alertname: 'OutboxBreakerOpen',
    when: 'the broker is down since before the relay started',
    async bringAbout(fixture) {
      fixture.broker.unavailable()
      await startRelay(fixture)
      await enqueue(fixture, 3)
      // A relay that had to register again has a second series, and the first one stays at 0.
      const first = await until(
        async () => {
          const text = await fixture.metrics()
          if (!/^outbox_breaker_open\{.*\} [1-9]/m.test(text)) throw new Error(`No breaker is open:\n${text}`)
          // A series that begins with the second scrape has no rate.
          if (valueOf(text, 'outbox_find_duration_seconds_count') === undefined) throw new Error('No poll is counted')
          return text
        },
        { timeoutMs: 20_000 },
      )
      return { scrapes: [first, await later(fixture, first)] }
    },
  },
  {
    alertname: 'OutboxMetricsMissing',
    when: 'the process of the only relay ends',
    async bringAbout(fixture) {
      return { ...(await withoutFault(fixture)), options: { afterwards: 'disappears' } }
    },
  },
  {
    alertname: 'OutboxMetricsMissing',
    when: 'relays run, but no process samples the backlog',
    async bringAbout(fixture) {
      const { scrapes } = await withoutFault(fixture)
      await fixture.telemetry.close()
      return { scrapes: [...scrapes, await fixture.metrics()] }
    },
  },
]
