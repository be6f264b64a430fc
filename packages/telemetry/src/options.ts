import type { SqlConnector } from '@inorder/core'
import {
  checkOptions,
  connectorOption,
  fillDefaults,
  functionOption,
  numberOption,
  objectOption,
  type OptionTable,
  syncFunctionOption,
  syncResult,
  type TableOf,
  textOption,
  withFallback,
} from '@inorder/core/adapter'
import type { ListedOutbox } from '@inorder/core/many'
import { diag, metrics, type MeterProvider, trace, type TracerProvider } from '@opentelemetry/api'

/** Options of telemetry. */
export interface TelemetryOptions {
  /**
   * The PostgreSQL client for reading the backlog: `fromPg(pool)`. It uses a connection for some milliseconds every
   * `sampleMs`. Default: none, and no gauges of the backlog.
   */
  readonly client?: SqlConnector
  /** Schema of the outbox whose relays are observed, or of the inbox of a consumer: its `schema`. Default `outbox`. */
  readonly schema?: string
  /** The label `outbox` of every metric. Default: the schema. */
  readonly outbox?: string
  /**
   * Observes the outboxes of `relayMany` instead of one: `() => relays.outboxes()`. The label `outbox` is the name of each.
   * Every process reads their backlog, that of an idle outbox six times less often. Not with `client`, `schema` or `outbox`.
   */
  readonly outboxes?: () => readonly Required<ListedOutbox>[]
  /**
   * Time between two readings of the backlog, in ms. Default 10,000, minimum 100. One process reads it, however many
   * run relays and however often metrics are collected. A sample is exported for two and a half times as long.
   */
  readonly sampleMs?: number
  /**
   * Called when the backlog could not be read, with the first of several errors in a row. Its gauges are absent until
   * it can. Default: the error goes to the logger of `diag.setLogger`, which is none unless you set it.
   */
  readonly onSampleError?: (error: unknown, outbox: string) => void
  /** Default: the global one, which must be registered before. */
  readonly meterProvider?: MeterProvider
  /** Default: the global one. */
  readonly tracerProvider?: TracerProvider
}

export const telemetryTable: TableOf<TelemetryOptions, 'outbox'> = {
  client: connectorOption(),
  schema: { ...textOption({ maxBytes: 63 }), default: 'outbox' },
  outbox: textOption({ maxBytes: 255 }),
  outboxes: syncFunctionOption(),
  sampleMs: { ...numberOption({ min: 100, max: 3_600_000 }), default: 10_000 },
  onSampleError: functionOption(),
  meterProvider: objectOption('getMeter'),
  tracerProvider: objectOption('getTracer'),
}

const ofOneOutbox = { check: () => 'is for one outbox, and must be left out with outboxes' }
const manyTable: OptionTable = { ...telemetryTable, client: ofOneOutbox, schema: ofOneOutbox, outbox: ofOneOutbox }

export type TelemetrySettings = Required<Omit<TelemetryOptions, 'client' | 'outboxes'>> &
  Pick<TelemetryOptions, 'client' | 'outboxes'>

/** @throws OutboxError OPTIONS_INVALID with every problem in one error. */
export function readTelemetryOptions(given: TelemetryOptions): TelemetrySettings {
  checkOptions('createTelemetry', given, telemetryTable)
  if (given.outboxes !== undefined) checkOptions('createTelemetry', given, manyTable)
  const { schema, sampleMs, outboxes } = fillDefaults(given, telemetryTable)
  return {
    ...given,
    ...(outboxes && { outboxes: withFallback('outboxes', () => listOf(outboxes()), []) }),
    schema,
    outbox: given.outbox ?? schema,
    sampleMs,
    onSampleError:
      given.onSampleError ??
      ((error, outbox) =>
        diag.error(`Cannot read the backlog of the outbox ${outbox}; the next sample tries again`, error)),
    meterProvider: given.meterProvider ?? metrics.getMeterProvider(),
    tracerProvider: given.tracerProvider ?? trace.getTracerProvider(),
  }
}

function listOf<Listed>(result: readonly Listed[]): readonly Listed[] {
  const list: unknown = syncResult('outboxes', result)
  if (Array.isArray(list) && list.every((each) => objectOption('name').check(each) === undefined)) return result
  throw new TypeError('it must return a list of outboxes, as relays.outboxes() does')
}
