/** The part of OpenTelemetry's `Context` that this file uses. */
interface Context {
  getValue(key: symbol): unknown
  setValue(key: symbol, value: unknown): Context
}

interface ContextManager {
  active(): Context
  with<T>(context: Context, work: () => T): T
}

interface Span {
  spanContext(): { readonly spanId: string }
}

// All copies of OpenTelemetry's API in a process share their state through these global symbols. Reading them needs no
// dependency, and also works in a relay process that loads an SDK but not `@inorder/telemetry`.
const apiKey = Symbol.for('opentelemetry.js.api.1')
const spanKey = Symbol.for('OpenTelemetry Context Key SPAN')
const suppressedKey = Symbol.for('OpenTelemetry SDK Context Key SUPPRESS_TRACING')

/**
 * Calls `send` so that each message stays in the trace of its event. Put it around the call of your broker's client, and
 * pass the headers of every message of that request.
 *
 * OpenTelemetry's instrumentation of a client overwrites the header `traceparent` with the active trace. So tracing is
 * suppressed during `send` if a message has a `traceparent` that does not name the active span. Other requests are traced as usual.
 */
export function keepTraces<T>(headers: readonly Readonly<Record<string, string>>[], send: () => T): T {
  const manager = (Reflect.get(globalThis, apiKey) as { readonly context?: ContextManager } | undefined)?.context
  if (manager === undefined) return send()
  const active = manager.active()
  const spanId = (active.getValue(spanKey) as Span | undefined)?.spanContext().spanId
  const isAtRisk = headers.some(({ traceparent }) => traceparent !== undefined && traceparent.split('-')[2] !== spanId)
  return isAtRisk ? manager.with(active.setValue(suppressedKey, true), send) : send()
}
