import { guarded } from './guarded.ts'
import type { OutboxEvent, Publisher, RunResult } from '@inorder/core'
import { checkOptions, textOption, wrapPublisher } from '@inorder/core/adapter'
import {
  type Attributes,
  context,
  type Context,
  type Meter,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  type Tracer,
} from '@opentelemetry/api'
import { counterOf, histogramOf } from './instruments.ts'
import { linksOf, sendAttributes, systemOf } from './messaging.ts'
import { metricNames } from './metric-names.ts'
import { attemptedOf } from './signal-metrics.ts'
import { quiet } from './quiet-context.ts'
import { enqueuedIn } from './trace-context.ts'

/** How a publisher is observed. */
export interface WrapOptions {
  /**
   * The value of the OpenTelemetry attribute `messaging.system`, such as `kafka` or `aws_sqs`. Set it if you gave the
   * publisher your own `name`. Default: derived from the publisher's name.
   */
  readonly system?: string
}

export interface Observers {
  readonly tracer: Tracer
  readonly meter: Meter
  /** The label `outbox` for an event. */
  readonly outboxOf: (event: Pick<OutboxEvent, 'outbox'>) => string
}

/** The histogram boundaries that the messaging conventions recommend. */
const durationBoundaries = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10]

/** Adds a span and two metrics to each publish call; see `Telemetry.publisher`. */
export function observePublisher(
  inner: Publisher,
  { system = systemOf(inner.name) }: WrapOptions,
  { tracer, meter, outboxOf }: Observers,
): Publisher {
  const duration = histogramOf(meter, metricNames.operationDuration, durationBoundaries)
  const sent = counterOf(meter, metricNames.sentMessages)
  const operationOf = ([first]: readonly OutboxEvent[]): Attributes => ({
    outbox: outboxOf(first ?? {}),
    'messaging.system': system,
    'messaging.operation.name': 'send',
  })

  function record(
    span: Span,
    run: readonly OutboxEvent[],
    { acknowledged, failure }: RunResult,
    seconds: number,
  ): void {
    const operation = operationOf(run)
    const error: Attributes = failure === undefined ? {} : { 'error.type': failure.kind }
    const attempted = attemptedOf(run.length, acknowledged, failure)
    duration.record(seconds, { ...operation, 'messaging.operation.type': 'send', ...error })
    if (acknowledged > 0) sent.add(acknowledged, operation)
    if (attempted.failed > 0) sent.add(attempted.failed, { ...operation, ...error })
    if (failure === undefined) return
    // The cause may contain private data, so the span has only its kind.
    span.setAttributes(error)
    span.setStatus({ code: SpanStatusCode.ERROR, message: failure.kind })
  }

  function start(run: readonly OutboxEvent[]): Span {
    const destination = run[0] === undefined ? '' : inner.destination(run[0])
    return tracer.startSpan(`send ${destination}`, {
      kind: SpanKind.CLIENT,
      // It serves many transactions and does not belong to the span that was active when the relay started.
      root: true,
      links: linksOf(run),
      attributes: { ...operationOf(run), ...sendAttributes(run, destination) },
    })
  }

  async function around(run: readonly OutboxEvent[], send: () => Promise<RunResult>): Promise<RunResult> {
    const span = guarded(() => start(run))
    const began = performance.now()
    const end = (result: RunResult): void => {
      const seconds = (performance.now() - began) / 1000
      guarded(() => {
        if (span !== undefined) record(span, run, result, seconds)
      })
      guarded(() => span?.end())
    }
    const where = guarded(() => whereToPublish(run, inner)) ?? ROOT_CONTEXT
    try {
      const result = await context.with(where, send)
      end(result)
      return result
    } catch (cause) {
      end({ acknowledged: 0, failure: { kind: 'unknown', cause } })
      throw cause
    }
  }

  const answering = inner.answering?.bind(inner)
  // A connection keeps the context in which it was opened for all later work, and each of these calls can open one.
  const quietly = <T>(work: () => T): T => context.with(quiet(ROOT_CONTEXT), work)
  return wrapPublisher(inner, {
    around,
    connect: (signal) => quietly(() => inner.connect(signal)),
    check: () => quietly(() => inner.check()),
    ...(answering && { answering: (event, signal) => quietly(() => answering(event, signal)) }),
  })
}

/** @throws OutboxError OPTIONS_INVALID */
export function checkWrapOptions(options: WrapOptions): void {
  checkOptions('publisher', options, { system: textOption({ maxBytes: 255 }) })
}

/**
 * A publisher that processes events one by one, such as handlers, continues the trace of the transaction that enqueued
 * the event. A publisher that takes batches, or has `many`, puts the events of several transactions into
 * one request to the broker. No single context is right for that, so it runs without one.
 */
function whereToPublish(run: readonly OutboxEvent[], { capabilities, many }: Publisher): Context {
  if (capabilities.maxRun > 1 || many !== undefined) return quiet(ROOT_CONTEXT)
  return enqueuedIn(run[0]?.headers ?? {})
}
