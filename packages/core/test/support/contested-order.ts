import type pg from 'pg'
import { expect, onTestFinished } from 'vitest'
import { createOutbox, fromPg, readJson } from '../../src/index.ts'
import { consumerFixture, message, type Options } from './consumer-fixture.ts'
import { testPublisher } from './test-publisher.ts'

type Request = () => Promise<unknown>

/** A database with the order 7, an outbox and a consumer. It is closed when the test ends. */
export interface ContestedOrder {
  readonly url: string
  readonly pool: pg.Pool
  /** Stops the first request right after its enqueue, until the second request has ended or waits for a lock. */
  contest(first: Request, second: Request): Promise<void>
  status(): Promise<string | undefined>
  /** Carries all events to a consumer, and returns its table of effects. By default an effect is the event's type, or else its status. */
  consume(options?: Options): Promise<string[]>
}

const tablesSql = `create table orders (id int primary key, status text not null, address text);
create function stop_first() returns trigger language plpgsql as 'begin perform pg_advisory_xact_lock(7); return null; end';
create trigger stop_first after insert on outbox.events for each row when (new.id = 1) execute function stop_first()`
const waitingSql = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`

export async function contestedOrder(status: string): Promise<ContestedOrder> {
  const billing = await consumerFixture()
  const { url, pool } = billing
  const outbox = createOutbox({ client: fromPg(pool) })
  onTestFinished(() => outbox.close().then(() => billing[Symbol.asyncDispose]()))
  await outbox.migrate()
  await pool.query(tablesSql)
  await pool.query('insert into orders values (7, $1)', [status])
  return {
    url,
    pool,
    async contest(...requests) {
      const gate = await pool.connect()
      const running: Promise<unknown>[] = []
      let ended = 0
      try {
        await gate.query('select pg_advisory_lock(7)')
        for (const request of requests) {
          running.push(request())
          void Promise.allSettled(running.slice(-1)).then(() => ended++)
          await expect.poll(async () => ended + (await pool.query(waitingSql)).rows.length).toBe(running.length)
        }
      } finally {
        gate.release(true)
      }
      await Promise.all(running)
    },
    status: async () => (await pool.query<{ status: string }>('select status from orders')).rows[0]?.status,
    async consume(options) {
      const consumer = await billing.started({
        handlers: {
          orders: (event, { tx }) =>
            tx.query('insert into effects (label) values ($1)', [
              event.type ?? readJson<{ status: string }>(event).status,
            ]),
        },
        ...options,
      })
      // This publisher stands in for a broker.
      const publisher = testPublisher(async (events) => {
        await consumer.store(
          events.map((event) => message('', { ...event, payload: Buffer.from(event.payload ?? []) })),
        )
        return { acknowledged: events.length }
      })
      await outbox.relay({ publisher }).drain()
      await consumer.drain()
      await consumer.stop()
      return billing.effects()
    },
  }
}
