import { startRedis } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { redisStreamsPublisher } from '../src/index.ts'
import { arrivals, eventually, idsOf, observe, publish, run } from './fixture.ts'
import { ownRedis } from './own-redis.ts'

const { server, redis, connected } = await ownRedis()

// Documented for Redis: Redis restarts.
test.each([
  ['is lost after a kill without an append-only file', false, 0],
  ['survives a kill with an append-only file that is always synced', true, 1],
])('an acknowledged entry %s', async (_, appendOnly, expected) => {
  await using killed = await startRedis({ appendOnly })
  const publisher = redisStreamsPublisher({ connection: killed.url, accept: ['no-persistence'] })
  await publisher.connect(AbortSignal.timeout(5000))
  expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
  await publisher.close()
  await killed.kill()
  await killed.restart()
  expect(await arrivals({ connection: killed.url, streams: ['orders'] })).toHaveLength(expected)
})

// Documented for Redis: Redis evicts data to free memory.
test('an allkeys policy deletes an unread stream, and check warns of it', async () => {
  await using small = await startRedis({ config: { 'maxmemory-policy': 'allkeys-lru', maxmemory: '8mb' } })
  await using plainClient = observe(small.url)
  const publisher = redisStreamsPublisher({ connection: small.url })
  await publisher.connect(AbortSignal.timeout(5000))
  expect(await publisher.check()).toMatchObject({ ok: false })
  expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
  let others = 0
  await eventually('the stream was deleted', async () => {
    others += 1
    await publish(publisher, run(1, { topic: `other-${others}`, payload: Buffer.alloc(500_000) }))
    return (await plainClient.redis.exists('orders')) === 0
  })
  await publisher.close()
})

describe('waitReplicas', () => {
  test('acknowledges only what the replica has', async () => {
    await using replica = await startRedis({ replicaOf: server.port })
    await using plainClient = observe(replica.url)
    await eventually('the replica is in sync', async () =>
      (await plainClient.redis.info('replication')).includes('master_link_status:up'),
    )
    const publisher = await connected({ waitReplicas: { count: 1, timeoutMs: 2000 } })
    expect(publisher.capabilities.confirms).toBe('durable')
    const lanes = Array.from({ length: 20 }, (_, lane) => run(5, { key: String(lane) }))
    const results = await Promise.all(lanes.map((events) => publish(publisher, events)))
    expect(results.map(({ acknowledged }) => acknowledged)).toEqual(lanes.map(() => 5))
    expect(await plainClient.redis.xlen('orders')).toBe(100)
  })

  test('makes the outcome unknown when a replica is missing', async () => {
    const publisher = await connected({ waitReplicas: { count: 1, timeoutMs: 50 } })
    expect(await publish(publisher, run(2))).toMatchObject({
      acknowledged: 0,
      failure: { kind: 'unknown', passing: true },
    })
    expect((await publisher.check()).ok).toBe(false)
  })
})

const [known] = (await redis.call('COMMAND', 'INFO', 'WAITAOF')) as unknown[]

describe.skipIf(known === null)('waitAof, on a server that supports it,', () => {
  test('acknowledges only what survives a kill', async () => {
    await using durable = await startRedis({ appendOnly: true, config: { appendfsync: 'everysec' } })
    const publisher = redisStreamsPublisher({
      connection: durable.url,
      waitAof: { local: 1, replicas: 0, timeoutMs: 3000 },
    })
    await publisher.connect(AbortSignal.timeout(5000))
    const events = run(20)
    expect(await publish(publisher, events)).toMatchObject({ acknowledged: 20 })
    await durable.kill()
    await durable.restart()
    await using plainClient = observe(durable.url)
    expect(await plainClient.eventIds('orders')).toEqual(idsOf(events))
    await publisher.close()
  })

  test('does not acknowledge what too few replicas have in their file, and check reports it', async () => {
    await using alone = await startRedis({ appendOnly: true })
    const publisher = redisStreamsPublisher({
      connection: alone.url,
      waitAof: { local: 1, replicas: 1, timeoutMs: 50 },
    })
    await publisher.connect(AbortSignal.timeout(5000))
    const { acknowledged, failure } = await publish(publisher, run(2))
    expect([acknowledged, failure?.kind]).toEqual([0, 'unknown'])
    expect(String(failure?.cause)).toContain('0 of 1 append-only files of replicas confirmed within 50 ms')
    expect((await publisher.check()).findings.map(({ what }) => what)).toContain(
      'waitAof needs 1 replicas, but 0 are connected',
    )
    await publisher.close()
  })
})
