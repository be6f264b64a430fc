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
  textOption,
} from '@inorder/core/adapter'
import { type TableOf, withFallback } from '@inorder/core/internal/kit'
import type { ListedOutbox } from '@inorder/core/many'
import { diag, metrics, type MeterProvider, trace, type TracerProvider } from '@opentelemetry/api'

/** Options of telemetry. */
export interface TelemetryOptions {
  /**
   * The PostgreSQL client, such as `fromPg(pool)`. It is used to measure the backlog, which takes one connection for a few
   * milliseconds every `sampleMs`. Without it, there are no backlog gauges. Default: none.
   */
  readonly client?: SqlConnector
  /** The schema of the outbox to observe. To observe a consumer, pass `consumer.schema`. Default: `'outbox'`. */
  readonly schema?: string
  /**
   * The value of the label `outbox` on every metric. Set it to tell apart outboxes that have the same schema name.
   * Default: the name of the schema.
   */
  readonly outbox?: string
  /**
   * To observe all outboxes of `relayMany`, pass `() => relays.outboxes()`. The label `outbox` then has the name of each outbox.
   * Each process then queries the backlog of a busy outbox every 10 seconds (`sampleMs`), and the backlog of an idle outbox once
   * a minute. You cannot combine this option with `client`, `schema` or `outbox`.
   */
  readonly outboxes?: () => readonly Required<ListedOutbox>[]
  /**
   * How often the backlog is measured, in milliseconds. Scraping the metrics causes no further queries, and if several
   * processes run relays, only one of them measures. A measurement is no longer exported once it is 2.5 intervals old. The
   * minimum is 100. Default: 10 seconds.
   */
  readonly sampleMs?: number
  /**
   * Called when the backlog cannot be measured, once for each series of errors. The backlog gauges are missing until a
   * measurement succeeds. Without this function, `createMetrics` and `serveMetrics` emit a process warning.
   * `createTelemetry` instead uses OpenTelemetry's diagnostic logger, which prints nothing unless you call `diag.setLogger`.
   */
  readonly onSampleError?: (error: unknown, outbox: string) => void
  /**
   * The OpenTelemetry provider for metrics. If you use the global provider, register it before you call `createTelemetry`.
   * Default: the global provider.
   */
  readonly meterProvider?: MeterProvider
  /** The OpenTelemetry provider for traces. Default: the global provider. */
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
