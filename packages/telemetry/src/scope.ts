import type { Meter, MeterProvider, Tracer, TracerProvider } from '@opentelemetry/api'
import { version } from './version.ts'

const scope = '@inorder/telemetry'
/** The version of the semantic conventions that spans and messaging metrics follow. */
const schemaUrl = 'https://opentelemetry.io/schemas/1.44.0'

export function tracerOf(provider: TracerProvider): Tracer {
  return provider.getTracer(scope, version, { schemaUrl })
}

export function meterOf(provider: MeterProvider): Meter {
  return provider.getMeter(scope, version, { schemaUrl })
}
