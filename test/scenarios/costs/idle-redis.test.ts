import { setTimeout as delay } from 'node:timers/promises'
import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { available, freshDatabase, startRedis } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import pg from 'pg'
import { expect, it } from 'vitest'

/** The checks of the streams are frequent during the first 15 seconds. Afterwards the window has one, like every half minute. */
const [settleMs, windowMs] = [17_000, 30_000]
const windowsOfAMonth = (30 * 86_400_000) / windowMs

it.skipIf(!available('redis', { own: true }))(
  'an idle receiver sends at most 5 million commands a month, and a new entry ends its wait',
  async () => {
    await using server = await startRedis()
    const pool = new pg.Pool({ connectionString: await freshDatabase(), max: 20 }).on('error', () => undefined)
    await using _pool = { [Symbol.asyncDispose]: () => pool.end() }
    const client = fromPg(pool)
    await using outbox = createOutbox({ client })
    const receiver = redisStreamsReceiver({ url: server.url, stream: 'orders' })
    await using consumer = createConsumer({ name: 'billing', client, receiver, handlers: { orders: () => undefined } })
    await outbox.migrate()
    await consumer.migrate()
    await consumer.start()

    // The subject is what happens in a stretch of time without any work, so there is no signal to wait for.
    await delay(settleMs)
    const commands: string[] = []
    const monitor = await new Redis(server.url, { lazyConnect: true }).monitor()
    using _monitor = { [Symbol.dispose]: () => monitor.disconnect() }
    monitor.on('monitor', (_time, [name]: string[], source) => source !== 'lua' && commands.push(name ?? ''))
    const began = performance.now()
    await delay(windowMs)
    const windows = (performance.now() - began) / windowMs
    expect((commands.length / windows) * windowsOfAMonth).toBeLessThanOrEqual(5_000_000)

    // Each event is published after the one before was handled. A receiver that waited for its next round would announce itself each time.
    await outbox.relay({ publisher: redisStreamsPublisher({ url: server.url }) }).start()
    commands.length = 0
    for (let events = 1; events <= 10; events++) {
      await outbox.transaction((tx) => outbox.enqueue(tx, { topic: 'orders', key: String(events), payload: {} }))
      await expect.poll(() => consumer.counts().handled, { timeout: 20_000, interval: 5 }).toBe(events)
    }
    expect(commands.filter((name) => name.toLowerCase() === 'eval').length).toBeLessThan(8)
  },
  120_000,
)
