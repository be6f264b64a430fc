import type { BatchObservableCallback, Counter, Histogram, Meter, ObservableGauge } from '@opentelemetry/api'
import type { MetricName } from './metric-names.ts'

export function histogramOf(meter: Meter, { name, unit, meaning }: MetricName, boundaries: number[]): Histogram {
  return meter.createHistogram(name, { unit, description: meaning, advice: { explicitBucketBoundaries: boundaries } })
}

export function counterOf(meter: Meter, { name, unit, meaning }: MetricName): Counter {
  return meter.createCounter(name, { unit, description: meaning })
}

export function gaugeOf(meter: Meter, { name, unit, meaning }: MetricName): ObservableGauge {
  return meter.createObservableGauge(name, { unit, description: meaning })
}

/** Returns a function that ends the observation. */
export function observed(meter: Meter, gauges: ObservableGauge[], callback: BatchObservableCallback): () => void {
  meter.addBatchObservableCallback(callback, gauges)
  return () => {
    meter.removeBatchObservableCallback(callback, gauges)
  }
}
