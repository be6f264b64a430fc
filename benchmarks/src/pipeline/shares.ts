import { randomUUID } from 'node:crypto'
import { type Broker, type BrokerAddress, startBroker } from '@inorder/harness-brokers'
import type { BenchmarkContext } from '../benchmark.ts'
import { otherCheckout, repository } from '../build-packages.ts'
import { rounded } from '../figure.ts'
import { fill } from '../fill.ts'
import { type BenchmarkServer, openClient } from '../server.ts'
import { type Contender, faultsOf, openContender } from './contender.ts'
import { fillStream } from './fill-stream.ts'
import { type Measured, type Step, stepOf, type Turn } from './orders.ts'
import { payloadSql, payloadsOf } from './payloads.ts'

/** One stage of the path, which Inorder and hand-written code run in turns. */
export interface Part extends Pick<Turn, 'size' | 'hasNetwork' | 'samplesMemory'> {
  readonly task: 'relay' | 'consume' | 'write'
  readonly broker?: BrokerAddress['kind']
  readonly events: number
  readonly keys: number
  /** Rounds that do not count, while the code is being compiled. */
  readonly warmUps: number
}

export interface Entry extends Pick<Turn, 'hasTelemetry'> {
  readonly name: string
  readonly checkout: string
  readonly isByHand?: true
}

/** The hand-written code is first, because the other entries are compared with it. */
export function entriesOf(title: string, context: BenchmarkContext): Entry[] {
  const other = otherCheckout(context)
  return [
    { name: `${title}, by hand`, checkout: repository, isByHand: true },
    { name: `${title}, Inorder`, checkout: repository },
    ...(other === undefined ? [] : [{ name: `${title}, Inorder of --also`, checkout: other }]),
  ]
}

interface Player extends Entry {
  readonly contender: Contender
  readonly rounds: Measured[]
}

export const relayBacklog = { task: 'relay', events: 20_000, keys: 10_000, warmUps: 2 } as const

/** Disks and background work would hide the difference between two programs in noise. */
export const quietServer = {
  fsync: 'off',
  full_page_writes: 'off',
  autovacuum: 'off',
  max_wal_size: '8GB',
  checkpoint_timeout: '1h',
}

/** The rounds of each entry. The order of the turns is reversed in every round. */
export async function playRounds(
  server: BenchmarkServer,
  part: Part,
  entries: readonly Entry[],
  { seconds, repetitions, say }: BenchmarkContext,
  broken: string[],
): Promise<Measured[][]> {
  const { task, broker: kind, warmUps, ...load } = part
  const { events } = load
  await using broker = kind && (await startBroker(kind, { durable: false }))
  const players: Player[] = []
  try {
    for (const [index, entry] of entries.entries()) {
      const turn = { ...load, broker: broker?.address, group: `group${index}`, hasTelemetry: entry.hasTelemetry }
      const contender = await openContender(server, entry.checkout, turn)
      players.push({ ...entry, contender, rounds: [] })
      if (task === 'relay') await fillOutbox(contender, part)
    }
    const endsAt = performance.now() + seconds * 1000
    let round = 0
    const goesOn = (): boolean =>
      part.samplesMemory ? round === 0 : round < warmUps + repetitions || performance.now() < endsAt
    for (; goesOn(); round++) {
      const first = round * events
      if (task === 'consume' && broker) await fillStream(broker.server.port, 'orders', first, payloadsOf(first, part))
      for (const player of round % 2 === 0 ? players : players.toReversed()) {
        const own = player.isByHand && task !== 'consume' ? (`${task} by hand` as const) : task
        const play = (turn: object): Promise<Measured> => player.contender.ask(own, turn)
        const result = await (task === 'relay' && broker
          ? drain(server, broker, player, play, events, broken)
          : play({ first }))
        player.rounds.push(result)
      }
      say(players.map(({ name, rounds }) => `${name} ${rounded(rounds.at(-1)?.rate ?? 0)}/s`).join(', '))
    }
    for (const { name, contender } of task === 'relay' ? [] : players)
      broken.push(...faultsOf(name, await contender.query<Step>(stepsSql[task]), round * events, 'once'))
    return players.map(({ rounds }) => rounds.slice(warmUps))
  } finally {
    for (const { contender } of players) await contender[Symbol.asyncDispose]()
  }
}

const stepsSql = {
  relay: '',
  consume: 'select key, step from effects order by id',
  write: `select (body ->> 'key')::int key, (body ->> 'step')::int step
from outbox.events, lateral (select convert_from(payload, 'UTF8')::json) parsed(body) order by id`,
}

/** Each drain gets a copy of the backlog, and a new destination. */
async function drain(
  server: BenchmarkServer,
  broker: Broker,
  { name, contender }: Player,
  play: (turn: object) => Promise<Measured>,
  events: number,
  broken: string[],
): Promise<Measured> {
  const [url, destination] = [await server.copy(contender.url), `orders-${randomUUID()}`]
  await broker.create([destination])
  const result = await play({ url, destination })
  {
    await using client = await openClient(url)
    const { rowCount } = await client.query(`select from outbox.events where status <> 'published'`)
    if (rowCount !== 0) broken.push(`${name}: ${String(rowCount)} events are not marked as published`)
  }
  await server.drop(url)
  const steps = await readSteps(broker, destination)
  // A producer of kafkajs asks for the metadata of every topic that it has used, and fails if one of them is gone. The hand-written
  // relay keeps its producer for all rounds.
  if (broker.address.kind !== 'kafka') await broker.remove(destination)
  broken.push(...faultsOf(name, steps, events, 'may repeat'))
  return result
}

export async function readSteps(broker: Broker, destination: string): Promise<Step[]> {
  const steps: Step[] = []
  for await (const arrival of (await broker.reader([destination])).read(AbortSignal.timeout(600_000)))
    if ('event' in arrival) steps.push(stepOf(arrival.event.payload))
  return steps
}

async function fillOutbox({ url }: Contender, part: Part): Promise<void> {
  await using client = await openClient(url)
  await fill(client, { rows: part.events, key: `'key-' || mod(n - 1, ${part.keys})`, payload: payloadSql(part) })
  await client.query('vacuum analyze')
}
