import { createOutbox, type DeliveredEvent, fromPg } from '@inorder/core'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { onTestFinished } from 'vitest'
import { consumerFixture, handReceiver, labelOf, message } from '../../core/test/support/consumer-fixture.ts'
import { write } from './backfill-ends.ts'
import { published } from './both-ends.ts'
import { type DatabaseFixture, databaseFixture } from './database.ts'
import { inorder } from './terminal.ts'

export interface Producer extends DatabaseFixture {
  /** The value of `--outbox` that names it. */
  readonly flag: string
  /** Lets a real relay publish the pending events, so their messages have the origin that users get. */
  readonly publish: () => Promise<unknown>
  /** Writes and publishes events. Labels are as in `a1 a2 b1`, and columns are SQL. */
  readonly send: (labels: string, columns?: Record<string, string>) => Promise<void>
}

/** The inbox of `billing`, and any number of outboxes. The test chooses which of their messages the broker delivers, and when. */
export async function producersAndInbox() {
  const billing = await consumerFixture()
  onTestFinished(() => billing[Symbol.asyncDispose]())
  const messages = new Map<string, DeliveredEvent>()
  const broker = memoryBroker({ onDelivery: (event) => messages.set(labelOf(event), event) })

  /** Opens an outbox whose other topics have already used this many row ids. */
  async function producer(label: string, usedIds = 0): Promise<Producer> {
    const database = await databaseFixture()
    onTestFinished(() => database.pool.end())
    await database.insert(usedIds, { ...published, topic: `'other'` })
    async function publish(): Promise<unknown> {
      await using outbox = createOutbox({ client: fromPg(database.pool) })
      return await outbox.relay({ publisher: memoryPublisher(broker) }).drain()
    }
    async function send(labels: string, columns: Record<string, string> = {}): Promise<void> {
      for (const each of labels.split(' '))
        await database.insert(1, { type: `'placed'`, key: `'${each.charAt(0)}'`, payload: `'${each}'`, ...columns })
      await publish()
    }
    return { ...database, flag: `${label}=${database.url}`, publish, send }
  }

  /** Starts a replica on a broker that can have a past. */
  async function start() {
    const receiver = { ...handReceiver(), isEphemeral: false }
    const replica = await billing.started({ receiver, handlers: { placed: write }, leaseMs: 1500 })
    async function deliver(labels: string): Promise<void> {
      await receiver.store(
        labels.split(' ').map((label) => {
          const event = messages.get(label)
          if (event === undefined) throw new Error(`No relay has published ${label}`)
          return message(label, event)
        }),
      )
      await replica.drain()
    }
    return { ...replica, deliver }
  }

  /** Runs a command that names the consumer and these outboxes. */
  const cli = (outboxes: readonly Producer[], ...words: string[]) =>
    inorder([...words, ...outboxes.flatMap(({ flag }) => ['--outbox', flag])], {
      env: { INORDER_CONSUMERS: `billing=${billing.url}` },
    })
  return {
    billing,
    producer,
    start,
    cli,
    backfill: (outboxes: readonly Producer[], ...flags: string[]) =>
      cli(outboxes, 'backfill', '--topic', 'orders', '--consumer', 'billing', '--yes', ...flags),
    /** The labels of all effects, with each key in the order in which it was handled. */
    effects: async (): Promise<string> =>
      (await billing.effects()).sort((a, b) => a.charCodeAt(0) - b.charCodeAt(0)).join(' '),
  }
}
