import { createInbox, fromPg, type DeliveredEvent } from '@inorder/core'
import { available, type RedisServer, startSentinel } from '@inorder/harness'
import { Redis } from 'ioredis'
import { describe, expect, onTestFinished, test } from 'vitest'
import {
  attempts,
  client,
  events,
  firsts,
  proxyTo,
  published,
  redis,
  relaying,
  replicated,
  redisFixture,
  waiting,
  writer,
} from './redis-fixture.ts'

/**
 * The publisher retries after at most a second, and the relay tries a destination again after at most two. Twice that
 * for a busy machine, and still less than the timeout of an unanswered publish call.
 */
const soonMs = 8000

describe.skipIf(!available('redis', { own: true }))('a failover of Redis', () => {
  // Documented for Redis: Redis fails over to a replica.
  test('may lose events after the replica has been silent for 10 seconds; a replay of that window restores exactly those', {
    timeout: 90_000,
  }, async () => {
    const primary = await redis()
    const replication = await proxyTo(primary)
    const replica = await redis({ replicaOf: replication.port })
    const name = await proxyTo(primary)
    const shop = await redisFixture()
    const { written, rounds } = writer(shop)
    const inbox = createInbox({ client: fromPg(shop.pool) })
    const effects: string[] = []
    const consume = async (arrived: readonly DeliveredEvent[]): Promise<number> => {
      let duplicates = 0
      for (const { eventId } of arrived) {
        const { duplicate } = await shop.transaction((tx) =>
          inbox.processOnce(tx, { consumer: 'billing', eventId }, () => effects.push(eventId)),
        )
        if (duplicate) duplicates += 1
      }
      return duplicates
    }
    await relaying(shop, { connection: `redis://127.0.0.1:${name.port}` })

    const safe = await rounds(10)
    await expect.poll(() => published(shop), waiting).toBe(100)
    await replicated(client(primary), 1)
    await consume(await events(primary))
    replication.freeze()
    const primaries = client(primary)
    await expect.poll(() => primaries.info('replication'), waiting).toMatch(/lag=1[1-9]/)
    const { rows } = await shop.pool.query<{ at: Date }>('select clock_timestamp() as at')
    const lost = await rounds(5)
    await expect.poll(() => published(shop), waiting).toBe(150)
    // The consumer had read a part of what is lost next.
    const had = (await events(primary)).slice(100, 120)
    expect(await consume(had)).toBe(0)

    await primary.kill()
    await client(replica).replicaof('NO', 'ONE')
    const promoted = performance.now()
    name.retarget(replica.port)
    const later = await rounds(1)
    await expect.poll(() => published(shop), waiting).toBe(160)
    expect(performance.now() - promoted).toBeLessThan(soonMs)
    // Without any notice, the last acknowledged event is missing.
    expect((await events(replica)).map(({ eventId }) => eventId).toSorted()).toEqual([...safe, ...later].toSorted())

    const operator = shop.outbox.operator({ actor: 'me' })
    const until = new Date(performance.timeOrigin + promoted)
    const window = { publishedFrom: rows[0]?.at ?? new Date(0), publishedTo: until }
    expect(await operator.replay(window)).toMatchObject({ changed: 50 })
    await expect.poll(() => published(shop), waiting).toBe(160)
    const replayed = (await events(replica)).slice(110)
    expect(replayed.map(({ eventId }) => eventId).toSorted()).toEqual(lost.toSorted())
    for (const [key, ids] of written) expect(firsts(replayed, key)).toEqual(ids.slice(10, 15))
    expect(await consume(await events(replica))).toBe(100 + had.length)
    expect(effects.toSorted()).toEqual([...written.values()].flat().toSorted())
    expect(await attempts(shop)).toBe(0)
  })

  const waitReplicas = { count: 1, timeoutMs: 500 }
  test.each<[string, (primary: RedisServer) => Promise<void> | void, object]>([
    ['dies', (primary) => primary.kill(), { waitReplicas }],
    ['freezes', (primary) => primary.pause(), { waitReplicas }],
    ['dies, with the default options', (primary) => primary.kill(), {}],
  ])(
    'loses no event that has waited for a replica, and Sentinel leads to the new primary when the old one %s',
    async (_, fail, options) => {
      const config = { 'min-replicas-to-write': '1' }
      const primary = await redis({ config })
      const [slow, quick] = [await proxyTo(primary), await proxyTo(primary)]
      const behind = await redis({ replicaOf: slow.port, config })
      const heir = await redis({ replicaOf: quick.port, config })
      await replicated(client(primary), 2)
      const sentinel = await startSentinel('main', primary.port, 1000)
      onTestFinished(() => sentinel.stop())
      const asked = new Redis(sentinel.port)
      onTestFinished(() => asked.disconnect())
      const known = async (): Promise<number> =>
        ((await asked.call('SENTINEL', 'replicas', 'main')) as unknown[]).length
      await expect.poll(known, waiting).toBe(2)
      const shop = await redisFixture()
      const { written, rounds } = writer(shop)
      const publisher = await relaying(shop, {
        connection: { sentinels: [{ host: '127.0.0.1', port: sentinel.port }], name: 'main' },
        ...options,
      })

      await rounds(5)
      await expect.poll(() => published(shop), waiting).toBe(50)
      expect(await publisher.check()).toMatchObject({ ok: true })
      // From here on only one of the replicas has what is acknowledged. Sentinel takes the one that is ahead.
      slow.freeze()
      await rounds(5)
      await expect.poll(() => published(shop), waiting).toBe(100)
      // From here on no replica receives the primary's writes.
      quick.freeze()
      await rounds(35)
      const [heirs, primaries] = [client(heir), client(primary)]
      const ahead = async (): Promise<number> => (await primaries.xlen('orders')) - (await heirs.xlen('orders'))
      await expect.poll(ahead, waiting).toBeGreaterThan(20)
      await fail(primary)
      await expect.poll(() => heirs.role().then(([role]) => role), { ...waiting, interval: 10 }).toBe('master')
      expect(await published(shop)).toBe(100)
      // With min-replicas-to-write it takes events once the other replica has found it.
      await expect.poll(() => client(heir).info('replication'), { ...waiting, interval: 10 }).toContain('state=online')
      const answers = performance.now()
      await expect.poll(() => published(shop), { ...waiting, interval: 10 }).toBeGreaterThan(100)
      expect(performance.now() - answers).toBeLessThan(soonMs)
      await expect.poll(() => published(shop), waiting).toBe(450)
      primary.resume()
      for (const server of [heir, behind]) {
        const arrived = await events(server)
        for (const [key, ids] of written) expect(firsts(arrived, key)).toEqual(ids)
      }
      expect(await attempts(shop)).toBe(0)
    },
    60_000,
  )

  test('is handled when planned: the relay leaves a primary that became a replica', async () => {
    const primary = await redis()
    const replica = await redis({ replicaOf: primary.port })
    const name = await proxyTo(primary)
    await replicated(client(primary), 1)
    const shop = await redisFixture()
    const { written, rounds } = writer(shop)
    await relaying(shop, { connection: `redis://127.0.0.1:${name.port}` })
    await rounds(5)
    await expect.poll(() => published(shop), waiting).toBe(50)
    // A plan waits until the replica has everything; without that it would be a failover that loses.
    const promoted = client(replica)
    await expect.poll(() => promoted.xlen('orders'), waiting).toBe(50)
    await promoted.replicaof('NO', 'ONE')
    name.retarget(replica.port)
    // The publisher is still connected to the old primary, which now refuses with READONLY.
    await client(primary).replicaof('127.0.0.1', replica.port)
    const switched = performance.now()
    await rounds(5)
    await expect.poll(() => published(shop), waiting).toBe(100)
    expect(performance.now() - switched).toBeLessThan(soonMs)
    const arrived = await events(replica)
    expect(arrived).toHaveLength(100)
    for (const [key, ids] of written) expect(firsts(arrived, key)).toEqual(ids)
    expect(await attempts(shop)).toBe(0)
  })

  // Documented for Redis: Redis fails over to a replica.
  test('does not mark an event published that too few replicas have', async () => {
    const primary = await redis()
    const replication = await proxyTo(primary)
    await redis({ replicaOf: replication.port })
    await replicated(client(primary), 1)
    const shop = await redisFixture()
    const { written, rounds } = writer(shop)
    await relaying(shop, { connection: primary.url, waitReplicas: { count: 1, timeoutMs: 100 } })
    replication.freeze()
    await rounds(2)
    // Redis has appended them, more than once.
    await expect.poll(() => client(primary).xlen('orders'), waiting).toBeGreaterThan(20)
    expect(await published(shop)).toBe(0)
    replication.thaw()
    await expect.poll(() => published(shop), waiting).toBe(20)
    expect(await attempts(shop)).toBe(0)
    const arrived = await events(primary)
    for (const [key, ids] of written) expect(firsts(arrived, key)).toEqual(ids)
  })
})
