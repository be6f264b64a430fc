import type { Random } from '@inorder/harness'

export const topics = ['orders', 'carts', 'refunds']
const producers = ['eu', 'us', 'asia']
const consumers = ['billing', 'ledger', 'search', 'audit']

/** These steps follow the first consumer and the first topic, in an order that the seed decides. */
export const kinds = [
  'consumer joins',
  'consumer joins without the past',
  'consumer joins without the past',
  'consumer adds a new topic',
  'consumer adds a topic with a past',
  'consumer adds a topic with a past',
  'topic begins',
  'topic begins',
  'producer joins',
  'producer joins',
  'producer joins',
  'outbox is purged',
] as const

export type Kind = (typeof kinds)[number]

export interface Step {
  readonly kind: Kind | 'first consumer starts' | 'first topic begins'
  /** The consumer that reads the topic from now on, or the producer that writes it. */
  readonly name: string
  readonly topic: string
  /** The time since the end of the step before. */
  readonly afterMs: number
}

type Choice = Pick<Step, 'name' | 'topic'>

const opening: readonly Step[] = [
  { kind: 'first consumer starts', name: 'billing', topic: 'orders', afterMs: 0 },
  { kind: 'first topic begins', name: 'eu', topic: 'orders', afterMs: 0 },
]

export const isOfConsumer = ({ name }: Choice): boolean => consumers.includes(name)

/** Draws the steps of a run. A draw that gets stuck, or that leaves a topic without a consumer, is drawn again. */
export function drawPlan(random: Random): Step[] {
  const [plan, left] = [[...opening], [...kinds]]
  while (left.length > 0) {
    const possible = left.filter((kind) => choicesOf(plan)[kind].length > 0)
    if (possible.length === 0) return drawPlan(random)
    const kind = random.pick(possible)
    left.splice(left.indexOf(kind), 1)
    // Some steps follow at once, so that they meet the first messages and heartbeats of the step before.
    const afterMs = random.chance(0.3) ? 0 : random.below(8000)
    plan.push({ kind, ...random.pick(choicesOf(plan)[kind]), afterMs })
  }
  const read = new Set(plan.filter(isOfConsumer).map(({ topic }) => topic))
  return read.size === topics.length ? plan : drawPlan(random)
}

/** Lists who can take each kind of step next, and with which topic. */
function choicesOf(done: readonly Step[]): Record<Kind, Choice[]> {
  const isKnown = (name: string): boolean => done.some((step) => step.name === name)
  const isRead = (topic: string): boolean => done.some((step) => step.topic === topic && isOfConsumer(step))
  const begun = topics.filter((topic) => done.some((step) => step.topic === topic && !isOfConsumer(step)))
  const unbegun = topics.filter((topic) => !begun.includes(topic))
  const [running, newcomer] = [consumers.filter(isKnown), consumers.filter((name) => !isKnown(name)).slice(0, 1)]
  const unusedProducer = producers.filter((name) => !isKnown(name)).slice(0, 1)
  const pairs = (names: readonly string[], among: readonly string[]): Choice[] =>
    names
      .flatMap((name) => among.map((topic) => ({ name, topic })))
      .filter(({ name, topic }) => !done.some((step) => step.name === name && step.topic === topic))
  return {
    'consumer joins': pairs(newcomer, begun),
    // While RabbitMQ has no queue for a topic, the events stay in the outbox, so the first consumer would get the whole past.
    'consumer joins without the past': pairs(newcomer, begun.filter(isRead)),
    'consumer adds a new topic': pairs(running, unbegun),
    'consumer adds a topic with a past': pairs(running, begun),
    'topic begins': pairs(producers.filter(isKnown), unbegun),
    // The first ones are new outboxes. After that, an outbox that writes another topic joins.
    'producer joins': pairs(unusedProducer.length > 0 ? unusedProducer : producers, begun),
    'outbox is purged': done.filter((step) => !isOfConsumer(step)).map(({ name, topic }) => ({ name, topic })),
  }
}

/** Whether the consumer had its handler for the topic before the producer wrote its first event of that topic. */
export function wasThere(plan: readonly Step[], consumer: string, topic: string, producer: string): boolean {
  const placeOf = (name: string): number => plan.findIndex((step) => step.name === name && step.topic === topic)
  return placeOf(consumer) >= 0 && placeOf(consumer) < placeOf(producer)
}
