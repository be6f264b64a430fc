import { createOutbox, fromPg } from '@inorder/core'
import { available, startKafka, startProxy } from '@inorder/harness'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { freshOutbox } from '../../../packages/core/test/support/fresh-outbox.ts'
import { clients } from '../../../packages/relay-kafka/test/clients.ts'
import { observe } from '../../../packages/relay-kafka/test/fixture.ts'
import { tapWire } from '../../../packages/relay-kafka/test/wire-tap.ts'

test.skipIf(!available('kafka')).each(['kafkajs', 'platformatic'] as const)(
  'one transaction reaches 24 partitions of a broker in at most 4 round trips: %s',
  async (client) => {
    await using proxy = await startProxy(1)
    await using server = await startKafka({ advertisedPort: proxy.port })
    proxy.retarget(server.port)
    const config = { brokers: [`127.0.0.1:${proxy.port}`] }
    await using observer = await observe(config)
    await observer.createTopic('orders', 24)
    using tap = tapWire(proxy.port)
    const pool = new pg.Pool({ connectionString: await freshOutbox() })
    onTestFinished(() => pool.end())
    await using outbox = createOutbox({ client: fromPg(pool) })
    let published = 0
    await using relay = outbox.relay({
      publisher: clients[client].kafkaPublisher({ config }),
      onSignal: (signal) => void (published += signal.kind === 'published' ? signal.acknowledged : 0),
    })
    await relay.start()
    async function publish(): Promise<void> {
      published = 0
      const events = Array.from({ length: 200 }, (_, key) => ({ topic: 'orders', key: `order-${key}`, payload: {} }))
      await outbox.transaction((tx) => outbox.enqueue(tx, events))
      await expect.poll(() => published, { timeout: 60_000 }).toBe(events.length)
    }

    // The first transaction also opens connections and looks up the topic.
    await publish()
    const before = tap.produced()
    proxy.delayMs = 100
    proxy.takeTraffic()
    await publish()
    expect(proxy.takeTraffic().roundTrips).toBeLessThanOrEqual(4)
    expect(new Set(tap.targets().slice(before).flat()).size).toBe(24)
  },
  120_000,
)
