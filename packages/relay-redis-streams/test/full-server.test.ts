import { startRedis } from '@inorder/harness'
import { afterEach, expect, onTestFinished, test } from 'vitest'
import type { RedisStreamsOptions } from '../src/index.ts'
import { eventually, idsOf, observe, publish, publishUntilAcknowledged, run } from './fixture.ts'
import { ownRedis } from './own-redis.ts'

const { server, redis, observer, connected } = await ownRedis()
// While Redis 6 rewrites its append-only file, it has a buffer of 10 MB, which alone would fill the server of these tests.
await redis.config('SET', 'auto-aof-rewrite-percentage', '0')
afterEach(() => redis.config('SET', 'maxmemory', '0'))

/** Appends entries of 8 MB in all. Their ids make them decades old. */
async function addOldEntries(stream: string, count = 800): Promise<void> {
  const script = `for n = 1, ARGV[1] do redis.call('XADD', KEYS[1], n .. '-0', 'payload', ARGV[2]) end`
  await redis.eval(script, 1, stream, count, 'x'.repeat(8_000_000 / count))
}

async function limitMemory(): Promise<void> {
  await redis.config('SET', 'maxmemory', '5mb')
  await expect(redis.set('room', '1')).rejects.toThrow('OOM')
}

const large = { payload: Buffer.alloc(10_000) }
const trims: NonNullable<RedisStreamsOptions['trim']>[] = [
  { olderThanMs: 3_600_000 },
  { maxLength: 20 },
  { maxLength: 20, approximate: false },
]

test.each(trims)('a full server loses only the entries that trim %j allows, and accepts events again', async (trim) => {
  await addOldEntries('orders')
  const recent = run(20, large)
  await publishUntilAcknowledged(await connected(), recent)
  await limitMemory()
  const publisher = await connected({ trim })
  expect(await publish(publisher, run(3))).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
  expect(await redis.xlen('orders')).toBe(20)
  expect(await observer.eventIds('orders')).toEqual(idsOf(recent))
  expect(await publish(publisher, run(3))).toMatchObject({ acknowledged: 3 })
})

test.each([...trims, undefined])('a full server stays unchanged if trim %j allows no removal', async (trim) => {
  const events = run(20, large)
  await publishUntilAcknowledged(await connected(), events)
  await addOldEntries('of-another-application')
  await limitMemory()
  const publisher = await connected(trim && { trim })
  expect(await publish(publisher, run(3))).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
  expect(await redis.xlen('of-another-application')).toBe(800)
})

test('one refusal removes more than the 10,000 entries of one approximate trim', async () => {
  await addOldEntries('orders', 80_000)
  await limitMemory()
  await publish(await connected({ trim: { maxLength: 1000 } }), run(1))
  const length = await redis.xlen('orders')
  expect(length).toBeGreaterThanOrEqual(1000)
  expect(length).toBeLessThan(1100)
})

test.each([1, 4])('a full server is also trimmed in streams that get no more events: %i shards', async (shards) => {
  const publisher = await connected({ shards, trim: { olderThanMs: 3_600_000 } })
  const { receipts } = await publish(publisher, run(1, { topic: 'imports' }))
  const stream = receipts?.[0]?.destination ?? ''
  await redis.del(stream)
  await addOldEntries(stream)
  await limitMemory()
  await publish(publisher, run(1))
  expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
})

test('a user without XTRIM gets the error of the full server, and publishes when there is room', async () => {
  const commands = 'eval evalsha info xinfo script|load xadd time client|id client|setname client|list client|kill'
  await redis.call('ACL', 'SETUSER', 'relay', 'on', '>secret', '~*', ...commands.split(' ').map((name) => `+${name}`))
  onTestFinished(async () => {
    await redis.call('ACL', 'DELUSER', 'relay')
  })
  const connection = { host: '127.0.0.1', port: server.port, username: 'relay', password: 'secret' }
  const publisher = await connected({ connection, trim: { maxLength: 20, approximate: false } })
  await addOldEntries('orders')
  await limitMemory()
  const { failure } = await publish(publisher, run(3))
  expect([failure?.kind, String(failure?.cause)]).toEqual(['unavailable', expect.stringContaining('OOM')])
  await redis.config('SET', 'maxmemory', '0')
  expect(await publish(publisher, run(3))).toMatchObject({ acknowledged: 3 })
  expect(await redis.xlen('orders')).toBe(20)
})

test('with waitReplicas, a full server and its replica are trimmed, and get each event once', async () => {
  await addOldEntries('orders')
  await redis.config('SET', 'repl-diskless-sync-delay', '0')
  await using replica = await startRedis({ replicaOf: server.port })
  await using onReplica = observe(replica.url)
  await eventually('the replica is in sync', async () =>
    (await onReplica.redis.info('replication')).includes('master_link_status:up'),
  )
  await limitMemory()
  const publisher = await connected({ trim: { olderThanMs: 3_600_000 }, waitReplicas: { count: 1, timeoutMs: 4000 } })
  const events = run(3)
  await publish(publisher, events)
  expect(await publish(publisher, events)).toMatchObject({ acknowledged: 3 })
  expect(await onReplica.eventIds('orders')).toEqual(idsOf(events))
})

test('a full server that trim cannot free counts as an outage of the whole broker, so that a health check fails', async () => {
  const publisher = await connected({ trim: { maxLength: 1_000_000 } })
  await addOldEntries('orders')
  await limitMemory()
  const { failure } = await publish(publisher, run(1))
  expect([failure?.kind, failure?.destination]).toEqual(['unavailable', undefined])
})
