// This is the entry point `@inorder/telemetry/prometheus`.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { checkOptions, numberOption, required, textOption } from '@inorder/core/adapter'
import { reasonOf, warn } from '@inorder/core/internal/kit'
import type { TelemetryOptions } from './options.ts'
import { createPrometheusText, prometheusContentType } from './prometheus-text.ts'
import { createTelemetry, type Telemetry } from './telemetry.ts'

/** One outbox, the inbox of a consumer, or the outboxes of `relayMany`. */
export type MetricsSource = Omit<TelemetryOptions, 'meterProvider'>

/** The telemetry of the first source, and the metrics of all. */
export interface Metrics extends Telemetry {
  /** The answer to `GET /metrics`. */
  text(): Promise<string>
  readonly contentType: string
}

/**
 * The metrics of the command `relay run`, for a route of your own server. Create it before relays and consumers start.
 *
 * @throws OutboxError OPTIONS_INVALID
 */
export function createMetrics(source: MetricsSource = {}, ...more: readonly MetricsSource[]): Metrics {
  const prometheus = createPrometheusText()
  const observe = (each: MetricsSource): Telemetry =>
    createTelemetry({ onSampleError, ...each, meterProvider: prometheus.meterProvider })
  const [first, others] = [observe(source), more.map(observe)]
  async function close(): Promise<void> {
    await Promise.all([first, ...others].map((each) => each.close()))
    await prometheus.close()
  }
  return {
    ...first,
    text: () => prometheus.text(),
    contentType: prometheusContentType,
    close,
    [Symbol.asyncDispose]: close,
  }
}

function onSampleError(error: unknown, outbox: string): void {
  warn(`Cannot read the backlog of ${outbox} for the metrics: ${reasonOf(error)}`)
}

/** What `serveMetrics` observes, and where it listens. */
export interface ServeMetricsOptions extends MetricsSource {
  /** The port to listen on, such as 9464. With 0, the system chooses a free port, which the result has as `port`. */
  readonly port: number
  /** The IP address or host name to listen on. Pass `'127.0.0.1'` to allow only this machine. Default: all addresses. */
  readonly host?: string
}

/**
 * Collects metrics as `createMetrics` does, and starts an HTTP server that answers `/metrics`.
 *
 * @example
 * const metrics = await serveMetrics({ port: 9464, client, schema: billing.schema })
 */
export async function serveMetrics(
  { port, host, ...source }: ServeMetricsOptions,
  ...more: readonly MetricsSource[]
): Promise<Metrics & { readonly port: number }> {
  checkOptions(
    'serveMetrics',
    { port, host },
    { port: required(numberOption({ min: 0, max: 65_535 })), host: textOption({ maxBytes: 255 }) },
  )
  const metrics = createMetrics(source, ...more)
  const server = createServer(({ url = '' }, response) => {
    const answer = (status: number, text: string): void =>
      void response.writeHead(status, { 'content-type': metrics.contentType }).end(text)
    if (url.split('?')[0] !== '/metrics') answer(404, 'Not found. Use /metrics.\n')
    else
      metrics.text().then(
        (text) => answer(200, text),
        (error: unknown) => answer(500, reasonOf(error)),
      )
  })
  async function close(): Promise<void> {
    server.close().closeAllConnections()
    await metrics.close()
  }
  await once(server.listen(port, host), 'listening').catch(async (cause: unknown) => {
    await close()
    throw new Error(`serveMetrics cannot listen: ${reasonOf(cause)}. Choose another port or host.`, { cause })
  })
  return { ...metrics, port: (server.address() as AddressInfo).port, close, [Symbol.asyncDispose]: close }
}
