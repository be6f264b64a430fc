import { type Size, sizes, smallSize } from '../pipeline/sizes.ts'

// This file says what the benchmark compares, under which loads, and with which targets.

/** The library `pg` connects directly to PostgreSQL, and Drizzle connects through PgBouncer. */
export const setups = ['pg', 'drizzle'] as const
export type Setup = (typeof setups)[number]

/** The loads that measure latency, with their events a second. The light load leaves CPU time free, even on two slow cores. */
export const perSecond = { light: 40, steady: 100 }
export const writers = 8

/** The work of one turn. */
export interface Load {
  /**
   * How the events arrive. In a `burst`, the producer commits them as fast as it can. With `light` and `steady`, it commits them
   * at random times. A `backlog` appears at the broker all at once, and needs no producer.
   */
  readonly arrival: 'burst' | 'light' | 'steady' | 'backlog'
  readonly events: number
  readonly keys: number
  /** The size of each payload. The default is 200 bytes. */
  readonly size?: Size
  /** Each event gets one of these types at random, and each type has its own handler. */
  readonly types?: readonly string[]
  /** How long a handler waits, given a random number from 0 to 1. */
  readonly waitMs?: (drawn: number) => number
}

export const types = ['placed', 'paid', 'shipped']

const waitingLoads = ['waiting', 'three types', 'uneven'] as const
const allLoads = ['burst', 'light', 'steady', 'backlog', 'one key', ...waitingLoads] as const
export type LoadName = (typeof allLoads)[number]

interface Duration {
  readonly seconds: number
  readonly repetitions: number
}

/** All rounds together have at least this many events. One stall delays some 15 events, and so decides the 99th percentile of 1,500. */
const eventsForPercentile = 6000

/** The backlogs come last, because their events take the ids that the outbox would assign next. */
export function loadsOf({ seconds, repetitions }: Duration): (Load & { readonly name: LoadName })[] {
  const eventsAt = (rate: number): number => Math.max(rate * seconds, Math.ceil(eventsForPercentile / repetitions))
  const largeSizes = sizes.filter((size) => size !== smallSize)
  return [
    { name: 'burst', arrival: 'burst', events: warmUp.events, keys: 1000 },
    { name: 'light', arrival: 'light', events: eventsAt(perSecond.light), keys: 1000 },
    { name: 'steady', arrival: 'steady', events: eventsAt(perSecond.steady), keys: 1000 },
    ...largeSizes.map((size) => ({ name: 'burst', arrival: 'burst', events: 500, keys: 500, size }) as const),
    { name: 'backlog', arrival: 'backlog', events: 2000, keys: 1000 },
    { name: 'one key', arrival: 'backlog', events: 200, keys: 1 },
    { name: 'waiting', arrival: 'backlog', events: 1000, keys: 1000, waitMs: () => 20 },
    { name: 'three types', arrival: 'backlog', events: 1000, keys: 200, waitMs: () => 20, types },
    { name: 'uneven', arrival: 'backlog', events: 1000, keys: 1000, waitMs: (drawn) => (drawn < 0.02 ? 510 : 10) },
    ...largeSizes.map((size) => ({ name: 'backlog', arrival: 'backlog', events: 1000, keys: 500, size }) as const),
  ]
}

/**
 * Node.js needs about 8,000 events to optimise the code, and until then a transaction costs up to twice as much. A burst has as many
 * events as a turn of the warm-up, so that it finds as much space that a vacuum has freed as it leaves behind.
 */
export const warmUp = { turns: 8, events: 1000 }

export const partitions = 6

/** The part `drain` gives a relay a backlog of this many events, each with its own key. */
export const drainEvents: Readonly<Record<Size, number>> = { '200 B': 10_000, '5 KB': 4000, '20 KB': 2000 }

export interface VariantPlan {
  readonly loads: readonly LoadName[]
  /** A variant on Kafka plays only in the setup `pg`. */
  readonly isOnKafka?: true
  /** A slow variant gets only this part of the events of each turn. */
  readonly part?: number
}

/** The hand-written code is first, because the other variants are compared with it. */
export const variants = {
  'by hand': { loads: allLoads },
  Inorder: { loads: allLoads },
  inBatches: { loads: ['backlog', 'one key'] },
  kafkajs: { loads: ['waiting'], isOnKafka: true, part: 0.1 },
  'kafkajs in parallel': { loads: ['waiting'], isOnKafka: true, part: 0.5 },
  'Inorder on Kafka': { loads: ['waiting'], isOnKafka: true },
} satisfies Record<string, VariantPlan>
export type Variant = keyof typeof variants

/** The lowest acceptable rates, as shares of the hand-written rate in the same rounds. They leave room for the differences between runs. */
export const leastShares: Readonly<Record<string, number>> = {
  'pg burst, Inorder': 0.4,
  'pg backlog, Inorder': 0.58,
  'pg three types, Inorder': 0.8,
  'pg one key, Inorder': 0.8,
  'pg backlog, inBatches': 1.8,
  'pg one key, inBatches': 10,
  'drizzle burst, Inorder': 0.35,
  'drizzle backlog, Inorder': 0.5,
  'drizzle three types, Inorder': 0.7,
  'drizzle one key, Inorder': 0.75,
} satisfies Partial<Record<`${Setup} ${LoadName}, ${Variant}`, number>>

/**
 * The highest acceptable median latencies, as multiples of the hand-written median. The steady load nearly fills two cores, above all behind
 * PgBouncer, where the server plans every poll again. So its median depends on how fast the machine is at that moment.
 */
export const mostLatencies: Readonly<Record<string, number>> = {
  'pg light, Inorder': 1,
  'pg steady, Inorder': 1.1,
  'drizzle light, Inorder': 1.1,
  'drizzle steady, Inorder': 2,
} satisfies Partial<Record<`${Setup} ${LoadName}, ${Variant}`, number>>

/** The lowest acceptable rate of a relay with telemetry, as a share of its rate without telemetry. */
export const leastShareWithTelemetry = 0.52
