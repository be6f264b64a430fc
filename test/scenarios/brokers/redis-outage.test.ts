import { available } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import {
  attempts,
  client,
  events,
  firsts,
  published,
  redis,
  relaying,
  redisFixture,
  waiting,
  writer,
} from './redis-fixture.ts'

describe.skipIf(!available('redis', { own: true }))('an unavailable Redis', () => {
  test('that is full costs no attempt of any event, and receives them all in order afterwards', async () => {
    const server = await redis()
    const shop = await redisFixture()
    const { written, rounds } = writer(shop)
    await relaying(shop, { connection: server.url })
    await rounds(2)
    await expect.poll(() => published(shop), waiting).toBe(20)
    const observer = client(server)
    await observer.config('RESETSTAT')
    await observer.config('SET', 'maxmemory', '1')
    await rounds(3)
    // Redis 6 does not count the errors inside a script, so this counts the calls of the script.
    const refusals = async (): Promise<number> =>
      Number(/cmdstat_eval\w*:calls=(\d+)/.exec(await observer.info('commandstats'))?.[1] ?? 0)
    await expect.poll(refusals, waiting).toBeGreaterThan(3)
    expect([await published(shop), await attempts(shop)]).toEqual([20, 0])
    await observer.config('SET', 'maxmemory', '0')
    await expect.poll(() => published(shop), waiting).toBe(50)
    expect(await attempts(shop)).toBe(0)
    const arrived = await events(server)
    expect(arrived).toHaveLength(50)
    for (const [key, ids] of written) expect(firsts(arrived, key)).toEqual(ids)
  })

  test.each([2, 200])(
    'that is full is trimmed, although %i events of a small stream surround the event of the large one',
    async (count) => {
      const server = await redis()
      const observer = client(server)
      for (let n = 1; n <= 40; n++) await observer.xadd('imports', `${n}-0`, 'payload', Buffer.alloc(500_000))
      await observer.config('SET', 'maxmemory', '15mb')
      const shop = await redisFixture()
      const orders = Array.from({ length: count }, (_, n) => ({ topic: 'orders', key: `key-${n}`, payload: n }))
      await shop.enqueue(...orders.toSpliced(count / 2, 0, { topic: 'imports', key: 'key-1', payload: 1 }))
      await relaying(shop, { connection: server.url, trim: { olderThanMs: 3_600_000 } })
      await expect.poll(() => published(shop), waiting).toBe(count + 1)
      expect([await observer.xlen('orders'), await observer.xlen('imports'), await attempts(shop)]).toEqual([
        count,
        1,
        0,
      ])
    },
  )

  test('stream with another type under its name blocks only that topic', async () => {
    const server = await redis()
    const observer = client(server)
    await observer.set('taken', 'not a stream')
    const shop = await redisFixture()
    const { rounds } = writer(shop)
    await relaying(shop, { connection: server.url })
    await shop.enqueue({ topic: 'taken', key: 'key-1', payload: 1 }, { topic: 'taken', key: 'key-1', payload: 2 })
    await rounds(10)
    await expect.poll(() => published(shop), waiting).toBe(100)
    await observer.del('taken')
    await expect.poll(() => published(shop), waiting).toBe(102)
    expect(await attempts(shop)).toBe(0)
    expect((await observer.xrange('taken', '-', '+')).map(([, fields]) => fields.at(-1))).toEqual(['1', '2'])
  })
})
