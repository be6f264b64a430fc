import { setTimeout as delay } from 'node:timers/promises'
import { deal, type OwnServer } from '@inorder/harness'
import { type ServerFault, serverFaults } from '@inorder/harness-brokers'
import type { Fixture } from '../fixture.ts'
import { lasting } from '../tempo.ts'
import { marked } from '../write-marked.ts'
import { type Consumers, places, type Version } from './consumers.ts'
import { types } from './tables.ts'

/** The code of every replica. */
export const version: Version = { topics: [marked.topic], handlers: [marked.topic, ...types] }

export interface Durations {
  /** Longer than a lease, and than the timeout of a handler with the extra second of the server. */
  readonly freezeMs: number
  readonly outageMs: number
}

export interface FaultParts extends Durations {
  readonly fixture: Fixture
  readonly consumers: Consumers
  readonly consumerPostgres: OwnServer
  /** Resolves when new events have been committed, received and applied. */
  readonly flow: () => Promise<void>
  readonly standstillMs: number
  readonly signal: AbortSignal
}

/** Resolves when the fault is repaired. */
type Fault = readonly [kind: string, inject: () => Promise<unknown>]

/** Each fault of a relay and of a consumer once. Those of the two sides overlap. */
export async function breakProcesses(parts: FaultParts): Promise<void> {
  await Promise.all([injectEach(parts, relayFaults(parts)), injectEach(parts, consumerFaults(parts))])
}

/** Each server dies and restarts, if it keeps its data. */
export function breakServers(parts: FaultParts): Promise<void> {
  const { fixture, consumerPostgres, outageMs, signal } = parts
  const { killed, restarted = killed } = fixture.realBroker?.faults ?? {}
  const away = (kind: string, fault: ServerFault, ms: number): Fault => [kind, () => fault(() => lasting(ms, signal))]
  return injectEach(parts, [
    away('database of the consumer away', serverFaults(consumerPostgres).killed, outageMs),
    away('database of the producer away', serverFaults(fixture.postgres).killed, outageMs),
    ...(restarted === undefined ? [] : [away('broker restarted', restarted, outageMs / 10)]),
  ])
}

/** A fault is injected, and counted, only after events have flowed through every step. */
async function injectEach(parts: FaultParts, faults: readonly Fault[]): Promise<void> {
  const { fixture, flow, standstillMs, outageMs, signal } = parts
  const next = deal(fixture.random, faults)
  for (const [kind, inject] of faults.map(() => next())) {
    await flow()
    fixture.say(kind)
    // Some faults wait for the next event, which may never come.
    const limitMs = outageMs + standstillMs
    const late = delay(limitMs, `${kind} did not end within ${limitMs} ms`, { signal })
    await Promise.race([inject(), late.then((message) => Promise.reject(new Error(message)))])
    // Relays record their own faults.
    if (!relayKinds.has(kind)) fixture.faults.strike(kind)
  }
}

const relayKinds = new Set(['relay killed', 'acknowledgement lost', 'relay paused'])

function relayFaults({ fixture: { relays, random }, freezeMs, signal }: FaultParts): Fault[] {
  async function pause(): Promise<void> {
    const name = random.pick(relays.names)
    relays.pause(name)
    await lasting(freezeMs, signal)
    relays.resume(name)
  }
  return [
    ['relay killed', () => relays.strikeNext('relay killed')],
    ['acknowledgement lost', () => relays.strikeNext('acknowledgement lost')],
    ['relay paused', pause],
  ]
}

function consumerFaults({ fixture: { random }, consumers, freezeMs, signal }: FaultParts): Fault[] {
  return [
    ...places.flatMap((place): Fault[] => [
      [`consumer killed ${place}`, () => consumers.strike('kill', place).then(() => consumers.start(version))],
      [
        `consumer paused ${place}`,
        async () => {
          const replica = await consumers.strike('pause', place)
          await lasting(freezeMs, signal)
          replica.resume()
        },
      ],
    ]),
    ['consumer stopped', () => consumers.stop(random.pick(consumers.running)).then(() => consumers.start(version))],
  ]
}
