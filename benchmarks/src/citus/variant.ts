import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { type CitusNode, until } from '@inorder/harness'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import pg from 'pg'

const writerCount = 8
/** The variant without the step would warn about that at every start. */
const silent = { onSignal: () => undefined }

/** Transactions a second. */
export interface Rates {
  readonly writers: number
  readonly handlers: number
}

export interface Variant extends AsyncDisposable {
  /** Writes events, and then handles them. Rejects if they are not all handled. */
  turn(events: number, keys: number): Promise<Rates>
}

/** Creates an outbox, an inbox and their distributed business tables, with or without the migration step `citus`. */
export async function openVariant(coordinator: CitusNode, name: 'with_step' | 'without_step'): Promise<Variant> {
  // Idle connections stay open, because a new one would have to connect to the workers during a turn.
  const pool = new pg.Pool({ connectionString: coordinator.url(), max: 16, idleTimeoutMillis: 0 })
  const [client, broker] = [fromPg(pool.on('error', () => undefined)), memoryBroker()]
  const [orders, effects] = [`orders_${name}`, `effects_${name}`]
  const outbox = createOutbox({ client, schema: name })
  const newConsumer = (calls: number[]) =>
    createConsumer({
      name,
      client,
      receiver: memoryReceiver(broker),
      handlers: {
        async orders({ key }, { tx }) {
          calls.push(performance.now())
          await tx.query(changeOf(effects), [key])
        },
      },
      ...silent,
    })

  for (const table of [orders, effects]) {
    await coordinator.query(`create table ${table} (key text primary key, version int not null)`)
    await coordinator.query(`select create_distributed_table($1, 'key')`, [table])
  }
  for (const owner of [outbox, newConsumer([])])
    await (name === 'with_step' ? owner.migrate() : coordinator.query(owner.migrationSql()))

  async function write(events: number, keys: number): Promise<number> {
    const began = performance.now()
    let next = 0
    const writers = Array.from({ length: writerCount }, async () => {
      while (next < events) {
        const key = `order-${next++ % keys}`
        await outbox.transaction(async (tx) => {
          await tx.query(changeOf(orders), [key])
          await outbox.enqueue(tx, { topic: 'orders', key, payload: { key } })
        })
      }
    })
    await Promise.all(writers)
    return (events * 1000) / (performance.now() - began)
  }

  async function handle(events: number): Promise<number> {
    const calls: number[] = []
    await using consumer = newConsumer(calls)
    await consumer.start()
    const requireAll = (): void => {
      const { handled } = consumer.counts()
      if (handled !== events) throw new Error(`The consumer ${name} has handled ${handled} of ${events} events.`)
    }
    await until(requireAll, { timeoutMs: 60_000 + events * 50 })
    return ((events - 1) * 1000) / ((calls.at(-1) ?? 0) - (calls[0] ?? 0))
  }

  return {
    async turn(events, keys) {
      const writers = await write(events, keys)
      await outbox.relay({ publisher: memoryPublisher(broker), ...silent }).drain()
      return { writers, handlers: await handle(events) }
    },
    async [Symbol.asyncDispose]() {
      await outbox.close()
      await pool.end()
    },
  }
}

function changeOf(table: string): string {
  return `insert into ${table} values ($1, 1) on conflict (key) do update set version = ${table}.version + 1`
}
