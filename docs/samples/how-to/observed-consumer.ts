import { fromPg, type Receiver } from '@inorder/core'
import { type ConsumerHandlers, createConsumer } from '@inorder/core/consumer'
import { createTelemetry, traceHandler } from '@inorder/telemetry'
import type pg from 'pg'

export function observedBilling(pool: pg.Pool, receiver: Receiver, handlers: ConsumerHandlers<pg.ClientBase>) {
  const client = fromPg(pool)
  const billing = createConsumer({ name: 'billing', client, receiver, handlers, traceHandler })
  const telemetry = createTelemetry({ client, schema: billing.schema })
  return { billing, telemetry }
}
