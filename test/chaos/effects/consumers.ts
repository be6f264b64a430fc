import { type Child, startChild } from '@inorder/harness'
import type { BrokerAddress } from '@inorder/harness-brokers'
import { bundle } from '../bundle.ts'
import { isReplacedPublisher } from '../relays.ts'

/** Where a kill or a freeze does the most harm. In a handler, the effect is written and not committed. */
export const places = ['before storing', 'before acknowledging', 'in a handler'] as const
export type Place = (typeof places)[number]

/** A version of the consumer's code: the topics that it receives, and the names of its handlers. */
export interface Version {
  readonly topics: readonly string[]
  readonly handlers: readonly string[]
  /** The names that have a handler of `null`. */
  readonly ignored?: readonly string[]
}

export interface ConsumerOrders extends Version {
  readonly name: string
  readonly databaseUrl: string
  readonly broker: BrokerAddress
  readonly decode?: 'cloudevents'
  /** Default: pg. */
  readonly library?: 'drizzle'
  readonly seed: number
  readonly leaseMs: number
  readonly handlerTimeoutMs: number
  readonly eventsPerTransaction: number
  readonly keysPerTransaction: number
}

export type ToConsumer =
  /** The next time that it reaches this place, it reports `reached` and waits for `continue`. */
  { readonly kind: 'wait'; readonly place: Place | undefined } | { readonly kind: 'continue' | 'stop' }

export type FromConsumer =
  | { readonly kind: 'reached'; readonly place: Place }
  | { readonly kind: 'received'; readonly messages: number; readonly duplicates: number }
  | { readonly kind: 'lease-lost' }
  | { readonly kind: 'waiting'; readonly eventIds: readonly string[] }
  | { readonly kind: 'fault' | 'note'; readonly what: string }

export type Replica = Child<ToConsumer>

export interface ConsumerCounts {
  /** Messages from the broker, and those that the inbox had already. */
  received: number
  duplicates: number
  leasesLost: number
}

/** The replicas of the consumer, as processes. */
export interface Consumers extends AsyncDisposable {
  readonly counts: Readonly<ConsumerCounts>
  readonly unexpected: readonly string[]
  readonly running: readonly Replica[]
  /** Ids of the events that have waited, because a replica had no handler for them. */
  readonly waiting: ReadonlySet<string>
  /** Starts another one. Resolves when it runs. */
  start(version: Version): Promise<Replica>
  kill(replica: Replica): void
  /** Kills or freezes the next replica that reaches the place, and resolves with it. */
  strike(how: 'kill' | 'pause', place: Place): Promise<Replica>
  /** Resolves when it has stopped on request. */
  stop(replica: Replica): Promise<void>
}

/** Replicas take turns, so that those with and without shared transactions take over from each other. */
const eventsPerTransaction = (number: number): number => (number % 2 === 0 ? 10 : 1)
const keysPerTransaction = (number: number): number => (number % 3 === 0 ? 5 : 1)

export async function createConsumers(
  orders: Omit<ConsumerOrders, 'name' | 'eventsPerTransaction' | 'keysPerTransaction' | keyof Version>,
  say: (line: string) => void,
): Promise<Consumers> {
  const program = await bundle(new URL('./consumer-process.ts', import.meta.url))
  const running = new Set<Replica>()
  /** How a replica is expected to end. */
  const ends = new Map<Replica, string>()
  const counts: ConsumerCounts = { received: 0, duplicates: 0, leasesLost: 0 }
  const unexpected: string[] = []
  const waiting = new Set<string>()
  let next: { readonly place: Place; readonly strike: (replica: Replica) => void } | undefined
  let count = 0

  function aim(wanted: typeof next): void {
    next = wanted
    for (const replica of running) replica.send({ kind: 'wait', place: wanted?.place })
  }

  function hear(replica: Replica, news: FromConsumer): void {
    if (news.kind === 'reached') {
      if (news.place === next?.place) next.strike(replica)
      replica.send({ kind: 'continue' })
    } else if (news.kind === 'received') {
      counts.received += news.messages
      counts.duplicates += news.duplicates
    } else if (news.kind === 'lease-lost') counts.leasesLost += 1
    else if (news.kind === 'waiting') for (const eventId of news.eventIds) waiting.add(eventId)
    else {
      say(`${replica.name} ${news.what}`)
      if (news.kind === 'fault' && !isReplacedPublisher(news.what)) unexpected.push(`${replica.name} ${news.what}`)
    }
  }

  function kill(replica: Replica): void {
    ends.set(replica, 'SIGKILL')
    replica.kill()
  }

  return {
    counts,
    unexpected,
    waiting,
    kill,
    get running() {
      return [...running]
    },
    async start(version) {
      const given: ConsumerOrders = {
        ...orders,
        ...version,
        name: `consumer-${++count}`,
        eventsPerTransaction: eventsPerTransaction(count),
        keysPerTransaction: keysPerTransaction(count),
      }
      const replica: Replica = startChild(program, given, (news) => hear(replica, news as FromConsumer))
      running.add(replica)
      void replica.ended.then((how) => {
        running.delete(replica)
        if (how !== ends.get(replica)) unexpected.push(`${replica.name} ended with ${how}`)
      })
      await replica.started
      return replica
    },
    strike: (how, place) =>
      new Promise((resolve) => {
        const strike = (replica: Replica): void => {
          if (how === 'kill') kill(replica)
          else replica.pause()
          aim(undefined)
          resolve(replica)
        }
        aim({ place, strike })
      }),
    async stop(replica) {
      ends.set(replica, '0')
      replica.send({ kind: 'stop' })
      await replica.ended
    },
    async [Symbol.asyncDispose]() {
      for (const replica of running) kill(replica)
      await Promise.all([...running].map(({ ended }) => ended))
    },
  }
}
