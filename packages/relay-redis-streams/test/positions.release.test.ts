import { startRedis, startRedisCluster } from '@inorder/harness'
import { Cluster } from 'ioredis'
import { afterAll } from 'vitest'
import { type PositionCase, positionTest, testPositions } from '../../core/test/support/position-cases.ts'
import { redisStreamsReceiver } from '../src/index.ts'
import { groupIn } from '../src/stream-check.ts'
import { observe } from './fixture.ts'

const documented = 'evalsha eval info xinfo xgroup xreadgroup xread xpending xack xrange pttl exists xtrim'.split(' ')

const cleanUps: (() => unknown)[] = []

afterAll(async () => {
  for (const cleanUp of cleanUps) await cleanUp()
})

async function startBroker() {
  const server = await startRedis()
  const observer = observe(server.url)
  await observer.redis.acl('SETUSER', 'billing', 'on', '>secret', '~*orders*', ...documented.map((name) => `+${name}`))
  cleanUps.push(
    () => observer[Symbol.asyncDispose](),
    () => server.stop(),
  )
  return { redis: observer.redis, url: server.url.replace('//', '//billing:secret@') }
}

async function startCluster() {
  const servers = await startRedisCluster(3)
  const cluster = servers.map(({ port }) => ({ host: '127.0.0.1', port }))
  const client = new Cluster(cluster)
  cleanUps.push(() => client.disconnect(), ...servers.map((server) => () => server.stop()))
  return { redis: client, connection: { cluster } }
}

const brokers = [await startBroker(), await startBroker()] as const
const { redis } = brokers[0]

async function open(name: string, broker: 0 | 1 | 'cluster') {
  const stream = `{${name}:1}`
  const { redis: client, ...address } = broker === 'cluster' ? await startCluster() : brokers[broker]
  return {
    stream,
    receiver: () => redisStreamsReceiver({ ...address, stream: name, shards: 2 }),
    send: (...labels: string[]) => Promise.all(labels.map((label) => client.xadd(stream, '*', 'payload', label))),
    async isAcknowledged(group: string) {
      const own = groupIn(await client.xinfo('GROUPS', stream), group)
      const unread = await client.xrange(stream, `(${String(own?.get('last-delivered-id'))}`, '+')
      return own?.get('pending') === '0' && unread.length === 0
    },
    moveToEnd: (group: string) =>
      client.xgroup('CREATE', stream, group, '$').catch(() => client.xgroup('SETID', stream, group, '$')),
    async removeMarks(group: string) {
      const members = (await client.xinfo('CONSUMERS', stream, group)) as string[][]
      const note = members.map(([, member = '']) => member).find((member) => member.startsWith('inorder-batch:')) ?? ''
      await client.xgroup('DELCONSUMER', stream, group, note)
      await client.xgroup('CREATECONSUMER', stream, group, note.replace(/\/.*/, ''))
    },
    deleteMessages: () => client.xtrim(stream, 'MAXLEN', 0),
    createAgain: () => client.del(stream),
    /** Runs a receiver that stores this many batches elsewhere, and ends while the next batch is pending. */
    async crashAfter(batches: number) {
      const crash = new AbortController()
      let left = batches
      async function store(): Promise<void> {
        if (left-- === 0) crash.abort()
        crash.signal.throwIfAborted()
      }
      await this.receiver().receive({ name, store, signal: crash.signal })
    },
    takeAs: (member: string) => client.xreadgroup('GROUP', name, member, 'STREAMS', stream, '>'),
  }
}

testPositions(open)

positionTest(
  open,
  'a group whose idle members someone has deleted is no damage',
  async ({ name, source, inbox, expect }) => {
    await source.send('a1')
    await inbox.runTo('a1')
    for (const [, member = ''] of (await redis.xinfo('CONSUMERS', source.stream, name)) as string[][])
      await redis.xgroup('DELCONSUMER', source.stream, name, member)
    await source.send('a2')
    await inbox.runTo('a1 a2')
    expect(await inbox.damage()).toEqual([])
  },
)

positionTest(
  (name) => open(name, 'cluster'),
  'a stream that a cluster has lost is reported as damage',
  async ({ source, inbox, expect }) => {
    await source.send('a1')
    await inbox.runTo('a1')
    await source.createAgain()
    await source.send('a3')
    await inbox.runTo('a1 a3')
    expect(await inbox.damage()).toHaveLength(1)
  },
)

positionTest(
  (name) => open(name, 'cluster'),
  'a restored inbox also reads its gap in a cluster',
  async ({ source, inbox }) => {
    await source.send('a1')
    await inbox.runTo('a1')
    const restore = await inbox.backUp()
    await source.send('a2')
    await inbox.runTo('a1 a2')
    await restore()
    await source.send('a3')
    await inbox.runTo('a1 a2 a3')
  },
)

positionTest(
  open,
  'entries that were trimmed before a consumer first read a stream are no damage',
  async ({ source, inbox, expect }) => {
    await source.send('a1', 'a2')
    await redis.xtrim(source.stream, 'MAXLEN', 1)
    await inbox.runTo('a2')
    expect(await inbox.held()).toEqual([])
  },
)

for (const [start, options] of Object.entries({ 'its oldest entry': {}, now: { startAt: 'now' } } as const))
  positionTest(
    open,
    `a trimmed stream that is added to a consumer is no damage, if the consumer starts at ${start}`,
    async ({ name, source, inbox, expect }) => {
      const added = await open(`${name}-added`, 0)
      const reading = (...stream: string[]) => ({
        ...options,
        receiver: redisStreamsReceiver({ url: brokers[0].url, stream, shards: 2, trimRead: true }),
      })
      const first = await inbox.start(reading(name))
      await source.send('a1')
      await inbox.reaches('a1')
      await first.stop()
      await added.send('a2', 'a3')
      await added.deleteMessages()
      await inbox.start(reading(name, `${name}-added`))
      await added.send('a4')
      await inbox.reaches('a1 a4')
      expect([await inbox.held(), await inbox.critical()]).toEqual([[], []])
    },
  )

positionTest(
  open,
  'entries that another program has acknowledged between pending ones are no gap',
  async ({ name, source, inbox }) => {
    const [, second, , fourth] = await source.send('a1', 'a2', 'a3', 'a4')
    await redis.xgroup('CREATE', source.stream, name, '0')
    await source.takeAs('earlier-loop')
    await redis.xack(source.stream, name, String(second), String(fourth))
    await source.send('a5')
    await inbox.runTo('a1 a3 a5')
  },
)

positionTest(
  open,
  'the batch of a crashed replica is no gap, even if all entries before it are trimmed',
  async ({ source, inbox, expect }) => {
    await source.send('a1')
    await inbox.runTo('a1')
    await source.deleteMessages()
    await source.send('a2')
    await source.crashAfter(0)
    await inbox.runTo('a1 a2')
    expect([inbox.said('ahead of the inbox'), inbox.asksToVerify(), await inbox.held()]).toEqual([false, false, []])
  },
)

positionTest(open, 'a gap of several batches is read before a pending batch', async ({ source, inbox, expect }) => {
  await source.send('a1')
  await inbox.runTo('a1')
  await source.send('a2', ...Array<string>(998).fill('a1'), 'a3', 'a4')
  await source.crashAfter(2)
  await inbox.runTo('a1 a2 a3 a4')
  expect(await inbox.held()).toEqual([])
})

type Move = (given: PositionCase<Awaited<ReturnType<typeof open>>>) => Promise<unknown>

for (const [how, move] of Object.entries<Move>({
  'after version 0.3 had read there': ({ name, source }) => source.removeMarks(name).then(() => source.moveToEnd(name)),
  'by creating it again': ({ name, source }) =>
    redis.xgroup('DESTROY', source.stream, name).then(() => source.moveToEnd(name)),
}))
  positionTest(open, `a group that someone has moved ${how} is followed`, async (given) => {
    const { source, inbox, expect } = given
    await source.send('a1')
    await inbox.runTo('a1')
    await source.send('a2')
    await move(given)
    await source.send('a3')
    await inbox.runTo('a1 a3')
    expect(inbox.said('has moved the group')).toBe(true)
  })

positionTest(
  open,
  'a running consumer follows its group over what someone has skipped',
  async ({ name, source, inbox }) => {
    await inbox.start()
    await source.send('a1')
    await inbox.reaches('a1')
    await redis.multi().xadd(source.stream, '*', 'payload', 'a2').xgroup('SETID', source.stream, name, '$').exec()
    await source.send('a3')
    await inbox.reaches('a1 a3')
  },
)

// A batch ends after 1 MiB. Redis has then already given the next entry to the group, so that entry stays pending.
for (const [pending, lost] of [
  ['a pending batch', Array<string>(500).fill('a2')],
  ['the pending rest of a large batch', ['a'.repeat(2 ** 20)]],
] as const)
  positionTest(open, `a gap that was trimmed exactly up to ${pending} is damage`, async ({ source, inbox, expect }) => {
    await source.send('a1')
    await inbox.runTo('a1')
    await source.send(...lost, 'a3')
    await source.crashAfter(1)
    await redis.xtrim(source.stream, 'MAXLEN', 1)
    await inbox.runTo('a1 a3')
    expect(await inbox.held()).toEqual([expect.stringContaining('may have been removed')])
  })

positionTest(
  open,
  'a trim up to the pending entries of another program is logged, because it may hide a gap',
  async ({ source, inbox, expect }) => {
    await source.send('a1')
    await inbox.runTo('a1')
    await source.deleteMessages()
    await source.send('a2')
    await source.takeAs('earlier-loop')
    await inbox.runTo('a1 a2')
    expect([inbox.asksToVerify(), await inbox.held()]).toEqual([true, []])
  },
)
