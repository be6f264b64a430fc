import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { startRedis } from '@inorder/harness'
import { expect, test } from 'vitest'
import { eventually, idsOf, observe, publish, publishUntilAcknowledged, run } from './fixture.ts'
import { ownRedis } from './own-redis.ts'

const { server, redis, observer, connected } = await ownRedis()

/** Publishes new events until the server has reported this state, and no other. */
async function says(publisher: Awaited<ReturnType<typeof connected>>, code: string): Promise<void> {
  await eventually(`the server says ${code}`, async () => {
    const { acknowledged, failure } = await publish(publisher, run(1, { topic: 'probe' }))
    if (acknowledged === 1) return false
    // No attempt of any event, whatever the event and the stream.
    expect(failure).toMatchObject({ kind: 'unavailable' })
    expect(failure).not.toHaveProperty('destination')
    return String(failure?.cause).includes(code)
  })
}

test('a snapshot that cannot be written (MISCONF) is an outage until it succeeds', async () => {
  const publisher = await connected()
  const events = run(4)
  await publishUntilAcknowledged(publisher, events.slice(0, 2))
  // A snapshot is renamed to this.
  const obstacle = join(server.folder, 'dump.rdb')
  await rm(obstacle, { force: true })
  await mkdir(obstacle)
  await redis.config('SET', 'save', '3600 1')
  await redis.bgsave()
  await says(publisher, 'MISCONF')
  await rm(obstacle, { recursive: true })
  await redis.config('SET', 'save', '')
  await redis.bgsave()
  await publishUntilAcknowledged(publisher, events.slice(2))
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
})

test('a server that becomes a replica, loads and loses its primary (READONLY, LOADING, MASTERDOWN) is one outage', async () => {
  await using other = await startRedis({ config: { rdbcompression: 'no' } })
  await using plainClient = observe(other.url)
  const pipeline = plainClient.redis.pipeline()
  // While Redis loads data, it answers after every 2 MB.
  for (let key = 0; key < 4000; key++) pipeline.set(`key-${key}`, 'x'.repeat(16_000))
  await pipeline.exec()
  const publisher = await connected()
  await publishUntilAcknowledged(publisher, run(1))
  await redis.config('SET', 'key-load-delay', '500')
  try {
    await redis.replicaof('127.0.0.1', other.port)
    await eventually('it loads what it was sent', async () => (await redis.info()).includes('loading:1'))
    await says(publisher, 'LOADING')
    await says(publisher, 'READONLY')
    // With this setting, Redis 6 would have said MASTERDOWN instead of LOADING.
    await redis.config('SET', 'replica-serve-stale-data', 'no')
    await other.kill()
    await says(publisher, 'MASTERDOWN')
  } finally {
    await redis.replicaof('NO', 'ONE')
    await redis.config('SET', 'replica-serve-stale-data', 'yes')
    await redis.config('SET', 'key-load-delay', '0')
  }
  const events = run(3)
  await publishUntilAcknowledged(publisher, events)
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
})
