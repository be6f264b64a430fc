import type { HandlerCall } from '@inorder/core/consumer'
import { context, ROOT_CONTEXT, type Span, SpanKind, SpanStatusCode, trace, type Tracer } from '@opentelemetry/api'
import { guarded } from './guarded.ts'
import { linksOf, processAttributes } from './messaging.ts'
import { tracerOf } from './scope.ts'
import { enqueuedIn } from './trace-context.ts'

/**
 * For the option `traceHandler` of `createConsumer`. Each attempt of a handler runs in a span of the global tracer provider,
 * which continues the trace that enqueued its event. The span includes the commit.
 *
 * @example
 * const billing = createConsumer({ name: 'billing', client, db: pool, receiver, handlers, traceHandler })
 */
export function traceHandler(call: HandlerCall, run: () => Promise<void>): Promise<void> {
  return traceWith(tracerOf(trace.getTracerProvider()), call, run)
}

export async function traceWith(tracer: Tracer, call: HandlerCall, run: () => Promise<void>): Promise<void> {
  const { event } = call
  // Not the active context: that is the one in which the consumer started.
  const parent = guarded(() => enqueuedIn(event.headers)) ?? ROOT_CONTEXT
  const span = guarded(() =>
    tracer.startSpan(
      `process ${event.topic}`,
      { kind: SpanKind.CONSUMER, links: linksOf([event]), attributes: processAttributes(call) },
      parent,
    ),
  )
  try {
    await context.with(span === undefined ? parent : trace.setSpan(parent, span), run)
  } catch (cause) {
    if (span !== undefined) guarded(() => recordFailure(span, cause))
    throw cause
  } finally {
    guarded(() => span?.end())
  }
}

/** The text of an error may contain private data, so the span has only its class. */
function recordFailure(span: Span, cause: unknown): void {
  const type = cause instanceof Error ? cause.constructor.name : '_OTHER'
  span.setAttribute('error.type', type)
  span.setStatus({ code: SpanStatusCode.ERROR, message: type })
}
