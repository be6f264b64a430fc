import type { OutboxEvent } from '@inorder/core'
import { startClusterNode, startProxy, startRedis, startSentinel } from '@inorder/harness'
import { describe, expect, onTestFinished, test } from 'vitest'
import { openLink } from '../src/link.ts'
import { receiverSettingsOf } from '../src/receiver-options.ts'
import { take } from '../src/take.ts'
import { expectCount } from '../../core/test/support/broker-count.ts'
import { consumerFixture } from '../../core/test/support/consumer-fixture.ts'
import { redisStreamsReceiver, type RedisStreamsOptions, type RedisStreamsReceiverOptions } from '../src/index.ts'
import { eventually, idsOf, observe, publishUntilAcknowledged, run } from './fixture.ts'
import { ownRedis } from './own-redis.ts'
import { replica } from './replica.ts'

const { server, redis, connected } = await ownRedis()
const { url } = server
const stream = 'orders'

async function send(count: number, options?: Partial<RedisStreamsOptions>, part?: Partial<OutboxEvent>) {
  const events = run(count, { topic: stream, ...part })
  await publishUntilAcknowledged(await connected(options), events)
  return idsOf(events)
}

const acknowledged = (): Promise<void> =>
  eventually('nothing is pending', async () => (await redis.xpending(stream, 'billing'))[0] === 0)
const entryIds = async (): Promise<string[]> => (await redis.xrange(stream, '-', '+')).map(([id]) => id)
const readAs = (consumer: string, count: number): Promise<unknown> =>
  redis.xreadgroup('GROUP', 'billing', consumer, 'COUNT', count, 'STREAMS', stream, '>')
const saying = (text: string): unknown => expect.stringContaining(text)

test('the receiver counts pending and unread entries', async (context) => {
  await send(600)
  await expectCount(context, redisStreamsReceiver({ url, stream }), 'billing', 600)
})

test('a stream that never had an entry gets a notice at each start, and one with entries none', async () => {
  await send(1)
  const notices: string[] = []
  const context = { name: 'billing', signal: AbortSignal.timeout(60_000), notice: (what: string) => notices.push(what) }
  const receiver = redisStreamsReceiver({ url, stream: [stream, 'ordres'] })
  await receiver.check?.(context)
  await receiver.check?.(context)
  expect(notices).toEqual([saying('ordres had no entry'), saying('ordres had no entry')])
})

test.each([
  ['mail', 'audit'],
  ['mail', undefined],
  [undefined, 'mail'],
])('a group with the owner %s refuses the owner %s', async (first, second) => {
  await replica({ url, stream }, { owner: first }).check()
  await expect(replica({ url, stream }, { owner: second }).check()).rejects.toThrow('a consumer with another name')
  await replica({ url, stream }, { owner: first }).check()
})

test.each(['xgroup|createconsumer', 'xinfo|consumers'])(
  'without %s, a notice says that the group is not claimed',
  async (command) => {
    await send(1)
    await redis.acl('SETUSER', 'limited', 'on', '>secret', '~*', '+@all', `-${command}`)
    const options = { url: url.replace('//', '//limited:secret@'), stream }
    const { check, notices } = replica(options, { owner: 'mail' })
    await check()
    expect(notices).toEqual([saying('NOPERM')])
  },
)

test('a group in a full Redis is read with a notice, and claimed when there is memory again', async () => {
  await send(1)
  await redis.xgroup('CREATE', stream, 'billing', '0')
  const { connect, until, notices } = replica({ url, stream }, { owner: 'mail' })
  await redis.config('SET', 'maxmemory', '1')
  void connect()
  await until(1).finally(() => redis.config('SET', 'maxmemory', '0'))
  expect(notices).toEqual([saying('OOM')])
  await expect.poll(async () => String(await redis.xinfo('CONSUMERS', stream, 'billing'))).toContain('owner:mail')
})

test.each([
  [1, 4],
  [4, 1],
])(
  'after a change from %i to %i shards, only the old number starts until it has read its streams',
  async (from, to) => {
    const [before, after] = [replica({ url, stream, shards: from }), replica({ url, stream, shards: to })]
    await before.check()
    const sent = [await send(3, { shards: from }), await send(3, { shards: to })]
    await expect(after.check()).rejects.toThrow('first run with that number')
    expect(String(await before.connect())).toContain('Set shards to the number of the publisher')
    void after.connect()
    expect([before.stored, await after.until(3)]).toEqual(sent)
  },
)

test('of several replicas that have waited for a slow batch, only one takes it over', async () => {
  await send(1)
  await redis.xgroup('CREATE', stream, 'billing', '0')
  const link = await openLink(receiverSettingsOf({ url, stream }), undefined, new AbortController().signal)
  onTestFinished(() => link.close())
  const ask = async (mark = '') => (await take(link, 'billing', [{ stream, stored: [], mark }]))[0]
  await ask()
  const waited = (await ask())?.mark
  const answers = await Promise.all([ask(waited), ask(waited), ask(waited)])
  expect(answers.map((answer) => answer?.state)).toEqual(['entries', 'taken', 'taken'])
  // The second replica may have crashed too.
  await expect.poll(() => ask(waited)).toMatchObject({ state: 'entries', id: '0-0' })
})

test('trimRead keeps what any group has not read or not acknowledged, and causes no report', async () => {
  const sent = await send(450)
  const ids = await entryIds()
  await redis.xgroup('CREATE', stream, 'mail', ids[149] ?? '')
  const { connect, until } = replica({ url, stream, trimRead: true })
  void connect()
  await expect.poll(entryIds).toEqual(ids.slice(149))
  await redis.xreadgroup('GROUP', 'mail', 'one', 'STREAMS', stream, '>')
  await redis.xack(stream, 'mail', ...ids.toSpliced(320, 1))
  await expect.poll(entryIds).toEqual(ids.slice(320))
  await redis.xack(stream, 'mail', ...ids)
  await expect.poll(entryIds).toEqual(ids.slice(-1))
  sent.push(...(await send(2)))
  expect(await until(452)).toEqual(sent)
})

describe('removed entries', () => {
  test('are reported to a group that starts before the oldest entry', async () => {
    const sent = await send(3, { trim: { maxLength: 1, approximate: false } })
    const { connect, until } = replica({ url, stream }, { startAt: new Date('2020-01-01') })
    void connect()
    expect(await until(1)).toContainEqual(saying('were removed'))
    expect((await until(2))[1]).toBe(sent[2])
  })

  test('that were unread leave one record for each gap, and those that were read leave none', async () => {
    const { check, connect, until } = replica({ url, stream })
    await check()
    const first = await send(5)
    await redis.xtrim(stream, 'MAXLEN', 2)
    void connect()
    await until(3)
    await acknowledged()
    const last = (await entryIds()).at(-1) ?? ''
    const second = await send(3, { trim: { maxLength: 1, approximate: false } })
    await until(5)
    await acknowledged()
    const third = await send(1, { trim: { maxLength: 1, approximate: false } })
    expect(await until(6)).toEqual([
      saying('3 or more entries after 0-0 of the stream orders were removed before the group billing read them'),
      ...first.slice(3),
      saying(`2 or more entries after ${last} `),
      second[2],
      ...third,
    ])
  })

  test('leave one record when the stream is empty', async () => {
    await send(2)
    await redis.xtrim(stream, 'MAXLEN', 0)
    const { connect, until } = replica({ url, stream })
    void connect()
    await until(1)
    const later = await send(1)
    expect(await until(2)).toEqual([saying('2 or more entries after 0-0'), ...later])
  })

  test('are reported again if the replica ends before it has stored the record', async () => {
    const events = await send(2, { trim: { maxLength: 1, approximate: false } })
    const { connect, until } = replica({ url, stream })
    await connect(() => Promise.reject(new Error('stopped')))
    void connect()
    expect(await until(2)).toEqual([saying('1 or more entries'), events[1]])
  })

  test('that were pending leave a record each', async () => {
    const { check, connect, until } = replica({ url, stream })
    await check()
    const events = await send(3)
    const [id = ''] = await entryIds()
    await readAs('earlier-loop', 2)
    await redis.xtrim(stream, 'MAXLEN', 2)
    void connect()
    expect(await until(3)).toEqual([saying(`The entry ${id} of the stream orders was removed`), ...events.slice(1)])
    await acknowledged()
  })
})

describe('a receiver', () => {
  test('says when Redis got an entry, unless its id is no time', async () => {
    for (const id of ['1700000000123-4', '1700000000123000-0']) await redis.xadd(stream, id, 'from', 'elsewhere')
    const { connect, until, storedAt } = replica({ url, stream })
    void connect()
    await until(2)
    expect(storedAt).toEqual([new Date(1_700_000_000_123), undefined])
  })

  test('takes over the pending entries of other consumer names in order, before new ones', async () => {
    await redis.xgroup('CREATE', stream, 'billing', '0', 'MKSTREAM')
    const events = await send(1300)
    for (const consumer of ['b', 'a', 'b']) await readAs(consumer, 400)
    await redis.xack(stream, 'billing', ...(await entryIds()).slice(0, 10))
    const { connect, until } = replica({ url, stream })
    void connect()
    expect(await until(1290)).toEqual(events.slice(10))
    await acknowledged()
  })

  test('ends a batch at 500 entries or 1 MiB, and a long stream does not starve a short one', async () => {
    const short = await send(1, {}, { topic: 'short' })
    await send(1200)
    await send(12, {}, { topic: 'large', payload: Buffer.alloc(400_000) })
    const many = replica({ url, stream: [stream, 'short'] })
    void many.connect()
    expect((await many.until(1201)).indexOf(short[0] ?? '')).toBe(500)
    expect(many.batches).toEqual([500, 500, 201])
    const large = replica({ url, stream: 'large' })
    void large.connect()
    await large.until(12)
    expect(Math.max(...large.batches)).toBe(3)
  })

  test.each([2, 3] as const)('waits for 100 shards on two connections without polling, in RESP%i', async (protocol) => {
    const publisher = await connected({ shards: 100 })
    const { connect, until } = replica({ connection: { port: server.port, protocol }, stream, shards: 100 })
    void connect()
    await eventually('both wait', async () => (await redis.info('clients')).includes('blocked_clients:2\r'))
    await redis.config('RESETSTAT')
    for (let key = 0; key < 10; key++) {
      await publishUntilAcknowledged(publisher, run(1, { topic: stream, key: String(key) }))
      await until(key + 1)
    }
    expect(Number(/cmdstat_xread:calls=(\d+)/.exec(await redis.info('commandstats'))?.[1])).toBeLessThan(200)
  })

  test.each<[string, () => Promise<unknown>, number]>([
    ['stream', () => redis.del(stream), 2],
    ['group', () => redis.xgroup('DESTROY', stream, 'billing'), 3],
  ])('reports a deleted %s, and starts again at the first entry', async (_, remove, count) => {
    const { connect, until } = replica({ url, stream })
    const ended = connect()
    await send(1)
    await until(1)
    await remove()
    expect(String(await ended)).toContain('The stream orders or its group billing no longer exists')
    const [later] = await send(1)
    void connect()
    expect((await until(count)).at(-1)).toBe(later)
  })

  test('reports a stream that was deleted between two connections', async () => {
    await send(1)
    const { check, notices } = replica({ url, stream })
    await check()
    await check()
    expect(notices).toEqual([])
    await redis.del(stream)
    await send(1)
    await check()
    expect(notices).toEqual([saying('The stream orders or its group billing no longer exists')])
  })

  test('ends a silent connection', async () => {
    await using proxy = await startProxy(server.port)
    const { connect, until } = replica({ url: `redis://127.0.0.1:${proxy.port}`, stream, connectTimeoutMs: 1000 })
    const ended = connect()
    await send(1)
    await until(1)
    proxy.strand()
    expect(String(await ended)).toContain(`Redis at 127.0.0.1:${proxy.port}: no answer for 1000 ms`)
  })

  test('receives from a full Redis, with the documented rights and a password function', async () => {
    const commands = 'evalsha eval xgroup xreadgroup xread xpending xack xrange xinfo info'.split(' ')
    await redis.acl('SETUSER', 'billing', 'on', '>secret', `~${stream}`, ...commands.map((name) => `+${name}`))
    const login = { username: 'billing', password: () => Promise.resolve('secret') }
    const { check, connect, until } = replica({ connection: { port: server.port, ...login }, stream })
    await check()
    const events = await send(3)
    await redis.config('SET', 'maxmemory', '1')
    onTestFinished(async () => {
      await redis.config('SET', 'maxmemory', '0')
    })
    void connect()
    expect(await until(3)).toEqual(events)
    await acknowledged()
  })

  test('continues at the primary that Sentinel promotes, and reports no loss', async () => {
    await using primary = await startRedis()
    await using heir = await startRedis({ replicaOf: primary.port })
    await using direct = observe(primary.url)
    await eventually('the replica follows', async () => (await direct.redis.info('replication')).includes('online'))
    await using sentinel = await startSentinel('main', primary.port, 500)
    const connection = { sentinels: [{ host: '127.0.0.1', port: sentinel.port }], name: 'main' }
    const { connect, until, stored } = replica({ connection, stream })
    const ended = connect()
    const before = await send(3, { connection, waitReplicas: { count: 1, timeoutMs: 5000 } })
    await until(3)
    await primary.kill()
    await ended
    await eventually('the replica is promoted', () => sentinel.log().includes('+switch-master'))
    const after = await send(3, { connection: heir.url })
    void connect()
    await eventually('the last event is stored', () => stored.at(-1) === after.at(-1))
    expect([...new Set(stored)]).toEqual([...before, ...after])
  }, 60_000)

  test('leaves no subscription to Sentinel behind when its connection is lost', async () => {
    await using sentinel = await startSentinel('main', server.port, 60_000)
    await using asked = observe(`redis://127.0.0.1:${sentinel.port}`)
    const subscriptions = (): Promise<unknown> => asked.redis.call('CLIENT', 'LIST', 'TYPE', 'pubsub')
    const connection = { sentinels: [{ host: '127.0.0.1', port: sentinel.port }], name: 'main' }
    const ended = replica({ connection, stream }).connect()
    await eventually('it waits', async () => (await redis.info('clients')).includes('blocked_clients:1\r'))
    await expect.poll(subscriptions).not.toBe('')
    await redis.call('CLIENT', 'KILL', 'TYPE', 'normal')
    await ended
    await expect.poll(subscriptions).toBe('')
  })

  test('gives each shard a connection if its one address is a cluster', async () => {
    await using node = await startClusterNode()
    await using direct = observe(node.url)
    await direct.redis.call('CLUSTER', 'ADDSLOTSRANGE', 0, 16_383)
    await eventually('the node is up', async () => (await direct.redis.cluster('INFO')).includes('state:ok'))
    const events = await send(2, { connection: node.url, shards: 2 })
    const { connect, until } = replica({ url: node.url, stream, shards: 2 })
    expect(String(await connect())).toContain('CROSSSLOT')
    void connect()
    expect(await until(2)).toEqual(events)
  })
})

describe('the check', () => {
  const unsafe = (text: string): object => ({ code: 'QUEUE_UNSAFE', message: saying(text) })

  // Documented for Redis: A consumer does not start if Redis could evict its stream.
  test('refuses eviction of all keys, but only with a memory limit', async () => {
    onTestFinished(async () => {
      await redis.config('SET', 'maxmemory', '0', 'maxmemory-policy', 'noeviction')
    })
    const { check } = replica({ url, stream })
    await redis.config('SET', 'maxmemory-policy', 'allkeys-lru')
    await check()
    await redis.config('SET', 'maxmemory', '1gb')
    await expect(check()).rejects.toMatchObject(unsafe('CONFIG SET maxmemory-policy noeviction'))
    await expect(replica({ url, stream, accept: ['expiry'] }).check()).rejects.toThrow("accept: ['eviction']")
    await replica({ url, stream, accept: ['eviction'] }).check()
    await redis.config('SET', 'maxmemory-policy', 'volatile-lru')
    await check()
    await redis.expire(stream, 1000)
    await expect(check()).rejects.toMatchObject(unsafe('PERSIST orders'))
  })

  test.each([
    [1, 4],
    [2, 4],
    [4, 1],
  ])('refuses %i shards when the publisher has %i, until the other streams are read', async (own, shards) => {
    await send(40, { shards }, { key: null })
    const wrong = replica({ url, stream, shards: own })
    await expect(wrong.check()).rejects.toMatchObject(unsafe(`a receiver with shards: ${own} does not read it`))
    const right = replica({ url, stream, shards })
    void right.connect()
    await right.until(40)
    await expect.poll(() => wrong.check()).toBeUndefined()
  })

  test('repeats while the receiver runs, because the publisher may start later', async () => {
    const ended = replica({ url, stream }).connect()
    await eventually('it waits', async () => (await redis.info('clients')).includes('blocked_clients:1\r'))
    await send(1, { shards: 2 })
    expect(await ended).toMatchObject(unsafe('Set shards to the number of the publisher'))
  })

  test('names a key that is not a stream', async () => {
    await redis.set(stream, 'text')
    await expect(replica({ url, stream }).check()).rejects.toThrow(/WRONGTYPE.*Delete the key orders/)
  })
})

test.each<[string[], unknown]>([
  [['stream', 'url'], {}],
  [['url'], { url, connection: url, stream }],
  [['stream', 'shards', 'group', 'url'], { url: 'http://me:secret@host', stream: [], shards: 0, group: 'billing' }],
  [['connection.keyPrefix'], { connection: { keyPrefix: 'a' }, stream }],
  [['options', 'url'], undefined],
])('wrong options of a receiver are refused in one error: %s', (paths, options) => {
  const message: unknown = expect.not.stringContaining('secret')
  const problems = paths.map((path): unknown => expect.objectContaining({ path }))
  expect(() => redisStreamsReceiver(options as RedisStreamsReceiverOptions)).toThrow(
    expect.objectContaining({ code: 'OPTIONS_INVALID', message, problems }),
  )
})

test('two replicas of a consumer apply each event once and in order, through duplicates and a stop', async () => {
  await using fixture = await consumerFixture()
  const start = () => fixture.started({ receiver: redisStreamsReceiver({ url, stream, shards: 4 }) })
  const [first] = await Promise.all([start(), start()])
  const publisher = await connected({ shards: 4 })
  const keys = ['a', 'b', 'c', 'd'].map((key) => ({ key, labels: Array.from({ length: 20 }, (_, n) => `${key}${n}`) }))
  await redis.xadd('{orders:0}', '*', 'from', 'another producer')
  for (const from of [0, 10]) {
    for (const { key, labels } of keys) {
      const events = labels
        .slice(from, from + 10)
        .flatMap((label) => run(1, { topic: stream, key, payload: Buffer.from(label) }))
      await publishUntilAcknowledged(publisher, [...events, ...events])
    }
    await first.stop()
  }
  await expect.poll(() => fixture.effects()).toHaveLength(80)
  const effects = await fixture.effects()
  for (const { key, labels } of keys) expect(effects.filter((label) => label.startsWith(key))).toEqual(labels)
  const held = Object.entries(await fixture.rows()).filter(([, { status }]) => status !== 'published')
  expect(held.map(([payload]) => payload)).toEqual([saying('another producer')])
})
