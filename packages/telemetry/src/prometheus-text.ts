// These metrics are collected without the SDK of OpenTelemetry. Each major version of that SDK demands its own version of
// `@opentelemetry/api`, which a project can have only once, so our choice of an SDK would conflict with the project's choice. A range with
// both majors does not help, because npm takes the newest version even if the project has the other one.

import type {
  BatchObservableCallback,
  BatchObservableResult,
  Meter,
  MeterProvider,
  MetricOptions,
  Observable,
} from '@opentelemetry/api'
import { PrometheusMetric } from './prometheus-metric.ts'

/** The metrics of this process for Prometheus. */
export interface PrometheusText {
  /** For `createTelemetry({ meterProvider })`. Its meter has only the methods that `instruments.ts` calls. */
  readonly meterProvider: MeterProvider
  /** The answer to `GET /metrics`, of the content type `prometheusContentType`. */
  text(): Promise<string>
  close(): Promise<void>
}

export const prometheusContentType = 'text/plain; version=0.0.4; charset=utf-8'

export function createPrometheusText(): PrometheusText {
  const metrics = new Map<string, PrometheusMetric>()
  const gauges = new Map<Observable, PrometheusMetric>()
  const callbacks = new Set<BatchObservableCallback>()
  let isClosed = false

  function metricOf(name: string, options?: MetricOptions): PrometheusMetric {
    return metrics.getOrInsertComputed(
      name,
      () => new PrometheusMetric(name, options?.advice?.explicitBucketBoundaries ?? []),
    )
  }

  const meter: Partial<Meter> = {
    createCounter: metricOf,
    createHistogram: metricOf,
    createObservableGauge(name) {
      // Our gauges are observed only in batches, so a gauge needs nothing but an identity.
      const gauge = {} as Observable
      gauges.set(gauge, metricOf(name))
      return gauge
    },
    addBatchObservableCallback: (callback) => void callbacks.add(callback),
    removeBatchObservableCallback: (callback) => void callbacks.delete(callback),
  }

  return {
    meterProvider: { getMeter: () => meter as Meter },
    async text() {
      if (isClosed) throw new Error('The metrics are closed. Read them before you call close().')
      const observations: Parameters<BatchObservableResult['observe']>[] = []
      for (const callback of callbacks)
        await callback({ observe: (...observation) => void observations.push(observation) })
      // A series that is no longer observed must disappear, or an alert would keep firing for a backlog that is gone.
      for (const metric of gauges.values()) metric.clear()
      for (const [gauge, value, labels] of observations) gauges.get(gauge)?.set(value, labels)
      return [...metrics.values()].map((metric) => metric.text()).join('') || '# no registered metrics\n'
    },
    close() {
      isClosed = true
      return Promise.resolve()
    },
  }
}
