import type { OutboxEvent } from '@inorder/core'
import { type Benchmark, type BenchmarkContext, wanted } from './benchmark.ts'
import { type BrokerUnderTest, keys, makeEvents } from './brokers/broker-under-test.ts'
import { kafkaUnderTest } from './brokers/kafka.ts'
import { growth, restart } from './brokers/over-time.ts'
import { publishLikeARelay, withPublisher } from './brokers/publish-like-a-relay.ts'
import { rabbitMqUnderTest } from './brokers/rabbitmq.ts'
import { redisUnderTest } from './brokers/redis.ts'
import { sqsUnderTest } from './brokers/sqs.ts'
import { type Figure, rounded } from './figure.ts'
import { median, medianRatio } from './statistics.ts'

const brokers: readonly (readonly [string, () => Promise<BrokerUnderTest>])[] = [
  ['redis', redisUnderTest],
  ['kafka', kafkaUnderTest],
  ['rabbitmq', rabbitMqUnderTest],
  ['sqs', sqsUnderTest],
]

/** What an adapter costs: without a database, over a long time, and after a restart. */
export const brokersBenchmark: Benchmark = {
  name: 'brokers',
  about: 'each adapter compared with the bare client of its broker: many keys, one key, memory, restart',
  async run(context) {
    const figures: Figure[] = []
    const broken: string[] = []
    const rows: string[][] = []
    for (const [name, start] of brokers.filter((each) => wanted(context.only, each[0]))) {
      context.say(`${name}: starting`)
      await using broker = await start()
      const measured = await measure(broker, context, broken)
      figures.push(...measured.figures)
      rows.push(...measured.rows)
    }
    const title = `Events/s of 200 bytes, median of ${context.repetitions}`
    return {
      tables: [{ title, head: ['broker, load', 'bare client', 'adapter', 'ratio'], rows }],
      figures,
      environment: { node: process.versions.node },
      broken,
    }
  },
}

interface Measured {
  readonly figures: readonly Figure[]
  readonly rows: readonly string[][]
}

async function measure(broker: BrokerUnderTest, context: BenchmarkContext, broken: string[]): Promise<Measured> {
  const { name, sizes } = broker
  const targets = name === 'sqs' ? { many: 0.8, one: 0.8 } : { many: 0.6, one: 0.8 }
  const figures: Figure[] = []
  const rows: string[][] = []
  const many = await alternate(broker, 'many', sizes.many, context, broken)
  const one = await alternate(broker, 'one', sizes.one, context, broken)
  for (const [load, rates] of Object.entries({ many, one })) {
    const ratio = medianRatio(rates.adapter, rates.bare)
    figures.push({
      name: `${name} ${load}`,
      value: ratio,
      unit: '',
      target: { atLeast: targets[load as 'many'], tolerance: 0.1 },
    })
    rows.push([
      `${name}, ${load === 'many' ? '10,000 keys' : 'one key'}`,
      rounded(median(rates.bare)),
      rounded(median(rates.adapter)),
      rounded(ratio),
    ])
  }
  figures.push({
    name: `${name} memory`,
    value: await growth(broker, context),
    unit: 'MB',
    target: { atMost: 5, tolerance: 0.1 },
  })
  figures.push({
    name: `${name} restart`,
    value: await restart(broker, context),
    unit: 's',
    target: { atMost: 2, tolerance: 0 },
  })
  return { figures, rows }
}

interface Rates {
  readonly bare: number[]
  readonly adapter: number[]
}

/** Bare client and adapter take turns, so that other work on the machine slows down both. */
async function alternate(
  broker: BrokerUnderTest,
  load: 'many' | 'one',
  size: number,
  { repetitions, say }: BenchmarkContext,
  broken: string[],
): Promise<Rates> {
  const rates: Rates = { bare: [], adapter: [] }
  const events = (): OutboxEvent[] => makeEvents(size, load === 'many' ? keys : 1)
  const timed = async (way: keyof Rates, destination: string, work: () => Promise<unknown>): Promise<void> => {
    const before = await broker.count(destination)
    const began = performance.now()
    await work()
    rates[way].push(size / ((performance.now() - began) / 1000))
    const arrived = (await broker.count(destination)) - before
    if (arrived !== size) broken.push(`${broker.name}, ${load}, ${way}: ${arrived} arrived of ${size}`)
    say(`${broker.name} ${load} ${way}: ${rounded(rates[way].at(-1) ?? 0)} events/s`)
  }
  // The first repetition warms both up and is not counted.
  for (let repetition = 0; repetition <= repetitions; repetition++) {
    const barely = await broker.destination()
    const client = await broker.bare(barely)
    await timed('bare', barely, load === 'many' ? client.prepareMany(events()) : client.prepareOne(events()))
    await client.close()
    const destination = await broker.destination()
    await withPublisher(broker.publisher(destination), (publisher) =>
      timed('adapter', destination, () => publishLikeARelay(publisher, events())),
    )
    if (repetition === 0) for (const each of [rates.bare, rates.adapter]) each.length = 0
  }
  return rates
}
