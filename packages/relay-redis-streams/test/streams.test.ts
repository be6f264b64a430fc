import { exampleEvent as event } from '@inorder/conformance'
import { crc32 } from 'node:zlib'
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { idsOf, publish, publishUntilAcknowledged, run } from './fixture.ts'
import { ownRedis } from './own-redis.ts'

const { server, redis, observer, connected } = await ownRedis()

test('nothing is trimmed by default, although a group has read nothing', async () => {
  const publisher = await connected()
  await redis.xgroup('CREATE', 'orders', 'billing', '0', 'MKSTREAM')
  for (let sent = 0; sent < 10_050; sent += 1005) await publishUntilAcknowledged(publisher, run(1005))
  expect(await redis.xlen('orders')).toBe(10_050)
  const [[, ...group] = []] = (await redis.xinfo('GROUPS', 'orders')) as string[][]
  expect(group[group.indexOf('lag') + 1]).toBe(10_050)
  expect((await publisher.check()).findings.map(({ what }) => what).join()).not.toContain('trim')
})

// Documented for Redis: You set the publisher's option `trim`.
test('trimming to a length is opt-in and causes a warning', async () => {
  const exact = await connected({ trim: { maxLength: 1000, approximate: false } })
  const rough = await connected({ trim: { maxLength: 1000 } })
  const events = run(1500)
  for (let at = 0; at < events.length; at += 500) {
    await publishUntilAcknowledged(exact, events.slice(at, at + 500))
    await publishUntilAcknowledged(rough, run(500, { topic: 'rough' }))
  }
  expect(await observer.eventIds('orders')).toEqual(idsOf(events.slice(500)))
  expect(await redis.xlen('rough')).toBeGreaterThanOrEqual(1000)
  expect(await redis.xlen('rough')).toBeLessThan(1500)
  expect((await exact.check()).findings.map(({ what }) => what)).toContain('trim removes unread entries')
})

// Documented for Redis: You set the publisher's option `trim`.
test('check reports how many entries were trimmed before each group read them', async () => {
  const publisher = await connected({ trim: { maxLength: 10, approximate: false } })
  for (const group of ['offline', 'keen']) await redis.xgroup('CREATE', 'orders', group, '0', 'MKSTREAM')
  await publishUntilAcknowledged(publisher, run(8))
  await redis.xreadgroup('GROUP', 'keen', 'one', 'COUNT', 8, 'STREAMS', 'orders', '>')
  await publishUntilAcknowledged(publisher, run(7))
  const said = (await publisher.check()).findings.map(({ what }) => what)
  expect(said.filter((what) => what.startsWith('The group'))).toEqual([
    'The group offline of orders lacks 5 entries that were trimmed before it read them',
  ])
})

test('trimming by age keeps entries for as long as a monthly backup needs them', async () => {
  const dayMs = 86_400_000
  const publisher = await connected({ trim: { olderThanMs: 35 * dayMs } })
  const pipeline = redis.pipeline()
  for (let id = 1; id <= 300; id++)
    pipeline.xadd('orders', `${String(Date.now() - 30 * dayMs)}-${String(id)}`, 'a', 'b')
  await pipeline.exec()
  await publishUntilAcknowledged(publisher, run(5))
  expect(await redis.xlen('orders')).toBe(305)
})

test('trimming by age removes entries that are old by the clock of the server, and keeps the rest', async () => {
  const publisher = await connected({ trim: { olderThanMs: 60_000 } })
  const pipeline = redis.pipeline()
  for (let id = 1; id <= 300; id++) pipeline.xadd('orders', `${String(id)}-0`, 'field', 'value')
  await pipeline.exec()
  const events = run(5)
  await publishUntilAcknowledged(publisher, events)
  // Whole nodes of 100 entries go, so an incomplete one may stay.
  expect(await redis.xlen('orders')).toBeLessThan(150)
  const newest = await redis.xrevrange('orders', '+', '-', 'COUNT', 5)
  expect(newest.map(([, fields]) => fields[1]).reverse()).toEqual(idsOf(events))
})

test('every entry has the same fields in the same order, with one value each', async () => {
  const publisher = await connected()
  const everyByte = Buffer.from(Uint8Array.from({ length: 256 }, (_, byte) => byte))
  const events = [
    event({ payload: Uint8Array.from(everyByte), headers: { a: '1', nested: '{"b":[1,2]}' } }),
    event({ payload: everyByte.subarray(128), key: '' }),
    event({ payload: null, key: null, type: null }),
    event({ payload: new Uint8Array() }),
    ...['null', '{"a":1}', '[1,2]', '""'].map((json) => event({ payload: Buffer.from(json) })),
  ]
  await publishUntilAcknowledged(publisher, events)
  const entries = await redis.xrangeBuffer('orders', '-', '+')
  const names = entries.map(([, fields]) => fields.filter((_, index) => index % 2 === 0).map(String))
  const all = [
    'outbox-event-id',
    'outbox-id',
    'outbox-topic',
    'outbox-key',
    'outbox-type',
    'outbox-attempt',
    'outbox-requeues',
    'outbox-created-at',
    'content-type',
    'headers',
    'payload',
  ]
  const few = all.filter((name) => !['outbox-key', 'outbox-type', 'payload'].includes(name))
  expect(names).toEqual([all, all, few, ...Array.from({ length: 5 }, () => all)])
  const payloads = (await observer.read('orders')).map(({ payload }) => payload)
  expect(payloads).toEqual(events.map(({ payload }) => payload && Buffer.from(payload)))
})

test('a key stays in one shard, named by its CRC-32, and keeps its order there', async () => {
  const publisher = await connected({ shards: 8 })
  const lanes = Array.from({ length: 100 }, (_, lane) => run(5, { key: `customer-${String(lane)}` }))
  await Promise.all(lanes.map((events) => publishUntilAcknowledged(publisher, events)))
  for (const events of lanes) {
    const key = events[0]?.key ?? ''
    const stream = `{orders:${String(crc32(key) % 8)}}`
    expect(publisher.destination(event({ key }))).toBe(stream)
    expect(idsOf((await observer.read(stream)).filter((entry) => entry.key === key))).toEqual(idsOf(events))
  }
  const lengths = await Promise.all(Array.from({ length: 8 }, (_, shard) => redis.xlen(`{orders:${String(shard)}}`)))
  expect(lengths.reduce((sum, length) => sum + length)).toBe(500)
  expect(Math.min(...lengths)).toBeGreaterThan(0)
})

// Documented for Redis: Your `stream` function sends one key to several streams.
test('the option stream sets the name of the stream', async () => {
  const publisher = await connected({ stream: ({ topic }) => `shop.${topic}` })
  const result = await publish(publisher, run(1))
  expect(result.receipts).toMatchObject([{ destination: 'shop.orders' }])
  expect(result.receipts?.[0]?.position).toMatch(/^\d+-\d+$/)
  expect(await redis.xlen('shop.orders')).toBe(1)
})

// Documented for Redis: ioredis cannot resend old commands.
test("the publisher connects like the application's client, without using it", async () => {
  const client = new Redis(server.url, { lazyConnect: true, enableAutoPipelining: true, db: 3 })
  const publisher = await connected({ connection: client })
  await publishUntilAcknowledged(publisher, run(1))
  expect(client.status).toBe('wait')
  await redis.select(3)
  expect(await redis.xlen('orders')).toBe(1)
  await redis.select(0)
  client.disconnect()
})

test('check reports eviction, missing persistence and settings that it may not read', async () => {
  const publisher = await connected()
  await redis.config('SET', 'appendonly', 'no')
  onTestFinished(() => redis.config('SET', 'appendonly', 'yes').then(() => undefined))
  const warned = await publisher.check()
  expect(warned.ok).toBe(true)
  expect(warned.findings.map(({ severity, what }) => `${severity}: ${what}`)).toEqual([
    'warning: appendonly is no: acknowledged events are lost when Redis stops',
  ])
  await redis.config('SET', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '1gb')
  const evicting = await publisher.check()
  await redis.config('SET', 'maxmemory-policy', 'noeviction', 'maxmemory', '0')
  expect(evicting).toMatchObject({ ok: false })
  expect(evicting.findings[0]).toMatchObject({ severity: 'error', fix: 'CONFIG SET maxmemory-policy noeviction' })

  await redis.call('ACL', 'SETUSER', 'relay', 'on', '>secret', '~*', '+@all', '-config', '-info')
  const denied = await connected({
    connection: { host: '127.0.0.1', port: server.port, username: 'relay', password: 'secret' },
  })
  expect(await denied.check()).toMatchObject({
    ok: true,
    findings: [{ severity: 'warning', what: 'Some settings could not be read' }],
  })
})
