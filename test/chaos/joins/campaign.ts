import { setTimeout as delay } from 'node:timers/promises'
import { createRandom, deal } from '@inorder/harness'
import type { BackfillPlan } from '../backfill/campaign.ts'
import { bundle } from '../bundle.ts'
import type { Program } from '../program.ts'
import { createSteps } from '../steps.ts'
import type { Advice, JoinsEvidence } from './judge.ts'
import type { Member } from './member.ts'
import { backfillIn, Operator, topicOf } from './operator.ts'
import { drawPlan, isOfConsumer, type Step } from './plan.ts'
import { countInAll, startSystem } from './system.ts'
import { readSurprises, readWaits, readWrongRows } from './tables.ts'

/** Takes the steps that the seed draws, with its own servers, while an operator follows the printed advice. Then it cleans up. */
export async function runJoins({ broker, seed, standstillMs }: BackfillPlan, program: Program) {
  const { say, signal } = program
  const [plan, steps] = [drawPlan(createRandom(seed)), createSteps(standstillMs, program)]
  const { until, noting, unexpected } = steps
  const [taken, kills] = [[] as Step[], { 'relay killed': 0, 'consumer killed': 0 }]

  await using open = new AsyncDisposableStack()
  // Writers, kills and the operator each have their own random numbers, so that the timing of one does not change the others.
  const system = await startSystem(open, broker, createRandom(seed + 1), steps)
  const { producers, consumers, writers } = system
  const cli = await bundle(new URL('../../../packages/cli/src/main.ts', import.meta.url))
  const operator = new Operator({ cli, producers, consumers, random: createRandom(seed + 2), say })

  async function take(step: Step): Promise<void> {
    const { kind, name, topic, afterMs } = step
    await delay(afterMs, 0, { signal })
    say(kind === 'outbox is purged' ? `${kind}: ${name}` : `${kind}: ${name}, ${topic}`)
    if (kind === 'consumer joins without the past') await system.forgetPast(topic)
    if (kind === 'outbox is purged')
      await operator.run(`npx @inorder/cli purge --outbox ${name} --retain-days 0 --force --yes`)
    else await (isOfConsumer(step) ? system.read(step) : system.write(step))
    taken.push(step)
  }

  /** A process stays down for up to 4 seconds, so that some outlast their lease of 3 seconds. */
  async function keepKilling(ended: AbortSignal): Promise<void> {
    const random = createRandom(seed + 3)
    const nextFault = deal(random, ['relay killed', 'consumer killed'] as const)
    while (!ended.aborted) {
      await delay(random.below(3000), 0, { signal })
      const [fault, downMs] = [nextFault(), random.below(4000)]
      const victim = random.pick(fault === 'relay killed' ? producers : consumers.filter(hasStarted))
      await victim.restart(() => delay(downMs, 0, { signal }))
      kills[fault]++
    }
  }

  /** Runs `background` until `work` has ended. */
  async function beside(background: (ended: AbortSignal) => Promise<void>, work: () => Promise<void>): Promise<void> {
    const end = new AbortController()
    const ends = await Promise.allSettled([noting(background(end.signal)), work().finally(() => end.abort())])
    for (const each of ends) if (each.status === 'rejected') throw each.reason
  }

  async function join(joins: readonly Step[]): Promise<void> {
    for (const step of joins) await take(step)
    // A consumer learns of an origin only from a message, so every producer writes each of its topics after the last step.
    const goals = writers.map(({ committed }) => ({ committed, goal: committed() + 20 }))
    for (const { committed, goal } of goals) await until('written', () => Promise.resolve(goal - committed()))
  }

  async function settle(): Promise<void> {
    // The writers stop only after the waits, so that the backfills meet their transactions.
    await noting(until('ended', () => countInAll(consumers, () => 'waits where ended_by is null'), signal, 'waits'))
    await Promise.all(writers.map((each) => each.stop()))
    await noting(until('published', () => countInAll(producers, () => "outbox.events where status <> 'published'")))
    await noting(until('equal', async () => (await readWrongRows(producers, consumers)).length, signal, 'rows'))
    await noting(until('withdrawn', async () => (await operator.readStatus()).length, signal, 'advised backfills'))
  }

  // On SNS, the first relay creates the topics, so it starts before the first consumer.
  const [firstConsumer, firstTopic, ...joins] = plan as [Step, Step, ...Step[]]
  await system.memberOf(firstTopic)
  await take(firstConsumer)
  await take(firstTopic)
  await beside(
    (ended) => operator.watch(ended),
    async () => {
      await beside(keepKilling, () => noting(join(joins)))
      await settle()
    },
  )
  // The operator's last backfill may have emptied a table.
  await noting(
    until('handled', () => countInAll(consumers, (name) => `inbox_${name}.events where status <> 'published'`)),
  )

  const evidence: JoinsEvidence = {
    steps: taken,
    faults: { ...kills, 'backfill killed': operator.counts.killed },
    wrongRows: await readWrongRows(producers, consumers),
    surprises: await readSurprises(consumers),
    waits: await readWaits(producers, consumers),
    advised: [...operator.advised, ...consumers.flatMap(adviceInLog)],
  }
  const members = [...producers, ...consumers]
  await open.disposeAsync()
  const events = writers.reduce((sum, { committed }) => sum + committed(), 0)
  return {
    evidence,
    events,
    counts: operator.counts,
    unexpected: [...unexpected, ...members.flatMap(({ crashes }) => crashes)],
  }
}

const hasStarted = ({ orders }: Member): boolean => orders.reads?.length !== 0

function adviceInLog({ orders, logged }: Member): Advice[] {
  const commands = logged.flatMap((advice) => backfillIn(advice) ?? [])
  return commands.map((command) => ({ consumer: orders.name, topic: topicOf(command), by: 'its log' }))
}
