import { type Random, startPostgres } from '@inorder/harness'
import { type BrokerName, startBroker } from '@inorder/harness-brokers'
import pg from 'pg'
import { startWriters, type Writers } from '../backfill/writers.ts'
import { bundle } from '../bundle.ts'
import { count, type createSteps } from '../steps.ts'
import { Member } from './member.ts'
import { isOfConsumer, type Step, topics } from './plan.ts'
import { createConsumerTables, createProducerTables } from './tables.ts'
import { trim } from './trim.ts'

/** Starts the servers of a run, and returns the functions with which its producers and consumers join. */
export async function startSystem(
  open: AsyncDisposableStack,
  brokerName: BrokerName,
  random: Random,
  { until }: ReturnType<typeof createSteps>,
) {
  const postgres = open.use(await startPostgres())
  const { address } = open.use(await startBroker(brokerName, { destinations: topics }))
  const program = await bundle(new URL('member-process.ts', import.meta.url))
  const [producers, consumers] = [[] as Member[], [] as Member[]]
  const writers: Writers[] = []

  /** A new member is listed for the operator before it writes or reads. */
  async function memberOf(step: Step): Promise<Member> {
    const [{ name }, list] = [step, isOfConsumer(step) ? consumers : producers]
    const known = list.find(({ orders }) => orders.name === name)
    if (known !== undefined) return known
    const url = await postgres.createDatabase(name)
    const db = open.adopt(
      new pg.Pool({ connectionString: url }).on('error', () => undefined),
      (pool) => pool.end(),
    )
    await (isOfConsumer(step) ? createConsumerTables(db, name) : createProducerTables(db))
    const member = open.use(new Member(program, db, { name, url, address, ...(isOfConsumer(step) && { reads: [] }) }))
    if (!isOfConsumer(step)) await member.restart()
    list.push(member)
    return member
  }

  async function write(step: Step): Promise<void> {
    const workload = { topic: step.topic, regions: [step.name], longestPausesMs: [1000, 200] }
    const started = startWriters((await memberOf(step)).db, random.below(1e9), workload)
    writers.push(open.adopt(started, () => started.stop()))
  }

  async function read(step: Step): Promise<void> {
    await (await memberOf(step)).addTopic(step.topic)
  }

  /** Afterwards, a new consumer cannot get the first event of at least one producer, so it must wait. */
  async function forgetPast(topic: string): Promise<void> {
    const begun = `outbox.beginnings b where topic = '${topic}'
      and not exists (select from outbox.events where id = b.first_id and status <> 'published')`
    await until('published', async () => 1 - (await countInAll(producers, () => begun)))
    const groups = consumers.flatMap(({ orders }) => (orders.reads?.includes(topic) === true ? orders.name : []))
    await trim(address, topic, groups, until)
  }

  return { producers, consumers, writers, memberOf, write, read, forgetPast }
}

/** Adds up the rows in the databases of several members. `from` gets the name of the member. */
export async function countInAll(members: readonly Member[], from: (name: string) => string): Promise<number> {
  const counts = await Promise.all(members.map(({ db, orders }) => count(db, from(orders.name))))
  return counts.reduce((sum, each) => sum + each, 0)
}
