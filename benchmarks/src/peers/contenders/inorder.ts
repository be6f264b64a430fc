import { createOutbox, fromPg, type OutboxEvent, type Publisher } from '@inorder/core'
import { publishMany } from '@inorder/core/adapter'
import pg from 'pg'
import { fill, fillBlocked } from '../../fill.ts'
import { openOutbox } from '../../server.ts'
import { type Contender, inFlight } from '../contender.ts'
import { countOf } from '../count-of.ts'
import type { Sink } from '../sink.ts'
import { backlogSql, type Work, workSql } from '../work.ts'

export const topic = 'orders'

/** Uses its defaults, except for the number of events in flight. */
export const inorder: Contender = {
  name: 'inorder',
  settings: 'its defaults; the publisher has `many`, like the adapters of all brokers',
  differs: 'keeps published events',
  blocks: true,
  async prepare(url) {
    await using _ = await openOutbox(url)
  },
  async preload(client, backlog) {
    const { key, place } = backlogSql(backlog)
    await fill(client, { rows: backlog.events, key, payload: workSql(key, place) })
  },
  preloadBlocked: (client, keys, rowsOfAKey) => fillBlocked(client, 0, keys, rowsOfAKey),
  left: (client) => countOf(client, "select count(*) from outbox.events where status <> 'published'"),
  async openWriter(pool) {
    const outbox = createOutbox({ client: fromPg(pool) })
    return {
      async write(client, events) {
        await outbox.enqueue(
          client,
          events.map((payload) => ({ topic, key: payload.key, payload })),
        )
      },
      committed: () => outbox.wake(),
      close: () => outbox.close(),
    }
  },
  async consume(url, sink) {
    const pool = new pg.Pool({ connectionString: url, max: 20 })
    const outbox = createOutbox({ client: fromPg(pool) })
    const relay = outbox.relay({
      publisher: sinkPublisher(sink),
      backoffMinMs: 1000,
      maxInFlight: inFlight,
      maxInFlightPerDestination: inFlight,
    })
    await relay.start()
    return {
      async stop() {
        await outbox.close()
        await pool.end()
      },
    }
  },
}

export function sinkPublisher(sink: Sink): Publisher {
  const publish: Publisher['publish'] = async (run) => {
    const acknowledged = await sink.deliver(run.map(workIn))
    if (acknowledged === run.length) return { acknowledged }
    return { acknowledged, failure: { kind: 'rejected', cause: new Error('refused') } }
  }
  return {
    name: 'sink',
    capabilities: {
      maxEventBytes: 1024 * 1024,
      maxRun: 1000,
      order: 'total',
      dedupe: { by: 'none', windowMs: 0 },
      fence: 'none',
      tombstones: true,
      headers: true,
      confirms: 'memory',
    },
    connect: () => Promise.resolve(),
    destination: (event: OutboxEvent) => event.topic,
    publish,
    many: publishMany(publish),
    check: () => Promise.resolve({ ok: true, findings: [] }),
    close: () => Promise.resolve(),
  }
}

function workIn({ payload }: OutboxEvent): Work {
  return JSON.parse(Buffer.from(payload ?? []).toString()) as Work
}
