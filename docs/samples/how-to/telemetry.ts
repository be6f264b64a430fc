import { closeOnSignal, createOutbox, fromPg } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { traceContext } from '@inorder/telemetry'
import { serveMetrics } from '@inorder/telemetry/prometheus'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })
const client = fromPg(pool)
const outbox = createOutbox({ client, traceContext })
const metrics = await serveMetrics({ port: 9464, client })
await outbox.relay({ publisher: metrics.publisher(redisStreamsPublisher({ url: 'redis://localhost' })) }).start()
closeOnSignal(outbox, metrics, pool)
