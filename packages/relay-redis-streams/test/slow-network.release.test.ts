import { startProxy, startRedis, type TcpProxy } from '@inorder/harness'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Publisher } from '@inorder/core'
import { redisStreamsPublisher, type RedisStreamsOptions } from '../src/index.ts'
import { idsOf, observe, publish, publishUntilAcknowledged, run } from './fixture.ts'
import { ownCluster } from './own-cluster.ts'

/** How long a relay with default options waits for `connect`. */
const relayDeadlineMs = 6000

async function proxyTo(port: number, answerMs: number): Promise<TcpProxy> {
  const proxy = await startProxy(port)
  proxy.delayMs = answerMs / 2
  onTestFinished(() => proxy.close())
  return proxy
}

function publisherOf(options: RedisStreamsOptions): Publisher {
  const publisher = redisStreamsPublisher(options)
  onTestFinished(() => publisher.close())
  return publisher
}

describe('a publisher for one server', async () => {
  const server = await startRedis()
  afterAll(() => server.stop())
  const through = ({ port }: TcpProxy): Publisher => publisherOf({ connection: { host: '127.0.0.1', port } })

  test("connects within the relay's deadline when each answer takes a second", async () => {
    const publisher = through(await proxyTo(server.port, 1000))
    await publisher.connect(AbortSignal.timeout(relayDeadlineMs))
    expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
  })

  test.each([1000, 1500])('connects again after a timeout when each answer takes %i ms', async (answerMs) => {
    await using observer = observe(server.url)
    const proxy = await proxyTo(server.port, 0)
    const publisher = through(proxy)
    await publisher.connect(AbortSignal.timeout(relayDeadlineMs))
    const topic = `late-${answerMs}`
    const events = run(2, { topic })
    const letGo = proxy.holdBack()
    proxy.delayMs = answerMs / 2
    expect(await publish(publisher, events, 100)).toMatchObject({ failure: { kind: 'unknown' } })
    await publishUntilAcknowledged(publisher, events)
    await letGo()
    expect(await observer.eventIds(topic)).toEqual(idsOf(events))
  })

  test.each(['client', 'script'])('gives up after connectTimeoutMs when Redis is silent from %s on', async (text) => {
    const proxy = await proxyTo(server.port, 0)
    proxy.stallAt = text
    const publisher = publisherOf({ connection: { host: '127.0.0.1', port: proxy.port }, connectTimeoutMs: 1000 })
    const started = performance.now()
    await expect(publisher.connect(AbortSignal.timeout(relayDeadlineMs))).rejects.toThrow('connectTimeoutMs')
    expect(performance.now() - started).toBeLessThan(1900)
  })
})

describe('a publisher for a cluster', async () => {
  const { servers } = await ownCluster()

  async function seeds(answerMs: number): Promise<RedisStreamsOptions['connection']> {
    const { port } = await proxyTo(servers[0]?.port ?? 0, answerMs)
    return { cluster: [{ host: '127.0.0.1', port }] }
  }

  test('finds the slots when each answer takes 300 ms', async () => {
    const publisher = publisherOf({ connection: await seeds(300) })
    await publisher.connect(AbortSignal.timeout(relayDeadlineMs))
    expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
  })

  test('names connectTimeoutMs when each answer takes a second, and finds the slots after it was raised', async () => {
    const connection = await seeds(1000)
    await expect(publisherOf({ connection }).connect(AbortSignal.timeout(20_000))).rejects.toThrow('connectTimeoutMs')
    const publisher = publisherOf({ connection, connectTimeoutMs: 15_000 })
    await publisher.connect(AbortSignal.timeout(20_000))
    expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
  })
})
