import { fromPg, type ReceivedMessage } from '@inorder/core'
import { verifyConsumer } from '@inorder/core/watch'
import { startProxy } from '@inorder/harness'
import { describe, expect, onTestFinished, test } from 'vitest'
import { consumerFixture } from '../../core/test/support/consumer-fixture.ts'
import { outboxFixture } from '../../core/test/support/outbox-fixture.ts'
import { rabbitMqPublisher, rabbitMqReceiver, type RabbitMqReceiverOptions } from '../src/index.ts'
import { eventually, idsOf, observe, publishUntilAcknowledged, run, setUpBench } from './fixture.ts'

describe('a receiver of a queue from a plain assertQueue', async () => {
  const { server, observer, connected } = await setUpBench()

  async function proxied() {
    const proxy = await startProxy(server.port)
    onTestFinished(() => proxy.close())
    return { proxy, url: `amqp://guest:guest@127.0.0.1:${proxy.port}` }
  }

  async function send(queue: string, count: number): Promise<string[]> {
    const events = run(count, { topic: queue })
    await publishUntilAcknowledged(await connected(), events)
    return idsOf(events)
  }

  /** Checks the queue. `receive` then makes one call of the receiver, whose `ended` has the error that a consumer would log. */
  async function replica(queue: string, options: Partial<RabbitMqReceiverOptions> = {}) {
    const receiver = rabbitMqReceiver({ url: server.url, queue, ...options })
    const stop = new AbortController()
    const context = { name: 'billing', signal: stop.signal }
    await receiver.check?.(context)
    const self = {
      offered: [] as string[],
      connections: 0,
      ended: Promise.resolve<unknown>(undefined),
      receive(stored: Promise<void> = Promise.resolve()): void {
        const store = (messages: readonly ReceivedMessage[]): Promise<void> => {
          self.offered.push(...messages.map((message) => message.decode().eventId))
          return stored
        }
        const countWith = (): void => void (self.connections += 1)
        self.ended = receiver.receive({ ...context, store, countWith }).catch((error: unknown) => error)
      },
      stop(): Promise<unknown> {
        stop.abort()
        return self.ended
      },
      until: (count: number) =>
        eventually(`${count} messages`, () => self.offered.length >= count).then(() => self.offered),
    }
    onTestFinished(async () => {
      await self.stop()
    })
    return self
  }

  const never = new Promise<void>(() => undefined)
  const readersOf = async (queue: string): Promise<number> => (await observer.channel.checkQueue(queue)).consumerCount

  test('keeps its bindings beside an old reader, continues where that reader stops, and then keeps it out', async () => {
    const { queue } = await observer.channel.assertQueue('old')
    await using old = await observe(server.url)
    const taken: unknown[] = []
    await old.channel.consume(queue, (message) => {
      if (message !== null && taken.push(message.properties.messageId) === 1) old.channel.ack(message)
    })
    const next = await replica(queue, { bindings: [{ exchange: 'shop', routingKey: 'orders' }] })
    await observer.channel.unbindQueue(queue, 'shop', 'orders')
    next.receive()
    const events = run(4, { topic: 'orders' })
    await publishUntilAcknowledged(await connected({ exchange: 'shop' }), events)
    await expect.poll(() => taken).toEqual(idsOf(events))
    expect(next.offered).toEqual([])

    await old.channel.close()
    expect(await next.until(3)).toEqual(idsOf(events).slice(1))
    const again = (await old.model.createChannel()).on('error', () => undefined)
    await expect(again.consume(queue, () => undefined)).rejects.toMatchObject({ code: 403 })
    expect(await next.stop()).toBeUndefined()
  })

  test.each([
    ['one queue', ['raced'], {}],
    ['several queues', ['raced.0', 'raced.1', 'raced.2'], { shards: 3 }],
  ])('stands by without an error if it loses the race for %s, and takes over later', async (_, queues, options) => {
    for (const queue of queues) await observer.channel.assertQueue(queue)
    const { proxy, url } = await proxied()
    const both = [await replica('raced', { url, ...options }), await replica('raced', { url, ...options })]
    const events: string[] = []
    for (const queue of queues) events.push(...(await send(queue, 2)))
    // Both replicas hear that the queues are free before either can take them.
    proxy.replyLatencyMs = 200
    for (const each of both) each.receive(never)
    await eventually('the loser has connected again', () => both.some(({ connections }) => connections === 2))
    proxy.replyLatencyMs = 0
    const [winner, loser] = both.toSorted((a, b) => a.connections - b.connections)
    await eventually('the winner reads all queues', async () => !(await Promise.all(queues.map(readersOf))).includes(0))
    expect(loser?.offered).toEqual([])

    expect(await winner?.stop()).toBeUndefined()
    await eventually('the loser has taken over', () => loser?.offered[0] === events[0])
    expect(await loser?.stop()).toBeUndefined()
  })

  test('reports a missing permission, which RabbitMQ refuses with the same code as a taken queue', async () => {
    const { queue } = await observer.channel.assertQueue('forbidden')
    await server.ctl('add_user', 'blind', 'blind')
    await server.ctl('set_permissions', 'blind', '.*', '.*', '^$')
    const blind = await replica(queue, { url: `amqp://blind:blind@127.0.0.1:${server.port}` })
    blind.receive()
    expect(String(await blind.ended)).toMatch(/ACCESS_REFUSED.*blind/)
  }, 60_000)

  test('takes over from a frozen replica, and gets its messages in order', async () => {
    const { queue } = await observer.channel.assertQueue('frozen')
    const { proxy, url } = await proxied()
    const [frozen, next] = [await replica(queue, { url: `${url}?heartbeat=1` }), await replica(queue)]
    const events = await send(queue, 210)
    frozen.receive(never)
    await frozen.until(1)
    next.receive()
    proxy.strand()
    expect(await next.until(210)).toEqual(events)
  })

  test('waits for the old reader of one shard, and then reads all shards, also those with a single active consumer', async () => {
    const [first, second] = ['mixed.0', 'mixed.1']
    await observer.channel.assertQueue(second)
    await using old = await observe(server.url)
    await old.channel.consume(second, () => undefined)
    const next = await replica('mixed', { shards: 2 })
    next.receive()
    const [quorum, ordinary] = [await send(first, 3), await send(second, 3)]
    expect([await readersOf(first), await readersOf(second)]).toEqual([0, 1])
    await old.channel.close()
    const offered = await next.until(6)
    expect([quorum, ordinary].map((ids) => offered.filter((id) => ids.includes(id)))).toEqual([quorum, ordinary])
  })

  test("ignores amqplib's option recovery, as the publisher does, and leaves no connection open", async () => {
    const { queue } = await observer.channel.assertQueue('recovering')
    const { proxy, url } = await proxied()
    const options = { url, socket: { recovery: true } }
    const [publisher, receiver, events] = [
      await connected(options),
      await replica(queue, options),
      run(3, { topic: queue }),
    ]
    receiver.receive()
    await publishUntilAcknowledged(publisher, events)
    expect(await receiver.until(3)).toEqual(idsOf(events))
    await Promise.all([publisher.close(), receiver.stop()])
    await expect.poll(() => proxy.connections()).toBe(0)
  })

  test('refuses a quorum queue, and misses no event if that queue is replaced as the README says', async () => {
    await using shop = await outboxFixture()
    await using billing = await consumerFixture()
    await observer.createQueue('refused')
    // This queue takes every event, so the relay would not notice that the other queue is missing.
    await observer.createQueue('shipping')
    for (const queue of ['refused', 'shipping']) await observer.channel.bindQueue(queue, 'amq.topic', 'orders')
    await shop.polling({ publisher: rabbitMqPublisher({ url: server.url, exchange: 'amq.topic' }) })
    const bindings = [{ exchange: 'amq.topic', routingKey: 'orders' }]
    const start = () =>
      billing.started({
        receiver: rabbitMqReceiver({ url: server.url, queue: 'refused', bindings }),
        startAt: 'oldest',
      })
    await expect(start()).rejects.toThrow('Follow "Replace a refused queue"')
    await shop.enqueue({ payload: 'before' })
    await shop.signal(({ kind }) => kind === 'settled')

    await shop.operator.pause({ topic: 'orders' }, { reason: 'queue' })
    await shop.enqueue({ payload: 'paused' })
    expect(await observer.read('refused')).toHaveLength(1)
    await observer.channel.deleteQueue('refused')
    await shop.enqueue({ payload: 'deleted' })
    await shop.polled()
    await start()
    await shop.operator.resume({ topic: 'orders' })
    await expect.poll(() => billing.effects()).toEqual(['paused', 'deleted'])
  })

  test('says that it waits for an old reader, and verify calls nothing missing that this reader has taken meanwhile', async () => {
    const { queue } = await observer.channel.assertQueue('orders')
    await using old = await observe(server.url)
    const taken: unknown[] = []
    await old.channel.consume(queue, (message) => taken.push(message), { noAck: true })
    await using shop = await outboxFixture()
    await using billing = await consumerFixture()
    await shop.polling({ publisher: rabbitMqPublisher({ url: server.url, exchange: '' }) })
    await billing.started({ receiver: rabbitMqReceiver({ url: server.url, queue }), startAt: 'oldest' })
    await shop.enqueue({ payload: 'old' })
    await eventually('the old reader has the event', () => taken.length === 1)
    await shop.signal(({ kind }) => kind === 'settled')
    const [halfAnHour, anHour] = [30, 60].map((minutes) => `now() - interval '${minutes} minutes'`)
    await shop.pool.query(
      `update outbox.events set created_at = ${halfAnHour}, ready_at = ${halfAnHour}, published_at = ${halfAnHour}`,
    )
    await billing.pool.query(`update inbox_billing.sources set read_from = ${anHour}, began_at = ${anHour};
      update inbox_billing.deployments set since = ${anHour}; update inbox_billing.record set since = ${anHour}`)
    await old.channel.close()
    await eventually('the consumer reads', async () => (await readersOf(queue)) === 1)
    await shop.enqueue({ payload: 'new' })
    await expect.poll(() => billing.effects()).toEqual(['new'])
    const { counts } = await verifyConsumer(shop.watched, { client: fromPg(billing.pool), schema: 'inbox_billing' })
    expect(counts).toMatchObject({ missing: 0, unknown: 1 })
    expect(JSON.stringify(billing.signals)).toContain('has another reader')
  })

  test('keeps the beginning of a new queue when a replica stands by behind another replica of the consumer', async () => {
    const { queue } = await observer.channel.assertQueue('renamed')
    await using billing = await consumerFixture()
    await billing.pool.query(`insert into inbox_billing.received_kinds (topic, type, first_at, first_created_at)
      values ('orders', 'placed', now() - interval '1 day', now() - interval '1 day')`)
    const receiver = rabbitMqReceiver({ url: server.url, queue })
    await billing.started({ receiver, startAt: 'oldest' })
    await publishUntilAcknowledged(
      await connected({ routingKey: () => queue }),
      run(1, { topic: 'orders', type: 'placed' }),
    )
    await expect.poll(async () => (await billing.pool.query('table inbox_billing.events')).rowCount).toBe(1)
    const beginning = async (): Promise<unknown> =>
      (await billing.pool.query('select began_at::text from inbox_billing.sources')).rows
    const before = await beginning()
    const answer = Promise.withResolvers<unknown>()
    const standBy = rabbitMqReceiver({ url: server.url, queue })
    await billing.started({
      receiver: {
        ...standBy,
        receive: (context) =>
          standBy.receive({
            ...context,
            async standBy(source) {
              const isUnread = (await context.standBy?.(source)) === true
              answer.resolve(isUnread)
              return isUnread
            },
          }),
      },
    })
    expect(await answer.promise).toBe(false)
    expect(await beginning()).toEqual(before)
  })

  // This test is the last, because the restart ends the connection of the observer.
  test('lets three replicas apply each event once and in order, through a stop and a restart of RabbitMQ', async () => {
    await using fixture = await consumerFixture()
    for (const queue of ['billing.0', 'billing.1']) await observer.channel.assertQueue(queue)
    const options = {
      url: server.url,
      queue: 'billing',
      bindings: [{ exchange: 'store', routingKey: 'orders' }],
      shards: 2,
    }
    const start = () => fixture.started({ receiver: rabbitMqReceiver(options) })
    const first = await start()
    await eventually('the first replica reads', async () => (await readersOf('billing.1')) === 1)
    await start()
    await start()
    const publisher = await connected({ exchange: 'store', shards: 2 })
    const keys = ['a', 'b', 'd', 'e']
    async function publishRound(round: number): Promise<void> {
      for (const key of keys) {
        const events = run(1, { topic: 'orders', key, payload: Buffer.from(`${key}${round}`) })
        await publishUntilAcknowledged(publisher, events, 60_000)
      }
    }
    await publishRound(1)
    await first.stop()
    await publishRound(2)
    await expect.poll(() => fixture.effects()).toHaveLength(8)
    expect(fixture.signals.filter((signal) => signal.kind === 'receiver' && signal.cause !== undefined)).toEqual([])
    await server.restart()
    await publishRound(3)
    await expect.poll(() => fixture.effects()).toHaveLength(12)
    const effects = await fixture.effects()
    for (const key of keys)
      expect(effects.filter((label) => label.startsWith(key))).toEqual([1, 2, 3].map((n) => `${key}${n}`))
  }, 180_000)
})
