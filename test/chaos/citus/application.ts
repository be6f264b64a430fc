import { createOutbox, fromPg } from '@inorder/core'
import { type ConsumerHandler, createConsumer } from '@inorder/core/consumer'
import type { CitusCluster, CitusNode, Disposal } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { Gate } from './gate.ts'
import type { Layout } from './layouts.ts'
import { consumerName } from './tables.ts'
import { topic } from './writers.ts'

/** With this backoff, an event whose attempts are counted during the long outage runs out of them. */
const options = { backoffMinMs: 20, backoffMaxMs: 300, onSignal: () => undefined }

/** Migrates, and starts two relays for each outbox and two replicas of a consumer. Each has its own pool. */
export async function startApplication(citus: CitusCluster, layout: Layout, url: string, disposal: Disposal) {
  const gate = new Gate()
  let turn = 0

  const handle: ConsumerHandler<pg.ClientBase> = async ({ key, type: changeId }, { tx }) => {
    const { rows } = await tx.query('select change_id from effects where key = $1 order by turn desc limit 1', [key])
    const [previous] = rows as { change_id: string }[]
    await tx.query('insert into effects values ($1, $2, $3, $4)', [key, ++turn, changeId, previous?.change_id])
    await gate.pass()
  }

  function connect(node: CitusNode, settings = '') {
    const pool = new pg.Pool({ connectionString: node.url(), max: 16, options: settings }).on('error', () => undefined)
    disposal.defer(() => pool.end())
    return fromPg(pool)
  }
  const outboxOn = (node: CitusNode, settings?: string) =>
    disposal.use(createOutbox({ client: connect(node, settings) }))
  const consumerOn = (node: CitusNode, settings?: string) =>
    createConsumer({
      name: consumerName,
      client: connect(node, settings),
      receiver: redisStreamsReceiver({ url, stream: topic }),
      handlers: { [topic]: handle },
      ...options,
    })

  const toMigrate = (node: CitusNode): string =>
    node === citus.coordinator ? '' : '-c citus.enable_ddl_propagation=off'
  for (const node of layout.outboxes) await outboxOn(node, toMigrate(node)).migrate()
  await consumerOn(layout.inbox, toMigrate(layout.inbox)).migrate()

  for (let replica = 0; replica < 2; replica++) {
    for (const node of layout.outboxes)
      await disposal.use(outboxOn(node).relay({ publisher: redisStreamsPublisher({ url }), ...options })).start()
    await disposal.use(consumerOn(layout.inbox)).start()
  }
  return { gate, outboxes: layout.outboxes.map((node) => outboxOn(node)) }
}
