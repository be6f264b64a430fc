import { createOutbox, fromPg } from '@inorder/core'
import { type ConsumerHandler, createConsumer } from '@inorder/core/consumer'
import type { CitusNode } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { Gate } from './gate.ts'
import { consumerName, inbox } from './tables.ts'
import { topic } from './writers.ts'

/** With this backoff, an event whose attempts are counted during the long outage runs out of them. */
const options = { backoffMinMs: 20, backoffMaxMs: 300, onSignal: () => undefined }

/** The consumer has several ways to claim and commit events. Consecutive seeds take turns with them. */
const modes = [
  {},
  { eventsPerTransaction: 10 },
  { keysPerTransaction: 4 },
  { eventsPerTransaction: 10, keysPerTransaction: 4 },
  { lowLatency: true, isolationLevel: 'repeatable read' },
] as const

export interface ApplicationPlan {
  readonly seed: number
  /** A control run leaves out the migration step `citus`, or only its check that the previous effect is visible. */
  readonly without: 'step' | 'check' | undefined
}

/** Migrates, and starts two relays and two replicas of a consumer. Each has its own pool. */
export async function startApplication(
  plan: ApplicationPlan,
  coordinator: CitusNode,
  url: string,
  disposal: AsyncDisposableStack,
) {
  const mode = modes[plan.seed % modes.length]
  const gate = new Gate()
  let turn = 0

  const handle: ConsumerHandler<pg.ClientBase> = async ({ key, type: changeId }, { tx }) => {
    const { rows } = await tx.query('select change_id from effects where key = $1 order by turn desc limit 1', [key])
    const [previous] = rows as { change_id: string }[]
    await tx.query('insert into effects values ($1, $2, $3, $4)', [key, ++turn, changeId, previous?.change_id])
    await gate.pass()
  }

  function connect() {
    const pool = new pg.Pool({ connectionString: coordinator.url(), max: 16 }).on('error', () => undefined)
    disposal.defer(() => pool.end())
    return fromPg(pool)
  }
  const newOutbox = () => disposal.use(createOutbox({ client: connect() }))
  const newConsumer = () =>
    createConsumer({
      name: consumerName,
      client: connect(),
      receiver: redisStreamsReceiver({ url, stream: topic }),
      handlers: { [topic]: handle },
      // A fault holds handlers at the gate until 30 more changes are written, which can take longer than the default of 5 seconds.
      handlerTimeoutMs: 30_000,
      ...options,
      ...mode,
    })

  const outbox = newOutbox()
  for (const owner of [outbox, newConsumer()])
    await (plan.without === 'step' ? coordinator.query(owner.migrationSql()) : owner.migrate())
  if (plan.without === 'check') await coordinator.query(`drop trigger citus_check_workers on ${inbox}.events`)

  for (let replica = 0; replica < 2; replica++) {
    await disposal.use(newOutbox().relay({ publisher: redisStreamsPublisher({ url }), ...options })).start()
    await disposal.use(newConsumer()).start()
  }
  return { gate, outbox, mode }
}
