import { setTimeout as sleep } from 'node:timers/promises'
import { freshDatabase, startProxy } from '@inorder/harness'
import { type BrokerName, receiverFor } from '@inorder/harness-brokers'
import { expect, onTestFinished } from 'vitest'
import { allTypes } from '../../chaos/damage/consumer-fixture.ts'
import { eventually, forThisTest, poolFor } from '../../chaos/damage/shop-fixture.ts'
import { graceMs, type IncidentFixture } from './incident-fixture.ts'

export interface Incident {
  readonly on: readonly BrokerName[]
  /**
   * The best possible end. By default, every event takes effect in order. With `latest`, the late events are left out. With `told`,
   * some events exist nowhere any more, and a command must say so.
   */
  readonly ends?: 'latest' | 'told'
  /** What the operator answers if `verify` asks about unknown events. Default: true. */
  readonly wantsUnknown?: boolean
  /** Whether the operator knows that the broker has lost nothing, and must therefore get by without a change. */
  readonly isOnlyBehind?: boolean
  /** This happens before the outbox's first events expire. */
  readonly prepare?: (system: IncidentFixture) => Promise<unknown>
  readonly cause: (system: IncidentFixture) => Promise<unknown>
}

const rabbit = 'rabbitmq-classic'
const allBrokers = ['redis', 'kafka', rabbit, 'sns'] as const

async function lose(system: IncidentFixture): Promise<void> {
  await system.stop()
  for (const topic of [...system.topics, ...system.topics]) await system.publish(topic)
  await system.emptyBroker()
}

async function runOn(system: IncidentFixture): Promise<void> {
  await system.deploy()
  for (const topic of system.topics) await system.handle(topic, { count: 5 })
}

async function stopForLong(system: IncidentFixture): Promise<void> {
  await system.stop()
  await system.publish()
  await system.expire()
  await system.publish()
}

const restoreOldBackup = (system: IncidentFixture): Promise<void> =>
  system.restoreAfter(() => system.handle().then(() => system.expire()))

const restoreBeforeHandler = (system: IncidentFixture): Promise<void> =>
  system.restoreAfter(async () => {
    await system.billing.deploy({ types: allTypes })
    await system.handle('orders', { type: 'order.refunded' })
  })

async function addTopic(system: IncidentFixture, more: { startAt?: 'oldest' } = {}): Promise<void> {
  system.topics = ['orders', 'carts']
  await system.billing.deploy({ types: allTypes, topics: system.topics, ...more })
  await system.handle('carts')
}

/** RabbitMQ accepts an event only if some queue is bound to its topic. */
const startOtherConsumer = (system: IncidentFixture): Promise<unknown> => system.startCartReader('mail')

async function forgetBinding(system: IncidentFixture): Promise<void> {
  system.topics = ['orders', 'carts']
  await system.billing.deploy({ types: allTypes })
  // A deployment has 3 seconds to bind its queue, in which an absent event raises no alarm.
  await sleep(3000)
  await system.publish('carts')
  await system.publish('carts')
}

/** Cuts the running consumer off from Redis. */
async function cutOff(system: IncidentFixture): Promise<void> {
  const { route } = system.production
  if (route.address.kind !== 'redis') throw new Error('This incident needs Redis.')
  const proxy = forThisTest(await startProxy(Number(new URL(route.address.url).port)))
  const address = { ...route.address, url: `redis://127.0.0.1:${proxy.port}` }
  await system.billing.deploy({ route: { ...route, receiver: (topics) => receiverFor(address, topics) } })
  proxy.refuse(true)
  proxy.reset()
  system.removeObstacle = () => proxy.refuse(false)
  await eventually(async () => expect((await system.run('status')).stdout).toContain('cannot receive'))
}

/** Lets the handlers wait for a lock, until the inbox is so full that the consumer stops receiving. */
async function fillInbox(system: IncidentFixture): Promise<void> {
  await system.billing.deploy({ maxBacklog: 5 })
  const locker = await poolFor(system.billing.deployment.url).connect()
  onTestFinished(() => locker.release(true))
  await locker.query('begin; lock invoice_lines in share mode')
  system.removeObstacle = () => locker.query('rollback')
  await eventually(async () => {
    await system.publish()
    expect((await system.run('status')).stdout).toContain('maxBacklog')
  })
}

/** Leaves messages at the broker until `verify` judges their events. */
async function pileUp(system: IncidentFixture): Promise<void> {
  await system.publish()
  await system.publish()
  await sleep(graceMs)
}

const loseBehind = (obstacle: typeof cutOff) => async (system: IncidentFixture) => {
  await obstacle(system)
  await pileUp(system)
  await system.emptyBroker()
}

export const incidents = {
  'the broker has lost its backlog while it was cut off': { on: ['redis'], cause: loseBehind(cutOff) },
  'the broker has lost its backlog while its inbox was full': { on: ['redis'], cause: loseBehind(fillInbox) },
  'the broker has lost its newest messages while it was cut off': {
    on: ['redis'],
    cause: (system) =>
      cutOff(system)
        .then(() => system.publish())
        .then(() => system.emptyBroker()),
  },
  'it is only behind': {
    on: ['redis'],
    isOnlyBehind: true,
    cause: (system) => fillInbox(system).then(() => pileUp(system)),
  },
  'the consumer was only stopped': { on: [rabbit], cause: (system) => system.stop().then(() => system.publish()) },
  'its database was restored': { on: allBrokers, cause: (system) => system.restoreAfter() },
  'its database was restored, and the broker has deleted the gap': {
    on: ['redis'],
    cause: (system) => system.restoreAfter().then(() => system.emptyBroker()),
  },
  'the broker has lost its backlog': { on: allBrokers, cause: lose },
  'it was restored, and two outboxes write its topic': {
    on: [rabbit],
    prepare: (system) => system.addShop(),
    cause: (system) => system.restoreAfter(),
  },
  'both of its inboxes have lost their backlog': {
    on: ['redis'],
    async cause(system) {
      system.topics = ['orders', 'carts']
      system.inboxes.push(await system.startCartReader('billing'))
      await system.handle('carts')
      await lose(system)
    },
  },
  'it has lost all events of a quiet topic': {
    on: ['redis'],
    prepare: addTopic,
    cause: (system) => system.restoreAfter(() => system.handle('carts')).then(() => system.emptyBroker()),
  },
  'it has lost events, and does not want the history of an added topic': {
    on: [rabbit],
    wantsUnknown: false,
    prepare: startOtherConsumer,
    async cause(system) {
      system.billing.unwanted.push(...(await system.publish('carts')))
      // A further topic with a past would wait for a backfill.
      await addTopic(system, { startAt: 'oldest' })
      await lose(system)
    },
  },
  'it has run on after a loss': {
    on: ['redis'],
    ends: 'latest',
    cause: (system) => lose(system).then(() => runOn(system)),
  },
  'it has run on after a restore': {
    on: [rabbit],
    ends: 'latest',
    cause: (system) => system.restoreAfter().then(() => runOn(system)),
  },
  'a binding is missing': { on: [rabbit, 'sns'], prepare: startOtherConsumer, cause: forgetBinding },
  'someone has added a missing binding without a repair': {
    on: [rabbit],
    ends: 'latest',
    prepare: startOtherConsumer,
    cause: (system) => forgetBinding(system).then(() => runOn(system)),
  },
  'the backup is older than the events of the outbox': { on: ['redis', 'kafka'], cause: restoreOldBackup },
  'it was stopped for longer than the outbox keeps events': { on: [rabbit, 'sns'], cause: stopForLong },
  'it was stopped for that long, and the outbox keeps another topic for longer': {
    on: ['redis'],
    prepare: ({ production }) =>
      poolFor(production.shop.url).query(`update outbox.events set topic = 'audit' where id = 1`),
    cause: stopForLong,
  },
  'it needs long to read a backlog of expired events, while another topic is up to date': {
    on: ['redis'],
    prepare: addTopic,
    async cause(system) {
      const { shop, route } = system.production
      await system.stop()
      await shop.publish(3000, undefined, ['orders-0-0', 'orders-0-9'])
      await stopForLong(system)
      const receiver: typeof route.receiver = async (...names) => {
        const fast = await route.receiver(...names)
        return {
          ...fast,
          receive: (context) =>
            fast.receive({ ...context, store: (batch) => sleep(6 * batch.length).then(() => context.store(batch)) }),
        }
      }
      await system.billing.stop({ route: { ...route, receiver } })
    },
  },
  'the backup is older than a handler': { on: ['redis', rabbit], cause: restoreBeforeHandler },
  'it has run on after the restore of a backup that is older than a handler': {
    on: [rabbit],
    ends: 'latest',
    cause: (system) => restoreBeforeHandler(system).then(() => runOn(system)),
  },
  'the backup is older than a topic': {
    on: ['redis', 'sns'],
    cause: (system) => system.restoreAfter(() => addTopic(system)),
  },
  'the backup is older than the first start': {
    on: [rabbit],
    async cause(system) {
      await system.stop()
      system.billing.unwanted.push(...system.production.shop.written)
      await system.expire()
      const url = await freshDatabase()
      await system.run(`migrate up --consumer billing=${url} --yes`)
      await runOn(system)
      await system.stop()
      await system.billing.stop({ url })
    },
  },
  'the backup lacks events that the outbox has deleted': { on: [rabbit], ends: 'told', cause: restoreOldBackup },
  'the broker has lost events that the outbox has deleted': {
    on: ['redis'],
    ends: 'told',
    cause: (system) => stopForLong(system).then(() => system.emptyBroker()),
  },
} satisfies Record<string, Incident>
