import { setTimeout as pause } from 'node:timers/promises'
import { Redis } from 'ioredis'
import kafkajs from 'kafkajs'
import { traceContext } from '../pipeline/built.ts'
import { type Step, stepOf } from '../pipeline/orders.ts'
import { inSpan } from '../pipeline/telemetry-sdk.ts'
import { insertEffect, insertOrder, type Library } from './libraries.ts'
import type { Commit, Orders } from './orders.ts'
import { partitions } from './plan.ts'

// This is the code that a team might write instead of using Inorder. It keeps the order of each key and drops duplicates, but it
// has no retries, timeouts or second replica. Any failure ends the process.

const pollMs = 50
const eventsPerRead = 500
const concurrency = 10

const outboxSql = `create table outbox (
  id bigint generated always as identity primary key,
  event_id uuid not null default gen_random_uuid(),
  key text not null,
  headers jsonb not null,
  payload jsonb not null,
  created_at timestamptz not null default now(),
  published_at timestamptz
);
create index pending on outbox (id) where published_at is null`

const pendingSql = `select id, event_id as "outbox-event-id", key, headers::text, payload::text
from outbox where published_at is null order by id limit ${eventsPerRead}`

export async function startProducer(library: Library, orders: Orders): Promise<Commit> {
  await library.pool.query(outboxSql)
  void relay(library, orders)
  return (payload) =>
    library.transaction(async (tx) => {
      const sql = library.sql(tx)
      await insertOrder(sql, payload)
      await sql`insert into outbox (key, headers, payload)
        values (${`key-${payload.key}`}, ${JSON.stringify(traceContext())}, ${JSON.stringify(payload)})`
    })
}

async function relay({ pool }: Library, { broker, stream }: Orders): Promise<never> {
  if (broker.kind !== 'redis') throw new TypeError('The hand-written relay publishes only to Redis.')
  const redis = new Redis(broker.url)
  async function publish(rows: readonly Record<string, string>[]): Promise<void> {
    const pipeline = redis.pipeline()
    for (const row of rows) pipeline.xadd(stream, '*', ...Object.entries(row).flat())
    for (const [error] of (await pipeline.exec()) ?? []) if (error !== null) throw error
    await pool.query('update outbox set published_at = now() where id = any($1)', [rows.map((row) => row.id)])
  }
  for (;;) {
    const { rows } = await pool.query<Record<string, string>>(pendingSql)
    if (rows.length > 0) await inSpan('publish', () => publish(rows))
    if (rows.length < eventsPerRead) await pause(pollMs)
  }
}

export async function startConsumer(library: Library, { variant, broker, stream }: Orders): Promise<void> {
  await library.pool.query('create table handled (event_id uuid primary key, handled_at timestamptz default now())')
  if (broker.kind === 'kafka')
    return consumeWithKafkajs(library, broker.brokers, stream, variant === 'kafkajs' ? 1 : partitions)
  const redis = new Redis(broker.url)
  await redis.xgroup('CREATE', stream, 'effects', '0', 'MKSTREAM')
  void consume(library, redis, stream)
}

/** By default kafkajs handles one message at a time, however many partitions there are. */
async function consumeWithKafkajs(
  library: Library,
  brokers: readonly string[],
  topic: string,
  partitionsConsumedConcurrently: number,
): Promise<void> {
  const client = new kafkajs.Kafka({
    brokers: [...brokers],
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { retries: 10 },
  })
  const consumer = client.consumer({ groupId: topic })
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({
    partitionsConsumedConcurrently,
    async eachMessage({ message: { headers: given = {}, value } }) {
      const headers = { traceparent: String(given.traceparent) }
      const message = { eventId: String(given['outbox-event-id']), headers, payload: stepOf(value) }
      await inSpan('handle', () => applyOnce(library, message), headers)
    },
  })
}

interface Message {
  readonly eventId: string
  readonly headers: unknown
  readonly payload: Step
}

async function consume(library: Library, redis: Redis, stream: string): Promise<never> {
  async function applyInOrder(messages: readonly Message[]): Promise<void> {
    for (const message of messages) await inSpan('handle', () => applyOnce(library, message), message.headers)
  }
  for (;;) {
    // biome-ignore format: the words of one command
    const streams = await redis.xreadgroup('GROUP', 'effects', 'only', 'COUNT', eventsPerRead, 'BLOCK', 0, 'STREAMS', stream, '>')
    const entries = streams?.[0]?.[1] ?? []
    const queues = Array.from({ length: concurrency }, (): Message[] => [])
    for (const [, fields] of entries) {
      const message = messageOf(fields ?? [])
      queues[message.payload.key % concurrency]?.push(message)
    }
    await Promise.all(queues.map(applyInOrder))
    await redis.xack(stream, 'effects', ...entries.map(([id]) => id))
  }
}

function messageOf(fields: readonly string[]): Message {
  const field = (name: string): string => fields[fields.indexOf(name) + 1] ?? ''
  return {
    eventId: field('outbox-event-id'),
    headers: JSON.parse(field('headers')),
    payload: JSON.parse(field('payload')) as Step,
  }
}

function applyOnce(library: Library, { eventId, payload }: Message): Promise<void> {
  return library.transaction(async (tx) => {
    const sql = library.sql(tx)
    const { rowCount } = await sql`insert into handled (event_id) values (${eventId}) on conflict do nothing`
    if (rowCount === 1) await insertEffect(sql, payload)
  })
}
