import { inspect } from 'node:util'
import { exampleEvent as event } from '@inorder/conformance'
import { startRedis } from '@inorder/harness'
import { afterEach, describe, expect, test } from 'vitest'
import { redisStreamsPublisher } from '../src/index.ts'
import { arrivals, eventually, idsOf, observe, publish, publishUntilAcknowledged, run } from './fixture.ts'
import { ownRedis } from './own-redis.ts'

const { server, redis, observer, connected } = await ownRedis()

// Documented for Redis: An event cannot overtake a refused event.
test('a refusal inside a script keeps the entries before it and none behind it', async () => {
  const publisher = await connected()
  // Two ids are left in this stream, so the third event of the batch is refused inside the script.
  await redis.xadd('orders', '18446744073709551615-18446744073709551613', 'field', 'value')
  const events = run(5)
  const result = await publish(publisher, events)
  expect(result).toMatchObject({ acknowledged: 2, failure: { kind: 'unavailable', destination: 'orders' } })
  expect(result.receipts?.map(({ position }) => position)).toEqual([
    '18446744073709551615-18446744073709551614',
    '18446744073709551615-18446744073709551615',
  ])
  expect(await redis.xlen('orders')).toBe(3)
})

test('a batch over several streams stops at the first refusal', async () => {
  const publisher = await connected()
  await redis.set('b', 'not a stream')
  const events = ['a', 'a', 'b', 'c'].map((topic) => event({ topic }))
  const result = await publish(publisher, events)
  expect(result).toMatchObject({ acknowledged: 2, failure: { kind: 'unavailable', destination: 'b' } })
  expect(await observer.eventIds('a')).toEqual(idsOf(events.slice(0, 2)))
  expect(await redis.exists('c')).toBe(0)
})

test('a full server is unavailable as a whole, appends nothing, and accepts everything in order afterwards', async () => {
  const publisher = await connected()
  const events = run(20)
  await publishUntilAcknowledged(publisher, events.slice(0, 5))
  await redis.config('SET', 'maxmemory', '1')
  try {
    const refused = await publish(publisher, events.slice(5))
    expect(refused).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
    expect(refused.failure).not.toHaveProperty('destination')
    expect(await redis.xlen('orders')).toBe(5)
  } finally {
    await redis.config('SET', 'maxmemory', '0')
  }
  await publishUntilAcknowledged(publisher, events.slice(5))
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
})

// Redis 6 ignores min-replicas-to-write inside a script.
const isRedis6 = (await redis.info('server')).includes('redis_version:6.')

test.skipIf(isRedis6)('missing replicas are an outage, not an answer about the event', async () => {
  const publisher = await connected()
  await redis.config('SET', 'min-replicas-to-write', '1')
  try {
    const result = await publish(publisher, run(2))
    expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
    expect(result.failure).not.toHaveProperty('destination')
  } finally {
    await redis.config('SET', 'min-replicas-to-write', '0')
  }
})

test('a server that is busy with a script of another client is an outage', async () => {
  const publisher = await connected()
  await redis.config('SET', 'lua-time-limit', '1')
  // Ends after two seconds: a server in a script does not even react to SIGTERM.
  const twoSeconds = "local t = redis.call('TIME')[1] + 2 while redis.call('TIME')[1] - t < 0 do end"
  const script = redis.eval(twoSeconds, 0)
  try {
    await eventually('the server is busy', async () => {
      const { failure } = await publish(publisher, run(1, { topic: 'busy' }))
      return (
        failure?.kind === 'unavailable' && failure.destination === undefined && String(failure.cause).includes('BUSY')
      )
    })
  } finally {
    await script
    await redis.config('SET', 'lua-time-limit', '5000')
  }
  expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
})

test('a flushed script cache costs only a second call', async () => {
  const publisher = await connected()
  const events = run(4)
  await publishUntilAcknowledged(publisher, events.slice(0, 2))
  await redis.script('FLUSH')
  expect(await publish(publisher, events.slice(2))).toMatchObject({ acknowledged: 2 })
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
})

test('a large event is permanent, and the events before it are delivered', async () => {
  const publisher = await connected({ maxEventBytes: 10 })
  const events = [event(), event({ payload: Buffer.alloc(11) }), event()]
  expect(await publish(publisher, events)).toMatchObject({ acknowledged: 1, failure: { kind: 'permanent' } })
  expect(await observer.eventIds('orders')).toEqual(idsOf(events.slice(0, 1)))
})

describe('permissions', () => {
  afterEach(async () => {
    await redis.call('ACL', 'DELUSER', 'relay')
  })

  const as = (rules: string[]) => redis.call('ACL', 'SETUSER', 'relay', 'on', '>secret', ...rules)
  const connection = { host: '127.0.0.1', port: server.port, username: 'relay', password: 'secret' }

  test('connect refuses a user who may not kill a stale connection, unless the fence is off', async () => {
    await as(['~*', '+@all', '-client', '+client|id', '+client|setname', '+client|list'])
    await expect(connected({ connection })).rejects.toThrow(/NOPERM/)
    const publisher = await connected({ connection, fence: 'none' })
    expect(publisher.capabilities.fence).toBe('none')
    expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
  })

  // Documented for Redis: A proxy that shares connections is refused.
  test('connect refuses a user whose connections have no name, because the fence needs it', async () => {
    await as(['~*', '+@all', '-client', '+client|id', '+client|kill', '+client|list'])
    await expect(connected({ connection })).rejects.toThrow(/CLIENT SETNAME/)
  })

  test('the documented rights are sufficient', async () => {
    const needed = ['evalsha', 'eval', 'script|load', 'xadd', 'time', 'client|id', 'client|setname', 'client|list']
    const rights = [...needed, 'client|kill', 'wait', 'config|get', 'info', 'xinfo'].map((name) => `+${name}`)
    await as(['~*', '-@all', ...rights])
    const publisher = await connected({ connection, trim: { olderThanMs: 60_000 } })
    await redis.script('FLUSH')
    expect(await publish(publisher, run(2))).toMatchObject({ acknowledged: 2 })
    expect((await publisher.check()).findings.map(({ what }) => what).join()).not.toContain('could not be read')
    await as(['+xrange', '+xrevrange'])
    expect(await arrivals({ connection, streams: ['orders'] })).toHaveLength(2)
  })

  test('a stream that the user may not write is unavailable alone', async () => {
    await as(['~orders', '+@all'])
    const publisher = await connected({ connection })
    expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 1 })
    const refused = await publish(publisher, run(1, { topic: 'secrets' }))
    expect(refused).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: 'secrets' } })
  })

  test('a user who may not append is an outage', async () => {
    await as(['~*', '+@all', '-xadd'])
    const publisher = await connected({ connection })
    expect(await publish(publisher, run(1))).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
  })

  test('a wrong password is refused at connect, with the reply of the server', async () => {
    await as(['~*', '+@all'])
    await expect(connected({ connection: { ...connection, password: 'wrong' } })).rejects.toThrow(/WRONGPASS/)
  })

  test('a refusal keeps neither the password nor a payload in its causes', async () => {
    await as(['~*', '+@all', '-xadd'])
    const login = await connected({ connection: { ...connection, password: 'hunter2' } }).catch(
      (error: unknown) => error,
    )
    const events = [event({ topic: 'orders', payload: Buffer.from('hunter2') })]
    const { failure } = await publish(await connected({ connection }), events)
    const shown = inspect([login, failure], { depth: 8 })
    expect(shown).toMatch(/WRONGPASS.*unavailable/s)
    expect(shown).not.toMatch(/hunter2|68 75 6e 74/)
  })

  test.each<[string, () => Promise<unknown>]>([
    // Deleting a user also ends its connections.
    ['deleted', () => redis.call('ACL', 'DELUSER', 'relay')],
    [
      'turned off and disconnected',
      async () => {
        await redis.call('ACL', 'SETUSER', 'relay', 'off')
        await redis.call('CLIENT', 'KILL', 'USER', 'relay')
      },
    ],
  ])('a user that is %s under a running relay is an outage that ends with its return', async (_, withdraw) => {
    await as(['~*', '+@all'])
    const publisher = await connected({ connection })
    const events = run(4)
    await publishUntilAcknowledged(publisher, events.slice(0, 2))
    await withdraw()
    await eventually('the publisher notices', async () => {
      const { failure } = await publish(publisher, run(1, { topic: 'probe' }))
      return failure?.kind === 'unavailable' && String(failure.cause).includes('WRONGPASS')
    })
    await as(['~*', '+@all'])
    await publishUntilAcknowledged(publisher, events.slice(2))
    expect(await observer.eventIds('orders')).toEqual(idsOf(events))
  })

  test('a user who may no longer append is an outage of that stream, and its connection stays', async () => {
    await as(['~*', '+@all'])
    const publisher = await connected({ connection })
    const events = run(2)
    await publishUntilAcknowledged(publisher, events.slice(0, 1))
    await as(['resetkeys', '~other'])
    const refused = await publish(publisher, events.slice(1))
    expect(refused).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: 'orders' } })
    expect(String(refused.failure?.cause)).toMatch(/NOPERM|No permissions/)
    expect(await publish(publisher, run(1, { topic: 'other' }))).toMatchObject({ acknowledged: 1 })
    await as(['~*'])
    expect(await publish(publisher, events.slice(1))).toMatchObject({ acknowledged: 1 })
  })
})

test('a server without the password refuses connect', async () => {
  await using guarded = await startRedis({ config: { requirepass: 'secret' } })
  const publisher = redisStreamsPublisher({ connection: guarded.url })
  await expect(publisher.connect(AbortSignal.timeout(5000))).rejects.toThrow(/NOAUTH/)
  await publisher.close()
})

test('a replica is unavailable until it is promoted', async () => {
  await using replica = await startRedis({ replicaOf: server.port })
  await using plainClient = observe(replica.url)
  await eventually('the replica is in sync', async () =>
    (await plainClient.redis.info('replication')).includes('master_link_status:up'),
  )
  const publisher = redisStreamsPublisher({ connection: replica.url })
  await publisher.connect(AbortSignal.timeout(5000))
  try {
    expect(await publisher.check()).toMatchObject({ ok: false })
    const events = run(3)
    const refused = await publish(publisher, events)
    expect(refused).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
    expect(String(refused.failure?.cause)).toContain('READONLY')
    await plainClient.redis.replicaof('NO', 'ONE')
    await publishUntilAcknowledged(publisher, events)
    expect(await plainClient.eventIds('orders')).toEqual(idsOf(events))
  } finally {
    await publisher.close()
  }
})
