import { randomUUID } from 'node:crypto'
import { createKafkaTopics } from '@inorder/harness'
import kafkajs from 'kafkajs'
import type pg from 'pg'
import { openProcess } from '../ask-process.ts'
import { judge, type Verdict } from '../peers/judge.ts'
import { withoutSources } from '../pipeline/contender.ts'
import { type BenchmarkServer, openClient, startBenchmarkServer } from '../server.ts'
import { type Arrivals, readArrivals } from './arrivals.ts'
import type { Contender, RelayProcess } from './contenders.ts'
import { insertOrderSql, keyOf, type Load, ordersSql, payloadSql, type WriterOrders, type Written } from './orders.ts'

/** Everything that one contender uses in one turn: a new PostgreSQL, a new topic with its reader, and the writers. */
export interface Shop {
  readonly server: BenchmarkServer
  readonly sql: pg.Client
  readonly arrivals: Arrivals
  /** How many events were committed so far. */
  readonly events: number
  startRelay(): Promise<RelayProcess>
  /** Commits at least this many of the writers' transactions from inside the server, which is quicker. */
  fill(events: number): Promise<void>
  /** Removes all orders and events. Call it only when every event has arrived. */
  emptyTables(): Promise<unknown>
  write(load: Omit<Load, 'steps'>): Promise<Written>
  /** Commits an event of 2 MB with SQL, because `enqueue` would refuse it. It has its own key, and does not count in `events`. */
  writeOversize(): Promise<unknown>
  judge(): Verdict
}

const writerProgram = new URL('writer-process.ts', import.meta.url)
const partitions = 6

/** After a checkpoint, the first change of each page writes the whole page to the WAL. So no checkpoint may fall into a load. */
const rareCheckpoints = { max_wal_size: '16GB', checkpoint_timeout: '1h' }

export async function openShop(
  open: AsyncDisposableStack,
  contender: Contender,
  broker: string,
  keys: number,
): Promise<Shop> {
  const { name, tool, keepsRows, checkout, walLevel, setupSql } = contender
  const topic = await createTopic(broker)
  const server = open.use(await startBenchmarkServer({ ...rareCheckpoints, wal_level: walLevel }))
  const url = await server.postgres.createDatabase()
  const sql = open.use(await openClient(url))
  for (const statement of [ordersSql, ...setupSql]) await sql.query(statement)
  const orders: WriterOrders = { tool, keepsRows, checkout, url, topic }
  const writers = open.use(await openProcess<Load, Written>(writerProgram, name, [], orders, withoutSources))
  const arrivals = open.use(await readArrivals(broker, topic))
  const steps = Array.from({ length: keys }, () => 0)

  /** Two sessions share the keys, so that both cores fill. */
  async function fillHalf(firstKey: number, lastStep: number): Promise<void> {
    await using session = await openClient(url)
    await session.query('set synchronous_commit = off')
    const key = "'key-' || k"
    await session.query(`do $$ begin for step in 1..${lastStep} loop for k in ${firstKey}..${keys - 1} by 2 loop
      ${insertOrderSql(key)}; ${contender.insertSql(topic, key, payloadSql('step'))}; commit;
    end loop; end loop; end $$`)
  }

  return {
    server,
    sql,
    arrivals,
    get events() {
      return steps.reduce((sum, step) => sum + step, 0)
    },
    startRelay: async () => open.use(await contender.startRelay(url, broker)),
    async fill(events) {
      const lastStep = Math.ceil(events / keys)
      await Promise.all([fillHalf(0, lastStep), fillHalf(1, lastStep)])
      steps.fill(lastStep)
    },
    emptyTables: () => sql.query(`truncate orders, ${contender.table} cascade`),
    async write(load) {
      const written = await writers.ask({ ...load, steps })
      for (const { key, step } of written.commits) steps[key] = step
      return written
    },
    writeOversize: () =>
      sql.query(
        contender.insertSql(topic, "'oversize'", payloadSql('1', `'"file":"' || repeat('x', 2000000) || '",'`)),
      ),
    judge: () => judge(arrivals.deliveries, new Map(steps.map((step, key) => [keyOf(key), step])), 0),
  }
}

async function createTopic(broker: string): Promise<string> {
  const topic = `orders-${randomUUID().slice(0, 8)}`
  const admin = new kafkajs.Kafka({
    brokers: [broker],
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { retries: 10 },
  }).admin()
  await admin.connect()
  await createKafkaTopics(admin, [{ topic, numPartitions: partitions }]).finally(() => admin.disconnect())
  return topic
}
