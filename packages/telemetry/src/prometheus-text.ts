import type { MeterProvider } from '@opentelemetry/api'
import { PrometheusSerializer } from '@opentelemetry/exporter-prometheus'
import {
  AggregationTemporality,
  InstrumentType,
  MeterProvider as SdkMeterProvider,
  MetricReader,
} from '@opentelemetry/sdk-metrics'

/** The metrics of this process for Prometheus. */
export interface PrometheusText {
  /** For `createTelemetry({ meterProvider })`. */
  readonly meterProvider: MeterProvider
  /** The answer to `GET /metrics`, of the content type `prometheusContentType`. */
  text(): Promise<string>
  close(): Promise<void>
}

export const prometheusContentType = 'text/plain; version=0.0.4; charset=utf-8'

/** The conventions have no unit in this name, and Prometheus needs one. */
const operationDuration = 'messaging.client.operation.duration'

/** Of one metric. The SDK's 2,000 would drop the label `outbox` from the 286th outbox on, which has seven states. */
const mostSeries = 100_000

export function createPrometheusText(): PrometheusText {
  const reader = new PrometheusReader({ cardinalitySelector: () => mostSeries })
  const meterProvider = new SdkMeterProvider({
    readers: [reader],
    views: [{ instrumentName: operationDuration, name: `${operationDuration}.seconds` }],
  })
  const serializer = new PrometheusSerializer(undefined, false, undefined, true, true)
  return {
    meterProvider,
    async text() {
      const { resourceMetrics, errors } = await reader.collect()
      if (errors.length > 0) throw new AggregateError(errors, 'Some metrics could not be read')
      return serializer.serialize(resourceMetrics)
    },
    close: () => meterProvider.shutdown(),
  }
}

/**
 * Reads on demand. For a cumulative gauge that is no longer observed, such as the backlog in a process that stopped
 * sampling, the SDK keeps returning the last value. With delta temporality it returns current values only.
 */
class PrometheusReader extends MetricReader {
  override selectAggregationTemporality(type: InstrumentType): AggregationTemporality {
    return type === InstrumentType.OBSERVABLE_GAUGE ? AggregationTemporality.DELTA : AggregationTemporality.CUMULATIVE
  }

  protected override onShutdown(): Promise<void> {
    return Promise.resolve()
  }

  protected override onForceFlush(): Promise<void> {
    return Promise.resolve()
  }
}
