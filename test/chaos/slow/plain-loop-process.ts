import { setTimeout as delay } from 'node:timers/promises'
import type { OutboxEvent } from '@inorder/core'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import pg from 'pg'
import { remotePublisher } from '../../../packages/cli/src/demo/remote-publisher.ts'
import { wallTime } from '../faults.ts'
import { createSlowTurns } from '../slow-turns.ts'
import type { FromPlainLoop, PlainLoopOrders, ToPlainLoop } from './plain-loop.ts'

// This is the outbox that people write by hand: it selects 100 pending rows, publishes them in one call, and updates them.

/** After an empty or a failed round, the loop waits as long as an idle relay does between two polls. */
const idleMs = 200
const selectSql = `select id::text, event_id::text "eventId", topic, key, payload, '{}'::json headers
from chaos.plain_events where not is_published order by plain_events.id limit 100`
const updateSql = 'update chaos.plain_events set is_published = true where id = any($1::bigint[])'

liveWithParent()
const orders = readOrders() as PlainLoopOrders
const tell = (message: FromPlainLoop): void => void tellParent(message)
const publisher = remotePublisher('memory', tell)
const slowTurns = createSlowTurns()
process.on('message', (message: ToPlainLoop) => {
  if (message.kind === 'published') publisher.answer(message)
  else slowTurns.follow(message)
})

const db = new pg.Client({ connectionString: orders.databaseUrl, application_name: orders.name })
await db.connect()
tell({ kind: 'started' })
for (;;) {
  const { rows } = await db.query<OutboxEvent>(selectSql)
  if (rows.length === 0) {
    await delay(idleMs)
    continue
  }
  const { acknowledged } = await publisher.publish(rows, new AbortController().signal)
  if (acknowledged < rows.length) {
    await delay(idleMs)
    continue
  }
  const sentAt = wallTime()
  await db.query(updateSql, [rows.map(({ id }) => id)])
  tell({ kind: 'updated', sentAt, answeredAt: wallTime() })
}
