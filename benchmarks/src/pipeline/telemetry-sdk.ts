import { context, metrics, propagation, trace } from '@opentelemetry/api'
import { MeterProvider, PeriodicExportingMetricReader } from '@opentelemetry/sdk-metrics'
import { BatchSpanProcessor, NodeTracerProvider } from '@opentelemetry/sdk-trace-node'

/** Makes this process record every span and metric. They are dropped where a real exporter would send them to a collector. */
export function startTelemetrySdk(): void {
  const exporter = {
    export: (_: unknown, done: (result: { code: number }) => void) => done({ code: 0 }),
    forceFlush: () => Promise.resolve(),
    shutdown: () => Promise.resolve(),
  }
  new NodeTracerProvider({ spanProcessors: [new BatchSpanProcessor(exporter)] }).register()
  metrics.setGlobalMeterProvider(new MeterProvider({ readers: [new PeriodicExportingMetricReader({ exporter })] }))
}

/** Runs `work` in a span. If the headers have a `traceparent`, the span continues that trace. */
export function inSpan(name: string, work: () => Promise<unknown>, headers: unknown = {}): Promise<unknown> {
  const parent = propagation.extract(context.active(), headers)
  return trace.getTracer('benchmark').startActiveSpan(name, {}, parent, (span) => work().finally(() => span.end()))
}
