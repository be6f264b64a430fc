import { createKafkaTopics } from '@inorder/harness'
import { type Broker, startBroker } from '@inorder/harness-brokers'
import kafkajs from 'kafkajs'
import { type AskedProcess, openProcess } from '../ask-process.ts'
import type { BenchmarkContext, BenchmarkResult } from '../benchmark.ts'
import { type Row, sectionOf } from '../production/report.ts'
import { startBenchmarkServer } from '../server.ts'
import { meanRatio, median } from '../statistics.ts'
import { faultsOf, withoutSources } from './contender.ts'
import type { Acknowledged, FarKafkaOrders } from './far-kafka-process.ts'
import type { Step } from './orders.ts'
import { payloadsOf } from './payloads.ts'
import { entriesOf, quietServer, readSteps } from './shares.ts'

// One Kafka broker leads all 24 partitions of a topic, and its clients delay everything that they receive from it by 10 ms. In each turn, 60 events
// (`--rows`) of 200 bytes go to that topic. They have 48 new keys, so they reach most partitions.
//
// - Inorder enqueues the events in one transaction, next to a running relay with default options and the client kafkajs. The clock runs from just
//   before the commit until Kafka has acknowledged the last event. PostgreSQL has no delay, and has the settings of the stages in `shares.ts`.
// - The hand-written code passes the same events to one `send` of an idempotent kafkajs producer. It has them in memory, and uses no database.
// - Each implementation has its own process and topic. They take turns for half of `--seconds`, and swap places in every round. The first third of
//   the rounds is a warm-up. At the end, both topics are read to check that every event is there and in order.
// - `ratio` is Inorder's time divided by the hand-written time, as the geometric mean of the rounds, and its target is at most 4. `±` is twice its
//   standard error. If the ratio misses its target by less than that figure, the run still passes.

const program = new URL('far-kafka-process.ts', import.meta.url)

const delayMs = 10
const partitions = 24
/** These events reach most partitions. With more events, the CPU time of the clients would hide the round trips. */
const eventsOfATurn = 60
/** Plain kafkajs reaches all partitions in one round trip. A relay that needs a round trip for each partition misses this target. */
const mostRatio = 4

interface Player {
  readonly name: string
  readonly topic: string
  readonly child: AskedProcess<Step[], Acknowledged>
  readonly times: number[]
}

export async function measureFarKafka(context: BenchmarkContext): Promise<Omit<BenchmarkResult, 'environment'>> {
  const events = context.rows ?? eventsOfATurn
  const broken: string[] = []
  const open = new AsyncDisposableStack()
  try {
    const broker = open.use(await startBroker('kafka'))
    const players = await openPlayers(open, broker, context)
    await takeTurns(players, events, context, broken)
    for (const { name, topic, times } of players)
      broken.push(...faultsOf(name, await readSteps(broker, topic), times.length * events, 'may repeat'))
    const title = `The time for ${events} events to reach a Kafka with ${partitions} partitions behind a delay of ${delayMs} ms, and its ratio to plain kafkajs`
    const { table, figures } = sectionOf(title, rowsOf(players))
    return { tables: [table], figures, broken }
  } finally {
    await open.disposeAsync()
  }
}

async function openPlayers(open: AsyncDisposableStack, broker: Broker, context: BenchmarkContext): Promise<Player[]> {
  const { postgres } = open.use(await startBenchmarkServer(quietServer))
  const kafkaPort = broker.server.port
  const admin = new kafkajs.Kafka({ brokers: [`127.0.0.1:${kafkaPort}`], logLevel: kafkajs.logLevel.NOTHING }).admin()
  await admin.connect()
  open.use({ [Symbol.asyncDispose]: () => admin.disconnect() })
  const players: Player[] = []
  for (const { name, checkout, isByHand = false } of entriesOf('far kafka', context)) {
    context.say(`${name}: starting`)
    const [topic, url] = [`orders-${players.length}`, await postgres.createDatabase()]
    await createKafkaTopics(admin, [{ topic, numPartitions: partitions }])
    const orders: FarKafkaOrders = { checkout, isByHand, url, kafkaPort, topic, delayMs }
    const child = open.use(await openProcess<Step[], Acknowledged>(program, name, [], orders, withoutSources))
    players.push({ name, topic, child, times: [] })
  }
  return players
}

async function takeTurns(
  players: readonly Player[],
  events: number,
  { seconds, repetitions }: BenchmarkContext,
  broken: string[],
): Promise<void> {
  // A quarter of the keys get two events, so that there is an order to check.
  const keys = Math.ceil(events * 0.8)
  const endsAt = performance.now() + (seconds * 1000) / 2
  for (let round = 0; broken.length === 0 && (round < 3 * repetitions || performance.now() < endsAt); round++) {
    // Each round has new keys, so that no event waits for an event of the previous round.
    const steps = payloadsOf(0, { events, keys }).map((each) => ({ ...each, key: round * keys + each.key }))
    for (const { name, child, times } of round % 2 === 0 ? players : players.toReversed()) {
      const { ms } = await child.ask(steps)
      if (ms === undefined) broken.push(`${name}: some events were never acknowledged`)
      times.push(ms ?? Infinity)
    }
  }
}

/** The first third of the rounds is a warm-up, and does not count. */
function rowsOf(players: readonly Player[]): Row[] {
  const counted = players.map(({ name, times }) => ({ name, times: times.slice(Math.floor(times.length / 3)) }))
  return counted.map(({ name, times }, index) => {
    const { ratio, error } = meanRatio(times, counted[0]?.times ?? [])
    const targets = index === 1 ? { ratio: { atMost: mostRatio, tolerance: error / mostRatio } } : undefined
    return { name, values: { rounds: times.length, 'p50 ms': median(times), ratio, '±': error }, targets }
  })
}
