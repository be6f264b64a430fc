import { createRandom } from './random.ts'

/** Every limit that a run of several seeds must reach, or its checks would prove nothing about it. */
export const limitNames = [
  'keys',
  'queue',
  'keysPerRead',
  'scan',
  'deadDue',
  'inlineBytes',
  'pollLimit',
  'batchSize',
  'batchBytes',
  'maxInFlight',
  'maxInFlightBytes',
  'maxInFlightPerDestination',
  'maxAttempts',
  'publishTimeoutMs',
  'connections',
  'manyBatches',
] as const

export type LimitName = (typeof limitNames)[number]

/** Longer than any script: a wait of this length cannot hide a fault, and a busy machine cannot exceed it. */
export const neverMs = 3_600_000

export type Setup = ReturnType<typeof setupOf>

/** The relays of a seed. Each limit is sometimes wide, because a narrow one keeps a relay from reaching the others. */
export function setupOf(seed: number) {
  const { int, pick, oneIn } = createRandom(seed, 'setup')
  const maxInFlight = pick([2, 4, 8, 40, 100])
  const isMany = seed > 24 && seed % 5 < 2
  return {
    relays: pick(isMany ? [2] : [1, 1, 2]),
    isMany,
    takesManyBatches: seed % 2 === 1,
    connections: oneIn(6) && !isMany ? 1 : 5,
    limits: {
      keys: pick([3, 6, 12, 200]),
      queue: pick([4, 12, 40, 400]),
      keysPerRead: pick([2, 4, 8]),
      scan: pick([4, 10, 30, 1000]),
      inlineBytes: pick([0, 30, 30, 1000]),
      patienceMs: pick([2, 10]),
      slowMs: pick([4, 20]),
      deadDue: 1,
      copyMs: neverMs,
    },
    options: {
      pollLimit: pick([1, 2, 3, 5, 8, 20]),
      batchSize: pick([1, 2, 3, 5]),
      batchBytes: pick([100, 300, 2000]),
      maxInFlight,
      maxInFlightBytes: pick([300, 600, 10_000]),
      maxInFlightPerDestination: Math.ceil(maxInFlight / pick([1, 1, 2, 4])),
      maxAttempts: int(2, 3),
      onExhausted: pick(['skip', 'block']),
      publishTimeoutMs: oneIn(5) ? 30 : neverMs,
      retainPublishedMs: oneIn(8) ? 0 : Infinity,
      ...(oneIn(6) ? { maxPerSecond: { b: 500 } } : {}),
      pollMinMs: 2,
      pollMaxMs: 4,
      backoffMinMs: 2,
      backoffMaxMs: 10,
      breakerMinMs: 5,
      breakerMaxMs: 20,
      // The sweep would find the events that a poll lost.
      sweepIntervalMs: neverMs,
      leaseMs: neverMs,
      publishGraceMs: neverMs,
      statementTimeoutMs: neverMs,
    },
  }
}
