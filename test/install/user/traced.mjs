// This program uses the guide's `tracing.ts`. Its last line has the ids of a request's trace and of the trace that its event carries.
import { createOutbox, fromPg } from '@inorder/core'
import { traceContext } from '@inorder/telemetry'
import { propagation, ROOT_CONTEXT, trace } from '@opentelemetry/api'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const outbox = createOutbox({ client: fromPg(pool), traceContext })
await outbox.migrate()
const requested = await trace.getTracer('shop').startActiveSpan('request', async (span) => {
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: 1 }))
  span.end()
  return span.spanContext().traceId
})
const { rows } = await pool.query('select headers from outbox.events')
const carried = trace.getSpanContext(propagation.extract(ROOT_CONTEXT, rows[0].headers))?.traceId
await outbox.close()
await pool.end()
console.log(JSON.stringify({ requested, carried }))
