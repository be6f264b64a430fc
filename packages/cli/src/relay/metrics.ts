import type { Publisher, SqlConnector } from '@inorder/core'
import type { ManyRelays } from '@inorder/core/many'
import * as prometheus from '@inorder/telemetry/prometheus'
import { messageOf } from '../message-of.ts'
import type { Answer } from './http-routes.ts'

/** The Prometheus metrics of a relay process. Load it only on demand, because most commands need no telemetry. */
export interface Metrics extends AsyncDisposable {
  /** The publisher, with the metrics of its calls. */
  publisher(inner: Publisher): Publisher
  /** Reports the outboxes of these relays, if the metrics were created without a client. */
  observe(relays: ManyRelays): void
  answer(): Promise<Answer>
}

/**
 * With a client it observes one outbox, and without one those of `relayMany`. `onSampleError` is called with the reason
 * when a backlog could not be read.
 */
export function createMetrics(
  client: SqlConnector | undefined,
  schema: string,
  onSampleError: (error: unknown) => void,
): Metrics {
  let many: ManyRelays | undefined
  const telemetry = prometheus.createMetrics({
    ...(client === undefined ? { outboxes: () => many?.outboxes() ?? [] } : { client, schema }),
    onSampleError(error, outbox) {
      onSampleError(client === undefined ? new Error(`${outbox}: ${messageOf(error)}`) : error)
    },
  })
  return {
    publisher: (inner) => telemetry.publisher(inner),
    observe(relays) {
      many = relays
    },
    answer: async () => ({ status: 200, contentType: telemetry.contentType, body: await telemetry.text() }),
    [Symbol.asyncDispose]: () => telemetry.close(),
  }
}
