import { randomUUID } from 'node:crypto'
import dns from 'node:dns'
import { createOutbox, fromPg, type Publisher, type Relay } from '@inorder/core'
import pg from 'pg'
import { expect, onTestFinished, vi } from 'vitest'
import { freshOutbox } from '../../../../packages/core/test/support/fresh-outbox.ts'

/** A broker that relays can reach under any host name. */
export interface NamedBroker {
  readonly publisher: (host: string) => Publisher
  readonly create: (topic: string) => Promise<unknown>
  readonly count: (topic: string) => Promise<number>
}

export interface TwoBrokers {
  readonly production: NamedBroker
  readonly other: NamedBroker
}

export const usualName = 'broker.production.test'
export const newName = 'new.production.test'
export const waiting = { timeout: 30_000 }
/** A short lease only saves time. */
export const leaseMs = 2000

/** During a test, the host name `redis` and every host name under `.test` resolve to this machine. */
function resolveTestNames(): void {
  if (vi.isMockFunction(dns.lookup)) return
  const lookup = dns.lookup as (name: string, ...rest: unknown[]) => void
  const resolver = vi
    .spyOn(dns, 'lookup')
    .mockImplementation((name: string, ...rest: unknown[]) =>
      lookup(name.endsWith('.test') || name === 'redis' ? '127.0.0.1' : name, ...rest),
    )
  onTestFinished(() => resolver.mockRestore())
}

export const needsPerson = (relay: Relay): Promise<void> =>
  expect
    .poll(() => relay.health(), waiting)
    .toMatchObject({ standsBy: true, slots: 0, live: true, publisher: { cause: { code: 'QUEUE_UNSAFE' } } })

export const isAdmitted = (relay: Relay): Promise<void> =>
  expect.poll(() => relay.health(), waiting).toMatchObject({ standsBy: false, publisher: { state: 'ready' } })

/** Each attempt has a new cause, and the second attempt from now has begun after this call. */
export async function isJudgedAgain(relay: Relay): Promise<void> {
  for (let attempts = 0; attempts < 2; attempts++) {
    const { cause } = relay.health().publisher
    await expect.poll(() => cause === undefined || relay.health().publisher.cause !== cause, waiting).toBe(true)
  }
}

const sqlIn = (advice: string): string => /`([^`]+)`/.exec(advice)?.[1] ?? 'no SQL was printed'

/** An outbox with a topic of its own at both brokers. */
export async function openShop({ production, other }: TwoBrokers, databaseUrl?: string) {
  resolveTestNames()
  const url = databaseUrl ?? (await freshOutbox())
  const pool = new pg.Pool({ connectionString: url, max: 30 })
  const outbox = createOutbox({ client: fromPg(pool) })
  const topic = `orders-${randomUUID()}`
  const logged: string[] = []
  const note = (line: string): void => void logged.push(line)
  const logger = { info: note, warn: note, error: note }
  let closing: Promise<void> | undefined
  const close = (): Promise<void> => (closing ??= outbox.close().then(() => pool.end()))
  onTestFinished(close)
  await Promise.all([production.create(topic), other.create(topic)])

  const relay = (broker: NamedBroker, host: string): Relay =>
    outbox.relay({ publisher: broker.publisher(host), leaseMs, logger })

  async function start(broker: NamedBroker, host: string): Promise<Relay> {
    const started = relay(broker, host)
    await started.start()
    return started
  }

  async function write(): Promise<void> {
    const events = Array.from({ length: 50 }, (_, key) => ({ topic, key, payload: { key } }))
    await outbox.transaction((tx) => outbox.enqueue(tx, events))
  }

  /** Writes 50 events, waits until no event is pending, and resolves with the messages of production's broker and of the other broker. */
  async function publish(): Promise<number[]> {
    await write()
    const pending = `select from outbox.events where status <> 'published'`
    await expect.poll(async () => (await pool.query(pending)).rowCount, waiting).toBe(0)
    return Promise.all([production.count(topic), other.count(topic)])
  }

  async function running(broker: NamedBroker, host: string): Promise<Relay> {
    const started = await start(broker, host)
    await isAdmitted(started)
    return started
  }

  /** Runs the SQL that a relay has logged. */
  const allow = () => pool.query(sqlIn(logged.findLast((line) => line.includes('stands by')) ?? ''))

  return { url, pool, outbox, topic, logged, logger, relay, start, running, write, publish, allow, close }
}
