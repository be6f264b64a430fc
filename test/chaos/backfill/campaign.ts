import { setTimeout as delay } from 'node:timers/promises'
import { type Child, createRandom, startChild, startPgBouncer, startPostgres } from '@inorder/harness'
import { type BrokerName, startBroker } from '@inorder/harness-brokers'
import pg from 'pg'
import { bundle } from '../bundle.ts'
import type { Program } from '../program.ts'
import { count, createSteps } from '../steps.ts'
import type { MemberOrders, OperatorNews } from './member-process.ts'
import {
  createTables,
  type Databases,
  differences,
  followUpTopic,
  producers,
  queryOf,
  readFollowUps,
  reset,
  topics,
} from './tables.ts'
import { importAccounts, openOwners, startWriters, workloadsOf } from './writers.ts'

export interface BackfillPlan {
  readonly broker: BrokerName
  readonly seed: number
  /** How long the campaign waits without progress. Then it judges what it has. */
  readonly standstillMs: number
}

const query = topics.map(queryOf)
const backfills = [{}, { reset }, { query, reset }, { query, reset }]

/** Runs four backfills with its own servers, compares the tables after each of them, and cleans up. */
export async function runBackfills({ broker, seed, standstillMs }: BackfillPlan, program: Program) {
  const { say, signal } = program
  const [random, { until, noting, unexpected }] = [createRandom(seed), createSteps(standstillMs, program)]
  const faults: Record<string, number> = {}
  const strike = (fault: string): void => void (faults[fault] = (faults[fault] ?? 0) + 1)

  await using open = new AsyncDisposableStack()
  const postgres = open.use(await startPostgres())
  const { address } = open.use(await startBroker(broker, { destinations: [...topics, followUpTopic] }))
  for (const name of Object.keys(forEachDatabase(String))) await postgres.createDatabase(name)
  const dbs = forEachDatabase((name) => {
    const pool = new pg.Pool({ connectionString: postgres.url(name) }).on('error', () => undefined)
    return open.adopt(pool, () => pool.end())
  })
  await createTables(dbs)
  const shops = producers.map((name) => dbs[name])
  const memberProgram = await bundle(new URL('member-process.ts', import.meta.url))

  /** Each role has its own pooler, and returns the function that starts a process with that role. */
  async function prepare(name: MemberOrders['name']) {
    const pooler = open.use(await startPgBouncer({ port: postgres.port, role: name }))
    const orders = { name, urls: forEachDatabase((database) => pooler.url(database)), address }
    return async (of: MemberOrders['of'], more: Partial<MemberOrders> = {}, hear?: (news: OperatorNews) => void) => {
      const child = startChild(memberProgram, { ...orders, of, ...more }, (news) => hear?.(news as OperatorNews))
      open.defer(() => kill(child))
      await child.started
      return child
    }
  }
  const [loadRelay, startConsumer] = [await prepare('relay'), await prepare('consumer')]
  const startOperator = await prepare('operator')

  async function killBilling(withinMs: number): Promise<void> {
    await delay(random.below(withinMs), 0, { signal })
    await kill(billing)
    strike('consumer killed')
    billing = await startConsumer('billing')
  }

  async function killBackfill(backfill: NonNullable<MemberOrders['backfill']>): Promise<void> {
    const how = await (await startOperator('billing', { backfill, diesAtReport: 1 + random.below(4) })).ended
    if (how !== 'SIGKILL') throw new Error(`The backfill has ended with ${how} before its kill`)
    strike('backfill killed')
  }

  /**
   * One relay is down until the backfill waits for the handlers or copies. So the snapshot sees events that are still on their way, and
   * the consumer handles later events of the other producer during the wait.
   *
   * A broker needs up to 6 seconds to replace a killed consumer. On a busy machine, that could end the wait of a query, which then rightly
   * gives up follow-up events. So such a rebuild loses its consumer only after the wait, and the judge needs to excuse nothing.
   */
  async function finishBackfill(backfill: NonNullable<MemberOrders['backfill']>): Promise<void> {
    const producer = random.pick(producers)
    await kill(relays[producer])
    strike('relay killed')
    relays[producer] = await loadRelay(producer)
    const [waits, copies] = [Promise.withResolvers<unknown>(), Promise.withResolvers<unknown>()]
    const { ended } = await startOperator('billing', { backfill }, (news) => {
      if (news.step === 'handlers') waits.resolve(news)
      if (news.step === 'copy') copies.resolve(news)
      if (news.step !== 'done' || backfill.query === undefined) return
      later += news.later
      if (news.replaced > 0) unexpected.push(`A query has replaced ${news.replaced} events that could have run`)
    })
    const copying = Promise.race([copies.promise, ended])
    const [how] = await Promise.all([
      ended,
      Promise.race([waits.promise, copying]).then(() => relays[producer].send({})),
      backfill.query === undefined ? killBilling(2500) : copying.then(() => killBilling(500)),
    ])
    if (how !== '0') throw new Error(`The repeated backfill has ended with ${how}`)
  }

  /** Writes both topics in both producers until `work` has ended. */
  async function whileWriting(work: () => Promise<unknown>, { isHurried = false } = {}): Promise<void> {
    const writers = producers.flatMap((name) =>
      workloadsOf(name).map((workload) => startWriters(dbs[name], random.below(1e9), { ...workload, isHurried })),
    )
    await work().finally(() => Promise.all(writers.map((each) => each.stop())))
  }

  async function writeMore(events: number): Promise<void> {
    const goal = events + (await countInAll(shops, 'outbox.events'))
    await until('written', async () => goal - (await countInAll(shops, 'outbox.events')))
  }

  async function readWrongRows(): Promise<string[]> {
    const ofTopic = async (topic: string) =>
      (await differences(shops, dbs.billing, topic)).map((line) => `in ${topic}, ${line}`)
    return (await Promise.all(topics.map(ofTopic))).flat()
  }

  /** Follows the events from the producers to `archive`. A doubled follow-up event is only visible once it has arrived there too. */
  async function settle(): Promise<void> {
    const unpublished = (schema: string): string => `${schema}.events where status <> 'published'`
    await until('published', () => countInAll(shops, unpublished('outbox')))
    await noting(until('equal', async () => (await readWrongRows()).length, signal, 'rows'))
    await noting(until('handled', () => count(dbs.billing, unpublished('inbox_billing'))))
    await noting(until('archived', async () => (await readFollowUps(dbs)).lost.length, signal, 'changes'))
    await noting(
      until('archived', async () => (await count(dbs.billing, 'outbox.events')) - (await count(dbs.archive, 'lines'))),
    )
  }

  // The broker lacks the first events, so the consumer joins late, and waits for the first backfill.
  for (const name of producers) await openOwners(dbs[name], name)
  await whileWriting(() => writeMore(200), { isHurried: true })
  for (const shop of shops)
    await shop.query(`update outbox.events set status = 'published', published_at = now();
      insert into outbox.beginnings (topic, first_id) select topic, min(id) from outbox.events group by topic`)
  // On SNS, a relay creates the topics, so the relays start before the consumers.
  const relays = { eu: await loadRelay('eu'), us: await loadRelay('us'), billing: await loadRelay('billing') }
  for (const relay of Object.values(relays)) relay.send({})
  await startConsumer('archive')
  let [billing, later] = [await startConsumer('billing'), 0]
  const [wrong, surprises]: [string[], string[]] = [[], []]
  for (const [round, backfill] of backfills.entries()) {
    say(`backfill ${round + 1} of ${backfills.length}, from ${'query' in backfill ? 'a query' : 'the outbox'}`)
    if ('query' in backfill) for (const name of producers) await importAccounts(dbs[name], name, 100)
    await whileWriting(async () => {
      await writeMore(20)
      await killBackfill(backfill)
      await finishBackfill(backfill)
      // The consumer is also killed among the copies.
      await Promise.all([writeMore(100), killBilling(2500)])
    })
    await settle()
    wrong.push(...(await readWrongRows()))
    surprises.push(...(await dbs.billing.query<{ what: string }>('table surprises')).rows.map(({ what }) => what))
    if (unexpected.length > 0) break
  }
  const { lost, doubled } = await readFollowUps(dbs)
  const findings = {
    'rows that differ': wrong,
    'repeated or too early': surprises,
    'follow-ups lost': lost,
    'follow-ups doubled': doubled,
    'not tried': later > 0 ? [] : ['a handled event behind the rows of a query'],
  }
  return { events: await countInAll(shops, 'outbox.events'), faults, later, findings, unexpected }
}

function forEachDatabase<T>(make: (name: string) => T): Databases<T> {
  return { eu: make('eu'), us: make('us'), billing: make('billing'), archive: make('archive') }
}

async function countInAll(dbs: readonly pg.Pool[], from: string): Promise<number> {
  return (await Promise.all(dbs.map((db) => count(db, from)))).reduce((sum, each) => sum + each, 0)
}

async function kill(child: Child<object>): Promise<void> {
  child.kill()
  await child.ended
}
