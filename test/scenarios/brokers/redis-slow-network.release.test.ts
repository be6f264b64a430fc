import { available } from '@inorder/harness'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { expect, onTestFinished, test } from 'vitest'
import { proxyTo, published, redis, redisFixture } from './redis-fixture.ts'

const waiting = { timeout: 60_000 }

test.skipIf(!available('redis', { own: true }))(
  'a relay names publishTimeoutMs for an event that is too large for the network, and raising it helps',
  async () => {
    const proxy = await proxyTo(await redis())
    // The proxy waits this long for each piece of 64 KiB.
    proxy.delayMs = 500
    const connection = { host: '127.0.0.1', port: proxy.port }
    const shop = await redisFixture()
    await shop.enqueue({ topic: 'orders', key: 'key-1', payload: 'x'.repeat(899_000) })
    const causes: string[] = []
    const hasty = shop.relay({
      publisher: redisStreamsPublisher({ connection }),
      onSignal(signal) {
        if (signal.kind === 'published') causes.push(String(signal.failure?.cause))
      },
    })
    onTestFinished(() => hasty.stop())
    await hasty.start()
    await expect.poll(() => causes.join(), waiting).toContain('raise publishTimeoutMs')
    await hasty.stop()
    const patient = shop.relay({ publisher: redisStreamsPublisher({ connection }), publishTimeoutMs: 20_000 })
    onTestFinished(() => patient.stop())
    await patient.start()
    await expect.poll(() => published(shop), waiting).toBe(1)
  },
)
