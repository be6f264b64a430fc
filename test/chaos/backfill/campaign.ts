import { setTimeout as delay } from 'node:timers/promises'
import { type Child, createRandom, startChild, startPgBouncer, startPostgres } from '@inorder/harness'
import { type BrokerName, startBroker } from '@inorder/harness-brokers'
import pg from 'pg'
import { bundle } from '../bundle.ts'
import type { Program } from '../program.ts'
import { count, createSteps } from '../steps.ts'
import type { MemberOrders } from './member-process.ts'
import { createTables, differences, queryOf, reset, topic } from './tables.ts'
import { importAccounts, ofAccounts, startWriters } from './writers.ts'

export interface BackfillPlan {
  readonly broker: BrokerName
  readonly seed: number
  /** How long the campaign waits without progress. Then it judges what it has. */
  readonly standstillMs: number
}

const query = queryOf(topic)
const backfills = [{}, { query, reset }, { query, reset }]

/** Runs three backfills with its own servers, compares the tables after each of them, and cleans up. */
export async function runBackfills({ broker: brokerName, seed, standstillMs }: BackfillPlan, program: Program) {
  const { say, signal } = program
  const [random, { until, noting, unexpected }] = [createRandom(seed), createSteps(standstillMs, program)]
  const faults: Record<string, number> = {}
  const strike = (fault: string): void => void (faults[fault] = (faults[fault] ?? 0) + 1)

  await using open = new AsyncDisposableStack()
  const postgres = open.use(await startPostgres())
  const broker = open.use(await startBroker(brokerName, { destinations: [topic] }))
  async function createDatabase(name: string): Promise<pg.Pool> {
    const pool = new pg.Pool({ connectionString: await postgres.createDatabase(name) }).on('error', () => undefined)
    return open.adopt(pool, () => pool.end())
  }
  const [shop, ledger] = [await createDatabase('shop'), await createDatabase('ledger')]
  await createTables(shop, ledger)
  const memberProgram = await bundle(new URL('member-process.ts', import.meta.url))

  /** Each role has its own pooler, and returns the function that starts a process with that role. */
  async function prepare(name: MemberOrders['name']) {
    const pooler = open.use(await startPgBouncer({ port: postgres.port, role: name }))
    const orders = { name, shopUrl: pooler.url('shop'), ledgerUrl: pooler.url('ledger'), broker: broker.address }
    return async (more: Partial<MemberOrders> = {}): Promise<Child<object>> => {
      const child = startChild(memberProgram, { ...orders, ...more }, () => undefined)
      open.defer(() => kill(child))
      await child.started
      return child
    }
  }
  const start = { relay: await prepare('relay'), consumer: await prepare('consumer') }
  const startOperator = await prepare('operator')

  async function killAndRestart(name: keyof typeof start): Promise<void> {
    await delay(random.below(2500), 0, { signal })
    await kill(running[name])
    strike(`${name} killed`)
    running[name] = await start[name]()
  }

  async function backfillTwice(backfill: NonNullable<MemberOrders['backfill']>): Promise<void> {
    const first = await (await startOperator({ backfill, diesAtReport: 1 + random.below(2) })).ended
    if (first !== 'SIGKILL') throw new Error(`The backfill has ended with ${first} before its kill`)
    strike('backfill killed')
    const second = await (await startOperator({ backfill })).ended
    if (second !== '0') throw new Error(`The repeated backfill has ended with ${second}`)
  }

  /** Writes under these conditions until `work` has ended. */
  async function whileWriting(work: () => Promise<unknown>, workload = ofAccounts): Promise<void> {
    const writers = startWriters(shop, random.below(1e9), workload)
    await work().finally(() => writers.stop())
  }

  async function writeMore(events: number): Promise<void> {
    const goal = events + (await count(shop, 'outbox.events'))
    await until('written', async () => goal - (await count(shop, 'outbox.events')))
  }

  // The broker lacks the first events, so the consumer joins late, and waits for the first backfill.
  await whileWriting(() => writeMore(1200), { ...ofAccounts, isHurried: true })
  await shop.query("update outbox.events set status = 'published', published_at = now()")
  await shop.query('insert into outbox.beginnings (topic, first_id) values ($1, 1)', [topic])
  const running = { relay: await start.relay(), consumer: await start.consumer() }
  const [wrong, surprises]: [string[], string[]] = [[], []]
  for (const [round, backfill] of backfills.entries()) {
    say(`backfill ${round + 1} of ${backfills.length}, from ${'query' in backfill ? 'a query' : 'the outbox'}`)
    if ('query' in backfill) await importAccounts(shop, 1500)
    await whileWriting(async () => {
      await writeMore(50)
      await Promise.all([backfillTwice(backfill), killAndRestart('relay'), killAndRestart('consumer')])
      // The consumer is also killed among the copies.
      await Promise.all([writeMore(200), killAndRestart('consumer')])
    })
    const unpublished = (db: pg.Pool, schema: string) => count(db, `${schema}.events where status <> 'published'`)
    await until('published', () => unpublished(shop, 'outbox'))
    await noting(until('equal', async () => (await differences([shop], ledger)).length, signal, 'rows'))
    await noting(until('handled', () => unpublished(ledger, 'inbox_billing')))
    wrong.push(...(await differences([shop], ledger)))
    surprises.push(...(await ledger.query<{ what: string }>('table surprises')).rows.map(({ what }) => what))
    if (unexpected.length > 0) break
  }
  return { events: await count(shop, 'outbox.events'), faults, wrong, surprises, unexpected }
}

async function kill(child: Child<object>): Promise<void> {
  child.kill()
  await child.ended
}
