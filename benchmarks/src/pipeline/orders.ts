import type { BrokerAddress } from '@inorder/harness-brokers'
import type { Size } from './sizes.ts'

// What the benchmark and its processes say to each other.

/** One turn of a contender. Its events have the numbers from `first` on. */
export interface Turn {
  readonly url: string
  readonly postgresPid: number
  readonly broker: BrokerAddress | undefined
  /** A stream, topic or queue. */
  readonly destination: string
  /** The name of its consumer group. */
  readonly group: string
  readonly first: number
  readonly events: number
  readonly keys: number
  /** The size of each payload. The default is 200 bytes. */
  readonly size?: Size | undefined
  /** Whether the relay records spans and metrics. */
  readonly hasTelemetry?: boolean | undefined
  /** Whether the answers of PostgreSQL and the broker are delayed, as in the benchmark `production`. */
  readonly hasNetwork?: true
  /** Whether to measure the memory. That forces garbage collections, so the rate of such a turn means nothing. */
  readonly samplesMemory?: true
  /** Writers follow the clock, and not each other. */
  readonly perSecond?: number
}

export type Task = 'migrate' | 'consume' | `${'relay' | 'write'}${'' | ' by hand'}` | 'start relay' | 'start consumer'

export interface Order extends Turn {
  readonly task: Task
}

/** CPU is in µs for each event. */
export interface Measured {
  readonly rate: number
  readonly node: number
  readonly postgres: number
  /** The round trips to PostgreSQL for each event, or 0 without `hasNetwork`. */
  readonly roundTrips: number
  /** How long a fixed piece of work took during the turn, in µs. */
  readonly probe: number
  /** The most that heap and buffers held after a garbage collection, or 0 without `samplesMemory`. */
  readonly megabytes: number
}

/** The events of a key have the steps 0, 1, 2 and so on. */
export interface Step {
  readonly key: number
  readonly step: number
  /** The type of its event, and how long its handler waits, as for a call of another service. */
  readonly type?: string
  readonly waitMs?: number
}

export function stepOf(payload: Uint8Array | null | undefined): Step {
  return JSON.parse(Buffer.from(payload ?? []).toString()) as Step
}

export const tablesSql = `create table orders (id bigint generated always as identity primary key, key int, step int);
create table effects (id bigint generated always as identity primary key, key int, step int)`
