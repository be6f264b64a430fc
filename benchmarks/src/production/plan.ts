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
}

export type LoadName = 'burst' | 'light' | 'steady' | 'backlog' | 'one key'

/** The backlogs come last, because their events take the ids that the outbox would assign next. */
export function loadsOf(seconds: number): (Load & { readonly name: LoadName })[] {
  return [
    { name: 'burst', arrival: 'burst', events: 1000, keys: 1000 },
    { name: 'light', arrival: 'light', events: perSecond.light * seconds, keys: 1000 },
    { name: 'steady', arrival: 'steady', events: perSecond.steady * seconds, keys: 1000 },
    { name: 'backlog', arrival: 'backlog', events: 2000, keys: 1000 },
    { name: 'one key', arrival: 'backlog', events: 200, keys: 1 },
  ]
}

/** Until Node.js has optimised the code, a transaction costs about twice as much. */
export const warmUpEvents = 2000

/** The loads that each variant plays. The hand-written code is first, because the other variants are compared with it. */
export const variants = {
  'by hand': ['burst', 'light', 'steady', 'backlog', 'one key'],
  Inorder: ['burst', 'light', 'steady', 'backlog', 'one key'],
  lowLatency: ['light', 'steady'],
  inBatches: ['backlog', 'one key'],
} satisfies Record<string, LoadName[]>
export type Variant = keyof typeof variants

/** The lowest acceptable rates, as shares of the hand-written rate in the same rounds. */
export const leastShares: Readonly<Record<string, number>> = {
  'pg backlog, Inorder': 0.7,
  'pg one key, Inorder': 0.8,
  'pg backlog, inBatches': 1.8,
  'pg one key, inBatches': 10,
  'drizzle burst, Inorder': 0.42,
  'drizzle backlog, Inorder': 0.7,
  'drizzle one key, Inorder': 0.8,
} satisfies Partial<Record<`${Setup} ${LoadName}, ${Variant}`, number>>

/** The lowest acceptable rate of a relay with telemetry, as a share of its rate without telemetry. */
export const leastShareWithTelemetry = 0.58
