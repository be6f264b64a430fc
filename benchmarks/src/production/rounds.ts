import { setTimeout as pause } from 'node:timers/promises'
import type { BenchmarkContext } from '../benchmark.ts'
import { otherCheckout, repository } from '../build-packages.ts'
import { rounded } from '../figure.ts'
import { faultsOf } from '../pipeline/contender.ts'
import { type Broker, openKafka, openRedis } from './brokers.ts'
import { type Load, type LoadName, type Setup, type Variant, type VariantPlan, variants, warmUp } from './plan.ts'
import { type Committed, type Cost, openSide, type Side, startHost } from './side.ts'
import { backlogOf } from './traffic.ts'

/** The result of one turn. A backlog has no producer, and therefore no latencies. */
export interface TurnResult {
  readonly events: number
  readonly rate: number
  readonly latencies: readonly number[]
  readonly producer: Cost | undefined
  readonly consumer: Cost
}

/** All turns of one variant under one load. */
export interface Series {
  readonly setup: Setup
  readonly load: LoadName
  readonly size: Load['size']
  readonly name: string
  readonly turns: TurnResult[]
}

/** A load with the default size is named without its size, as in the targets of the plan. */
export function labelOf(setup: Setup, load: LoadName, size: Load['size']): string {
  return size === undefined ? `${setup} ${load}` : `${setup} ${load} ${size}`
}

interface Player {
  readonly name: string
  readonly loads: readonly Load[]
  readonly part: number
  readonly broker: Broker
  readonly stream: string
  readonly producer: Side | undefined
  readonly consumer: Side
  sent: number
}

/** A relay waits up to a second before it marks events as published, and that update belongs to the cost of their turn. */
const settleMs = 1100

/** Lets the variants take turns under each load. Their order is reversed in every round. */
export async function playSetup(
  open: AsyncDisposableStack,
  setup: Setup,
  loads: readonly (Load & { readonly name: LoadName })[],
  context: BenchmarkContext,
  broken: string[],
): Promise<{ series: Series[]; environment: Readonly<Record<string, string>> }> {
  // With a PostgreSQL for each side, the WAL and the CPU time of outbox and inbox can be told apart.
  const [producers, consumers] = [await startHost(open, setup), await startHost(open, setup)]
  const redis = await openRedis(open)
  let kafka: Broker | undefined
  const play = (player: Player, load: Load): Promise<TurnResult> => {
    const events = Math.ceil((context.rows ?? load.events) * player.part)
    return playTurn(player, { ...load, events }, `${setup}, ${player.name}`, broken)
  }

  const players: Player[] = []
  for (const { name, variant, checkout } of entriesOf(context)) {
    const { loads: planned, isOnKafka, part = 1 }: VariantPlan = variants[variant]
    const own = loads.filter((load) => planned.includes(load.name))
    if (own.length === 0 || (isOnKafka && setup !== 'pg')) continue
    context.say(`${setup}, ${name}: starting`)
    const [broker, stream] = [isOnKafka ? (kafka ??= await openKafka(open)) : redis, `orders_${players.length}`]
    await broker.create(stream)
    const orders = { setup, variant, checkout, stream, broker: broker.address }
    const writes = own.some(({ arrival }) => arrival !== 'backlog')
    const producer = writes ? await openSide(open, producers, { ...orders, role: 'producer' }) : undefined
    const consumer = await openSide(open, consumers, { ...orders, role: 'consumer' })
    players.push({ name, loads: own, part, broker, stream, producer, consumer, sent: 0 })
  }
  // The variants warm up in turns, because Node.js discards optimised code when a process has been idle for minutes.
  for (let turn = 1; turn <= warmUp.turns; turn++) {
    context.say(`${setup}: warming up, turn ${turn} of ${warmUp.turns}`)
    for (const player of players)
      await play(player, { arrival: player.producer ? 'burst' : 'backlog', events: warmUp.events, keys: 1000 })
  }

  const series: Series[] = []
  for (const load of loads) {
    const playing = players
      .filter((each) => each.loads.includes(load))
      .map((each): [Player, TurnResult[]] => [each, []])
    for (let round = 0; round < context.repetitions; round++)
      for (const [player, turns] of round % 2 === 0 ? playing : playing.toReversed()) {
        const turn = await play(player, load)
        turns.push(turn)
        context.say(`${labelOf(setup, load.name, load.size)}, ${player.name}: ${rounded(turn.rate)}/s`)
      }
    series.push(...playing.map(([{ name }, turns]) => ({ setup, load: load.name, size: load.size, name, turns })))
  }
  // A duplicate could have taken effect after the last turn.
  for (const { name, consumer } of players)
    broken.push(...faultsOf(`${setup}, ${name}`, await consumer.takeRows(0), 0, 'once'))
  return { series, environment: consumers.server.environment }
}

function entriesOf(context: BenchmarkContext): { name: string; variant: Variant; checkout: string }[] {
  const own = (Object.keys(variants) as Variant[]).map((variant) => ({ name: variant, variant, checkout: repository }))
  const checkout = otherCheckout(context)
  return checkout === undefined ? own : [...own, { name: 'Inorder of --also', variant: 'Inorder', checkout }]
}

async function playTurn(player: Player, load: Load, who: string, broken: string[]): Promise<TurnResult> {
  const { events } = load
  const producer = load.arrival === 'backlog' ? undefined : player.producer
  const [producerCost, consumerCost] = [await producer?.measure(), await player.consumer.measure()]
  await (producer ? producer.write(load) : player.broker.fill(player.stream, player.sent, backlogOf(load)))
  const sentAt = Date.now()
  player.sent += events
  const effects = await player.consumer.takeRows(events)
  const costs = { consumer: await consumerCost(), producer: producerCost && (await pause(settleMs).then(producerCost)) }
  const orders = (await producer?.takeRows(events)) ?? []
  broken.push(...faultsOf(who, effects, events, 'once'))
  const began = orders.reduce((first, { at }) => Math.min(first, at), sentAt)
  const ended = effects.reduce((last, { at }) => Math.max(last, at), 0)
  return { events, rate: (events * 1000) / (ended - began), latencies: latenciesOf(orders, effects), ...costs }
}

function latenciesOf(orders: readonly Committed[], effects: readonly Committed[]): number[] {
  const appliedAt = new Map(effects.map(({ key, step, at }) => [`${key} ${step}`, at]))
  return orders.map(({ key, step, at }) => (appliedAt.get(`${key} ${step}`) ?? Infinity) - at)
}
